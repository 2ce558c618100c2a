import { Check, X } from 'lucide-react';
import type { Box } from '../../diagram/canvas/geometry';
import { openClips } from '../../state/run/open-clips';
import { useLab } from '../../state/run/store';
import { epochColour } from '../cluster/epochs';
import { useWords } from '../cluster/use-words';
import type { PlacedAnswer } from './answers';
import styles from './ring.module.css';

/** The answers of a running election, on their wires. */
export function Answers({ answers }: { answers: readonly PlacedAnswer[] }) {
  return answers.map(({ candidate, voter, isYes, epoch, hasWord, box: { x, y, width, height } }) => (
    <span
      key={`${candidate} ${voter}`}
      className={styles.answer}
      style={{ left: x, top: y, width, height, color: isYes ? epochColour(epoch) : undefined }}
      data-answer={`${voter} ${candidate}`}
      aria-hidden="true"
    >
      {isYes ? <Check size={13} /> : <X size={13} />}
      {hasWord && (isYes ? 'yes' : 'no')}
    </span>
  ));
}

/** Says what the arc around a server is. It makes way for the line of a partition. */
export function ArcNote({ id, box: { x, y, width } }: { id: string | undefined; box: Box }) {
  const { title, text } = useWords(id).arc;
  const isSplit = useLab((state) => openClips(state).some(({ input }) => input.action === 'partition'));
  if (isSplit) return null;
  return (
    <p className={styles.note} style={{ left: x, top: y, width }} title={text}>
      {title}
      <span className="visually-hidden">. {text}</span>
    </p>
  );
}
