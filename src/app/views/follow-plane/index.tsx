/**
 * A scatter plot of follower relations, by how often the author posts and how often the follower reads. The diagonal
 * separates push (fan-out on write) from pull (fan-out on read).
 */
import { useRef } from 'react';
import type { FollowPlane, FollowPlanePicture } from '../../../nodes/social/view';
import type { Size } from '../../../drawing/geometry';
import { useSize } from '../../../ui/use-size';
import { formatNumber } from '../../../drawing/text/format';
import { useViewData } from '../cluster/use-view-data';
import { Empty, KeyList, Loading } from '../frame';
import { viewTitle } from '../titles';
import styles from './follow-plane.module.css';

const MARGIN = { left: 62, right: 20, top: 28, foot: 38 };

export function View() {
  const snapshots = useViewData<FollowPlane>('follow-plane', null);
  if (!snapshots) return <Loading />;
  const picture = snapshots.find((snapshot) => snapshot.picture)?.picture;
  if (!picture)
    return <Empty label={viewTitle('follow-plane')}>No node of this lab knows who follows whom.</Empty>;
  const { way: fanOutStrategy, follows, pullCost } = picture;
  const costlierCount = follows.filter(
    ({ posts, looks, isPushed }) => isPushed !== looks * pullCost > posts,
  ).length;
  return (
    <section className={styles.view} aria-label={viewTitle('follow-plane')}>
      <p>
        <b>
          In use: {fanOutStrategy}. {costlierCount} of {follows.length} sample follows take the costlier way.
        </b>{' '}
        The least active user posts at the rate 1.
      </p>
      <Plane picture={picture} />
      <KeyList>
        <li>
          <i className={styles.pushed} /> a follow that is pushed
        </li>
        <li>
          <i className={styles.pulled} /> a follow that is pulled
        </li>
        <li>
          <i className={styles.breakEvenLine} /> both cost the same
        </li>
      </KeyList>
    </section>
  );
}

function Plane({ picture }: { picture: FollowPlanePicture }) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div ref={box} className={styles.plane}>
      {size && <ScatterPlot picture={picture} size={size} />}
    </div>
  );
}

/** A logarithmic axis over whole powers of ten that covers all values. */
function logAxis(values: readonly number[], fromPx: number, toPx: number) {
  const low = Math.floor(Math.log10(Math.min(1, ...values)));
  const high = Math.ceil(Math.log10(Math.max(10, ...values)));
  const step = Math.ceil((high - low) / 6);
  return {
    least: 10 ** low,
    most: 10 ** high,
    ticks: Array.from({ length: Math.floor((high - low) / step) + 1 }, (_, i) => 10 ** (low + i * step)),
    at: (value: number): number => fromPx + ((Math.log10(value) - low) / (high - low)) * (toPx - fromPx),
  };
}

function ScatterPlot({ picture: { follows, pullCost }, size }: { picture: FollowPlanePicture; size: Size }) {
  const [right, bottom] = [size.width - MARGIN.right, size.height - MARGIN.foot];
  const x = logAxis(
    follows.map(({ posts }) => posts),
    MARGIN.left,
    right,
  );
  // The y axis must cover both ends of the break-even diagonal.
  const breakEven = [x.least / pullCost, x.most / pullCost] as const;
  const y = logAxis([...breakEven, ...follows.map(({ looks }) => looks)], bottom, MARGIN.top);
  return (
    <svg {...size} role="img" aria-label="Follows by the posts of the author and the reads of the reader">
      {x.ticks.map((tick) => (
        <text key={tick} x={x.at(tick)} y={bottom + 17} textAnchor="middle">
          {formatNumber(tick)}
        </text>
      ))}
      {y.ticks.map((tick) => (
        <text key={tick} x={MARGIN.left - 8} y={y.at(tick) + 4} textAnchor="end">
          {formatNumber(tick)}
        </text>
      ))}
      <text x={(MARGIN.left + right) / 2} y={size.height - 4} textAnchor="middle">
        How often the author posts
      </text>
      <text x={12} y={13}>
        How often the reader reads
      </text>
      <path
        className={styles.axes}
        d={`M${[MARGIN.left, MARGIN.top, MARGIN.left, bottom, right, bottom].join(' ')}`}
      />
      <line
        className={styles.breakEvenLine}
        x1={MARGIN.left}
        y1={y.at(breakEven[0])}
        x2={right}
        y2={y.at(breakEven[1])}
      />
      {follows.map(({ posts, looks, isPushed }, i) => (
        <circle
          key={i}
          className={isPushed ? styles.pushed : styles.pulled}
          cx={x.at(posts)}
          cy={y.at(looks)}
          r={3}
        />
      ))}
      <text className={styles.regionLabel} x={MARGIN.left + 10} y={MARGIN.top + 10}>
        push costs less
      </text>
      <text className={styles.regionLabel} x={right} y={bottom - 10} textAnchor="end">
        pull costs less
      </text>
    </svg>
  );
}
