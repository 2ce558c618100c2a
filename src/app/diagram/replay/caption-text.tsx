/** The text of a replay caption. */
import styles from './replay.module.css';

/** A caption with its number. Node names, which `says` has in braces, are bold. */
export function CaptionText({ says, index }: { says: string; index: number }) {
  return (
    <>
      <span className={styles.number}>{index + 1}</span>{' '}
      <span>{says.split(/[{}]/).map((text, i) => (i % 2 === 1 ? <b key={i}>{text}</b> : text))}</span>
    </>
  );
}
