import type { Tone } from '../protocol/messages';
import { classes } from './classes';
import styles from './meter.module.css';

function Places({ tones }: { tones: readonly Tone[] }) {
  return tones.map((tone, index) => <span key={index} className={classes(styles.slot, styles[tone])} />);
}

/** The label has the count, so more places than these are only a plus sign. */
const PLACES_SHOWN = 8;

/** Visible places, taken or free, with the words for them. */
export function Slots({ label, tones, hidden }: { label: string; tones: readonly Tone[]; hidden: number }) {
  const hasMore = hidden > 0 || tones.slice(PLACES_SHOWN).some((tone) => tone !== 'muted');
  return (
    <div className={styles.slots}>
      <span>{label}</span>
      <div className={styles.places} aria-hidden="true">
        <Places tones={tones.slice(0, hasMore ? PLACES_SHOWN - 1 : PLACES_SHOWN)} />
        {hasMore && '+'}
      </div>
    </div>
  );
}
