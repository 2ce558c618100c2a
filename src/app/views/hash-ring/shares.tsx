/** The table of how keys are distributed over the nodes of a hash ring. */
import type { RingPicture } from '../../../nodes/placement/view';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { useLab } from '../../state/run/store';
import { formatNumber } from '../../../drawing/text/format';
import { nodeStyle as lookStyle } from '../../../drawing/node-look';
import styles from './hash-ring.module.css';
import type { NodeStyles } from './ring';

/** The number of keys of each node, compared with the mean. */
export function Shares({ picture, nodeStyles }: { picture: RingPicture; nodeStyles: NodeStyles }) {
  const { members, ids, keys, shares } = picture;
  const selected = useLab((state) => (state.selection?.kind === 'node' ? state.selection.id : ''));
  const mean = keys / Math.max(1, ids.length);
  const maxCount = Math.max(1, ...shares.counts);
  return (
    <table className={styles.shares}>
      <caption>Keys of each node</caption>
      <thead>
        <tr>
          <th scope="col">node</th>
          <th scope="col">keys</th>
          <th scope="col">× mean</th>
          <th scope="col" className={styles.bars}>
            share
          </th>
        </tr>
      </thead>
      <tbody>
        {members.map((id) => {
          const nodeIndex = ids.indexOf(id);
          const count = nodeIndex < 0 ? 0 : (shares.counts[nodeIndex] ?? 0);
          const nodeStyle = nodeStyles.get(id);
          return (
            <tr key={id} data-ejected={nodeIndex < 0 || undefined}>
              <th scope="row">
                <button type="button" style={lookStyle('', id === selected)} {...nodeButtonProps(id)}>
                  <span
                    className={styles.swatch}
                    data-second={nodeStyle?.second === true || undefined}
                    style={{ background: nodeStyle?.colour }}
                  />
                  {id}
                </button>
              </th>
              <td>{nodeIndex < 0 ? 'ejected' : formatNumber(count)}</td>
              <td>{nodeIndex < 0 ? '' : (count / mean).toFixed(2)}</td>
              <td className={styles.bars} aria-hidden="true">
                <span
                  style={{
                    width: `${((100 * count) / maxCount).toFixed(1)}%`,
                    background: nodeStyle?.colour,
                  }}
                  className={styles.bar}
                />
                {nodeIndex >= 0 && (
                  <span
                    className={styles.mean}
                    style={{ left: `${Math.min(100, (100 * mean) / maxCount).toFixed(1)}%` }}
                  />
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
