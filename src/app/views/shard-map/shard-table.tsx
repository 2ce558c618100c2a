/** The table of shards below the key strip. */
import { formatNumber } from '../../../ui/format';
import { select, useLab } from '../../state/run/store';
import { HOT_LOAD_RATIO, type ShardRow } from './model';
import styles from './shard-map.module.css';

/** The keys of each shard, and its load compared with the mean. */
export function ShardTable({
  rows,
  colours,
  out,
}: {
  rows: readonly ShardRow[];
  colours: ReadonlyMap<string, string>;
  /** Shards that the router cannot reach. */
  out: readonly string[];
}) {
  const selected = useLab((state) => (state.selection?.kind === 'node' ? state.selection.id : ''));
  const total = rows.reduce((sum, { perSec }) => sum + perSec, 0);
  const maxRelativeLoad = Math.max(1, ...rows.map(({ relativeLoad: byMean }) => byMean));
  return (
    <table aria-label="Shards" className={styles.table}>
      <thead>
        <tr>
          <th scope="col">shard</th>
          <th scope="col">keys</th>
          <th scope="col" className={styles.number}>
            rows
          </th>
          <th scope="col">share of responses</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id, part, rows: held, perSec, relativeLoad: byMean }) => (
          <tr
            key={id}
            data-unreachable={out.includes(id) || undefined}
            data-selected={id === selected || undefined}
          >
            <th scope="row">
              <button
                type="button"
                onClick={() => {
                  select({ kind: 'node', id });
                }}
              >
                <span className={styles.swatch} style={{ background: colours.get(id) }} />
                {id}
              </button>
            </th>
            <td className={styles.keysLabel}>{part === '' ? 'nothing yet' : part}</td>
            <td className={styles.number}>{held === null ? '' : formatNumber(held)}</td>
            {out.includes(id) ? (
              <td className={styles.load}>unreachable</td>
            ) : (
              <td className={styles.load}>
                <span
                  className={styles.bar}
                  style={{
                    width: `${((40 * byMean) / maxRelativeLoad).toFixed(1)}%`,
                    background: colours.get(id),
                  }}
                />
                <span data-hot={byMean >= HOT_LOAD_RATIO || undefined}>
                  {`${(total > 0 ? (100 * perSec) / total : 0).toFixed(0)} %`}
                  {byMean >= HOT_LOAD_RATIO && ', most'}
                </span>
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
