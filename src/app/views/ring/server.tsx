/** One server on the ring. */
import { Crown } from 'lucide-react';
import { memo, type CSSProperties } from 'react';
import type { Point } from '../../../drawing/geometry';
import { formatSpan } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import { epochColour } from '../../../drawing/pens/epochs';
import { describeVotes, type Member } from '../cluster/members';
import { useClusterLabels } from '../cluster/use-cluster-labels';
import { downLabel } from '../../../drawing/diagram/down-labels';
import { faultLabel } from '../../../drawing/diagram/fault-labels';
import { voteDots } from '../../../drawing/views/ring/layout';
import { nodeStyle } from '../../../drawing/node-look';
import { useNodeButton } from './use-node-button';
import styles from './ring.module.css';

/** From this radius on, a node has space for a third line. */
const MEDIUM_RADIUS = 33;
/** From this radius on, a node has larger text and space for a fourth line. */
const LARGE_RADIUS = 42;

const VOTE_ORDER = ['granted', 'asked', 'refused'] as const;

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
  const summary = useLab((state) => state.summaries[id]);
  const button = useNodeButton(id);
  const termLabel = `${useClusterLabels(id).epoch} ${String(epoch)}`;
  const actsNext = useLab((state) => state.step?.next?.node === id);
  const narratedRole = useLab(({ step }) => ['acts', 'sender'][step?.nodes?.indexOf(id) ?? -1]);
  const isDown = summary?.life === 'down';
  const fault = isDown ? '' : faultLabel(summary);
  const style: CSSProperties & Record<'--term', string> = {
    ...nodeStyle(mode === null ? 'down' : summary, button['aria-pressed']),
    left: centre.x - nodeR,
    top: centre.y - nodeR,
    width: 2 * nodeR,
    height: 2 * nodeR,
    '--term': epochColour(epoch ?? 0),
  };
  const role = isDown ? downLabel(summary) : (mode?.title.toLowerCase() ?? 'not running');
  const hasTerm = epoch !== null && !isDown && nodeR >= MEDIUM_RADIUS;
  // With space for only one of them the term stays, because the links show the votes too.
  const hasDots = member.votes.length > 0 && !isDown && (!hasTerm || nodeR >= LARGE_RADIUS);
  return (
    <button
      type="button"
      className={styles.server}
      {...button}
      style={style}
      data-small={nodeR < MEDIUM_RADIUS || undefined}
      data-large={nodeR >= LARGE_RADIUS || undefined}
      data-mode={isDown || mode === null ? 'down' : mode.id}
      data-next={actsNext || undefined}
      data-told={narratedRole}
      data-fault={fault !== '' || undefined}
      aria-label={describeServer(member, termLabel, role, fault, firesInUs)}
      title={firesInUs === null ? undefined : `Its timer fires in ${formatSpan(firesInUs)}`}
    >
      <span className={styles.name}>
        {id}
        {!isDown && mode?.id === 'leader' && <Crown size="0.7em" />}
      </span>
      <span className={styles.role}>{fault === '' ? role : fault}</span>
      {hasTerm && <span className={styles.term}>{termLabel}</span>}
      {hasDots && <Votes member={member} nodeR={nodeR} />}
    </button>
  );
});

function describeServer(
  member: Member,
  termLabel: string,
  role: string,
  fault: string,
  firesInUs: number | null,
): string {
  const { id, epoch } = member;
  return [
    `${id}: ${role}`,
    epoch === null ? '' : termLabel,
    fault,
    describeVotes(member),
    firesInUs === null ? '' : `its timer fires in ${formatSpan(firesInUs)}`,
  ]
    .filter((part) => part !== '')
    .join(', ');
}

/** A dot for each voter: filled if granted, hollow while pending, and struck out if rejected. */
function Votes({ member, nodeR }: { member: Member; nodeR: number }) {
  const { size, gap } = voteDots(member.votes.length, nodeR);
  return (
    <span className={styles.votes} style={{ gap }}>
      {VOTE_ORDER.flatMap((kind) => member.votes.filter(({ vote }) => vote === kind)).map(
        ({ voter, vote }) => (
          <i key={voter} style={{ width: size, height: size }} data-vote={vote} />
        ),
      )}
    </span>
  );
}
