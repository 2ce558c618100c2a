/** The legend of the log grid. */
import type { EntryView } from '../../../nodes/display/view';
import { useLab } from '../../state/run/store';
import { Pin, Swatch } from './rows';
import styles from './log-grid.module.css';
import { STATE_LABELS } from '../../../drawing/views/log-grid/logs';

interface LogLegendProps {
  entries: readonly EntryView[];
  /** The name of a term in the protocol. */
  epochLabel: string;
  hasPins: boolean;
  /** Large cells label a no-op themselves, so the legend leaves it out. */
  isLarge: boolean;
}

/** With more terms than this, only the first is prefixed with the word for a term. */
const TERMS_IN_FULL = 2;

/** Explains the colours, outlines and markers that are currently visible. */
export function LogLegend({ entries, epochLabel, hasPins, isLarge }: LogLegendProps) {
  // While the run plays, uncommitted entries come and go so fast that their legend item would flicker. So it stays.
  const isRunning = useLab(({ life }) => life === 'running');
  const terms = [...new Set(entries.flatMap(({ term }) => term ?? []))].sort((a, b) => a - b);
  const states = (['tentative', 'gap', 'rival', 'due'] as const).filter(
    (state) => (state === 'tentative' && isRunning) || entries.some((entry) => entry.state === state),
  );
  const zxid = /^(\d+)\.(\d+)$/.exec(entries.at(0)?.text ?? '');
  return (
    <ul className={styles.legend} aria-label="Key">
      {terms.length > 0 && !zxid && (
        <li className={styles.terms} data-many={terms.length > TERMS_IN_FULL || undefined}>
          {terms.map((term, i) => (
            <span key={term}>
              <Swatch state="settled" term={term} />
              {(i === 0 || terms.length <= TERMS_IN_FULL) && epochLabel} {term}
            </span>
          ))}
        </li>
      )}
      {entries.some(({ text }) => text?.endsWith('?')) && (
        <li>
          <b>?</b> compare-and-set
        </li>
      )}
      {zxid && (
        <li>
          <b>{zxid[0]}</b> is a zxid: {epochLabel} {zxid[1]}, counter {zxid[2]}
        </li>
      )}
      {states.map((state) => (
        <li key={state}>
          <Swatch state={state} />
          {STATE_LABELS[state]}
        </li>
      ))}
      {!isLarge && entries.some(({ text }) => text === 'no-op') && (
        <li>
          <b>no-op</b> begins a {epochLabel}
        </li>
      )}
      {entries.some(({ term }) => term === undefined) && (
        <li>
          <Swatch state="settled" />
          snapshot
        </li>
      )}
      {hasPins && (
        <li title="What the leader knows of each log: how far it matches, and the entry to send next">
          <Pin isHollow={false} /> acked <Pin isHollow /> next to send
        </li>
      )}
    </ul>
  );
}
