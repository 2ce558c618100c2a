/** The table of shards below the key strip. */
import { formatNumber } from '../../../drawing/text/format';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { useLab } from '../../state/run/store';
import { nodeStyle } from '../../../drawing/node-look';
import { HOT_LOAD_RATIO, type ShardRow } from './model';
import styles from './shard-map.module.css';

/** The keys of each shard, and its load compared with the mean. */
export function ShardTable({
  rows,
  colours,
  unreachable,
}: {
  rows: readonly ShardRow[];
  colours: ReadonlyMap<string, string>;
  /** Shards that the router cannot reach. */
  unreachable: readonly string[];
}) {
  const selected = useLab((state) => (state.selection?.kind === 'node' ? state.selection.id : ''));
  const total = rows.reduce((sum, { perSec }) => sum + perSec, 0);
  const maxRelativeLoad = Math.max(1, ...rows.map(({ relativeLoad }) => relativeLoad));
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
        {rows.map(({ id, keysLabel, rows: rowCount, perSec, relativeLoad }) => (
          <tr key={id} data-unreachable={unreachable.includes(id) || undefined}>
            <th scope="row">
              <button type="button" style={nodeStyle('', id === selected)} {...nodeButtonProps(id)}>
                <span className={styles.swatch} style={{ background: colours.get(id) }} />
                {id}
              </button>
            </th>
            <td className={styles.keysLabel} title={keysLabel}>
              {keysLabel === '' ? 'nothing yet' : keysLabel}
            </td>
            <td className={styles.number}>{rowCount === null ? '' : formatNumber(rowCount)}</td>
            {unreachable.includes(id) ? (
              <td className={styles.load}>unreachable</td>
            ) : (
              <td className={styles.load}>
                <span
                  className={styles.bar}
                  style={{
                    width: `${((40 * relativeLoad) / maxRelativeLoad).toFixed(1)}%`,
                    background: colours.get(id),
                  }}
                />
                <span data-hot={relativeLoad >= HOT_LOAD_RATIO || undefined}>
                  {`${(total > 0 ? (100 * perSec) / total : 0).toFixed(0)} %`}
                  {relativeLoad >= HOT_LOAD_RATIO && ', most'}
                </span>
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
