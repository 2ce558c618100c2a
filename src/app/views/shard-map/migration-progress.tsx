/** The progress bar of a migration of keys between two shards. */
import type { MoveView } from '../../../nodes/sharding/view';
import { phasesOf } from './model';
import styles from './shard-map.module.css';

/** The phases of the current migration. Without one, it shows `note`, the result of the last. */
export function MigrationProgress({
  move,
  note,
  colours,
}: {
  move: MoveView | null;
  note: string;
  colours: ReadonlyMap<string, string>;
}) {
  if (move === null) return note !== '' && <p>{note}</p>;
  const swatch = (id: string) => (
    <strong>
      <span className={styles.swatch} style={{ background: colours.get(id) }} />
      {id}
    </strong>
  );
  return (
    <div className={styles.migration} role="group" aria-label={`Keys move from ${move.from} to ${move.to}`}>
      <p>
        {swatch(move.from)} → {swatch(move.to)}
      </p>
      <ol>
        {phasesOf(move).map(({ title, says, state }, i) => (
          <li key={title} data-state={state} data-closed={(i === 2 && state === 'now') || undefined}>
            <span
              className={styles.progressFill}
              style={{
                width:
                  state === 'done'
                    ? '100%'
                    : state === 'next'
                      ? 0
                      : i > 0
                        ? '50%'
                        : `${100 * move.progress}%`,
              }}
            />
            <b>{title}</b>
            <small>{says}</small>
          </li>
        ))}
      </ol>
    </div>
  );
}
