/** The footer of the board that shows a node's progress towards a quorum while the user steps through a protocol. */
import type { Answers } from '../../../nodes/serving/view';
import { VoteRow } from '../../diagram/widgets/votes/index';
import { useLab } from '../../state/run/store';
import { usePictures } from '../cluster/use-pictures';
import styles from './board.module.css';

/** The width available to the row of circles, in pixels. A circle and its gap take 1.26 diameters. */
const ROOM = { wide: 300, narrow: 180 };

/**
 * Shows how many responses a node has received and how many it needs. This is the node's own knowledge, whereas the
 * grid above shows the global state.
 * @param of the protocol instance that the user is stepping through
 */
export function AnswerRow({ of, isNarrow }: { of: string | null; isNarrow: boolean }) {
  const step = useLab((state) => state.step);
  const glances = usePictures<Answers>('answers', of, step ? null : []);
  if (!step || !glances?.length) return null;
  const { node, letter } = step.next ?? {};
  const all = glances.flatMap(({ id, picture }) => (picture ? [{ id, ...picture }] : []));
  const shown = all.find(({ id }) => id === node) ?? all.toSorted((a, b) => b.rank - a.rank).at(0);
  if (!shown) return <footer className={styles.answers} />;
  const { id, title, noun, from, needs, voters } = shown;
  const isAwaited = letter?.to === id && letter.title === shown.letter && !from.includes(letter.from);
  const seats = [
    ...from.map((voter) => ({ id: voter, state: 'counted' as const })),
    ...(isAwaited ? [{ id: letter.from, state: 'awaited' as const }] : []),
  ];
  const size = Math.min(36, Math.floor(ROOM[isNarrow ? 'narrow' : 'wide'] / (1.26 * voters)));
  return (
    <footer className={styles.answers}>
      <p>
        <small>{title}</small>
        <span>
          <b>{id}</b> has received {from.length}
          {from.length < needs ? ` of ${needs} ${noun[1]}` : ` ${noun[from.length === 1 ? 0 : 1]}: enough`}
        </span>
      </p>
      {size >= 22 && <VoteRow seats={seats} voters={voters} needs={needs} colour="var(--acc)" size={size} />}
    </footer>
  );
}
