import { Crown, Megaphone, Vote as Ballot } from 'lucide-react';
import { memo, type CSSProperties, type ReactNode } from 'react';
import type { Point } from '../../canvas/geometry';
import { formatSpan } from '../../format';
import { useLab } from '../../run/store';
import { epochColour } from '../cluster/epochs';
import { sayVotes, type Member } from '../cluster/members';
import { useWords } from '../cluster/use-words';
import { downWord } from '../../down-words';
import { faultOn } from './words';
import { voteDots } from './layout';
import { useNodeButton } from './use-node-button';
import styles from './ring.module.css';

/** From this radius on, a node has space for its term. */
const ROOMY = 36;
/** From this radius on, its words are larger. */
const LARGE = 48;

const MARKS: Readonly<Record<string, ReactNode>> = {
  leader: <Crown size="0.85em" />,
  candidate: <Megaphone size="0.85em" />,
  preCandidate: <Ballot size="0.85em" />,
};

/** One node of the ring: its name, role and term, and the votes of the election in which it is a candidate. */
export const Server = memo(function Server({
  member,
  centre,
  nodeR,
  firesInUs,
}: {
  member: Member;
  centre: Point;
  nodeR: number;
  /** The time until its timer fires; null when there is no timer or the run is playing. */
  firesInUs: number | null;
}) {
  const { id, mode, epoch } = member;
  const face = useLab((state) => state.faces[id]);
  const button = useNodeButton(id);
  const counted = `${useWords(id).epoch} ${String(epoch)}`;
  const next = useLab((state) => state.step?.next?.node === id);
  const down = face?.life === 'down';
  const fault = faultOn(face);
  const style: CSSProperties & Record<'--term', string> = {
    left: centre.x - nodeR,
    top: centre.y - nodeR,
    width: 2 * nodeR,
    height: 2 * nodeR,
    '--term': epochColour(epoch ?? 0),
  };
  const role = down ? downWord(face) : (mode?.title.toLowerCase() ?? 'not running');
  return (
    <button
      type="button"
      className={styles.server}
      style={style}
      {...button}
      data-large={nodeR >= LARGE || undefined}
      data-mode={down || mode === null ? 'down' : mode.id}
      data-next={next || undefined}
      data-fault={fault !== '' || undefined}
      aria-label={inWords(member, counted, role, fault, firesInUs)}
    >
      <span className={styles.name}>
        {id}
        {!down && mode !== null && MARKS[mode.id]}
      </span>
      <span className={styles.role}>{fault === '' ? role : fault}</span>
      {epoch !== null && !down && nodeR >= ROOMY && <span className={styles.term}>{counted}</span>}
      {member.votes.length > 0 && !down && <Votes member={member} nodeR={nodeR} />}
    </button>
  );
});

function inWords(
  member: Member,
  counted: string,
  role: string,
  fault: string,
  firesInUs: number | null,
): string {
  const { id, epoch } = member;
  return [
    `${id}: ${role}`,
    epoch === null ? '' : counted,
    fault,
    sayVotes(member),
    firesInUs === null ? '' : `its timer fires in ${formatSpan(firesInUs)}`,
  ]
    .filter((part) => part !== '')
    .join(', ');
}

/**
 * A dot for each vote. It is filled when the vote was granted, crossed when it was refused, and hollow before the
 * answer.
 */
function Votes({ member, nodeR }: { member: Member; nodeR: number }) {
  const { places, r } = voteDots(member.votes.length, nodeR);
  const size = 2 * nodeR + 60;
  return (
    <svg
      className={styles.votes}
      width={size}
      height={size}
      viewBox={`${String(-size / 2)} ${String(-size / 2)} ${String(size)} ${String(size)}`}
      aria-hidden="true"
    >
      {member.votes.map(({ voter, vote }, i) => {
        const { x, y } = places[i] ?? { x: 0, y: 0 };
        const arm = r - 0.5;
        return (
          <g key={voter} transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-vote={vote}>
            <circle r={r} />
            {vote === 'refused' && (
              <path
                d={`M${String(-arm)} ${String(-arm)}L${String(arm)} ${String(arm)}M${String(arm)} ${String(-arm)}L${String(-arm)} ${String(arm)}`}
              />
            )}
          </g>
        );
      })}
    </svg>
  );
}
