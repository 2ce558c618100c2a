/** The key space as a horizontal strip, coloured by the shard that owns each range. */
import { cssPercent, formatNumber, formatPercent } from '../../../drawing/text/format';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import type { RecentRequest, KeyRange } from './model';
import styles from './shard-map.module.css';

/** A range is labelled with its shard when it covers at least this fraction of the strip. */
const MIN_LABELLED_SHARE = 0.07;

/** All keys in their order, in the colours of their shards. The latest requests are shown above their keys. */
export function Strip({
  keys,
  ranges,
  recent,
  colours,
  unreachable,
}: {
  keys: number;
  ranges: readonly KeyRange[];
  recent: readonly RecentRequest[];
  colours: ReadonlyMap<string, string>;
  /** Shards that the router cannot reach. */
  unreachable: readonly string[];
}) {
  const labelledRanges = ranges.filter(({ from, to }) => to - from >= MIN_LABELLED_SHARE);
  const says = labelledRanges.map(({ owner, from, to }) => `${owner} ${formatPercent(to - from)}`).join(', ');
  return (
    <figure
      className={styles.strip}
      aria-label={`Keys in their order: ${says === '' ? 'spread over all' : says}`}
    >
      <svg className={styles.recent} aria-hidden="true">
        {recent.map(({ at, age, shard }, i) => (
          <line
            key={i}
            x1={cssPercent(at)}
            x2={cssPercent(at)}
            y1={cssPercent(0.9 * age)}
            y2="100%"
            stroke={colours.get(shard)}
            opacity={1 - age}
          />
        ))}
      </svg>
      <div className={styles.keys}>
        {ranges.map(({ from, to, owner, epoch, isMoving }) => (
          <div
            key={from}
            className={styles.keyRange}
            data-moving={isMoving || undefined}
            data-unreachable={unreachable.includes(owner) || undefined}
            data-wide={to - from >= MIN_LABELLED_SHARE || undefined}
            // Each part is drawn slightly wider, so that there is no gap between neighbours.
            style={{
              left: cssPercent(from),
              width: `calc(${cssPercent(to - from)} + 1px)`,
              backgroundColor: unreachable.includes(owner) ? 'var(--bad)' : colours.get(owner),
            }}
            title={`${owner}, epoch ${epoch}`}
            {...nodeButtonProps(owner)}
          >
            {to - from >= MIN_LABELLED_SHARE && (
              <span>
                {owner}
                {isMoving ? <small>moving</small> : epoch > 1 && <small>{`epoch ${epoch}`}</small>}
              </span>
            )}
          </div>
        ))}
      </div>
      <figcaption>
        <span>key 0</span>
        <span>key {formatNumber(keys - 1)}</span>
      </figcaption>
    </figure>
  );
}
