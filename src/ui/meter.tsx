import type { Tone } from '../protocol/messages';
import { classes } from './classes';
import styles from './meter.module.css';

function Places({ tones }: { tones: readonly Tone[] }) {
  return tones.map((tone, index) => <span key={index} className={classes(styles.slot, styles[tone])} />);
}

/** More places than these are told as a number. */
const PLACES_SHOWN = 8;

/** Visible places, taken or free, below the word for them. */
export function Slots({ label, tones, hidden }: { label: string; tones: readonly Tone[]; hidden: number }) {
  const more = hidden + tones.slice(PLACES_SHOWN).filter((tone) => tone !== 'muted').length;
  return (
    <div className={styles.slots}>
      <span>{more > 0 ? `${label} +${String(more)}` : label}</span>
      <div className={styles.places} aria-hidden="true">
        <Places tones={tones.slice(0, PLACES_SHOWN)} />
      </div>
    </div>
  );
}
