/** One row of the topic partitions view. */
import { cssPercent, formatNumber } from '../../../drawing/text/format';
import { selectSpot } from '../../diagram/canvas/anchor';
import { NodeName } from '../rows/node-name';
import {
  MAX_CELLS,
  labelOverlapsOf,
  lagOf,
  positionOnStrip,
  segmentsOf,
  type Follower,
  type Strip as StripData,
} from './strips';
import styles from './topic-partitions.module.css';

/** A partition as a strip of its newest `span` offsets, with consumer positions, record states and replicas. */
export function Strip({
  strip,
  span,
  colours,
  down,
  isDetailed,
}: {
  strip: StripData;
  /** The number of offsets that the strip shows. */
  span: number;
  colours: ReadonlyMap<string, string>;
  isDetailed: boolean;
  /** The nodes that are not running. */
  down: ReadonlySet<string>;
}) {
  const { partition, leader, start, end, mark: highWatermark, committed, readers, owner } = strip;
  const name = `p${partition}`;
  const lag = lagOf(strip);
  const overlapCounts = labelOverlapsOf(strip, span);
  const segments = segmentsOf(strip, span);
  const faultySegment = segments.findLast(({ fate }) => fate === 'again' || fate === 'skipped');
  const isUnread = readers.length === 0;
  return (
    <li
      className={styles.row}
      aria-label={describePartition(strip)}
      data-late={isUnread || lag > span / 2 || undefined}
      style={{ ['--consumer-colour' as string]: colours.get(readers[0]?.id ?? '') }}
    >
      <div className={styles.partitionLabel}>
        <strong>{name}</strong>
        {leader === '' ? (
          <span className={styles.noLeader}>no leader</span>
        ) : (
          <span>
            <span className={styles.brokerPrefix}>on broker </span>
            <NodeName id={leader} />
          </span>
        )}
      </div>
      <div className={styles.strip}>
        {readers.map(({ id, position, works: isProcessing }, i) => (
          <ConsumerPin
            key={i}
            at={positionOnStrip(position, strip, span)}
            isBeyond={position > end}
            colour={colours.get(id)}
            isMember={id === owner}
            isProcessing={isProcessing}
            text={id}
            overlapCount={overlapCounts[i] ?? 0}
          />
        ))}
        {segments.map(({ fate, left, width }, i) => (
          <span
            key={i}
            className={styles.segment}
            data-fate={fate}
            style={{ left: cssPercent(left), width: cssPercent(width) }}
          >
            {Array.from({ length: span <= MAX_CELLS ? Math.round(width * span) : 1 }, (_, cell) => (
              <i key={cell} />
            ))}
          </span>
        ))}
        {strip.isClosed === true && <span className={styles.close}>close</span>}
        {isUnread && <span className={styles.unread}>no consumer {name}</span>}
        {faultySegment && !isUnread && (
          <span
            className={faultySegment.fate === 'again' ? styles.duplicateLabel : styles.unread}
            style={{ right: cssPercent(1 - faultySegment.left - faultySegment.width) }}
          >
            {faultySegment.fate === 'again' ? 'read twice' : 'skipped'}
          </span>
        )}
        <OffsetMarker kind="committed" at={positionOnStrip(committed, strip, span)} />
        {isDetailed && (
          <>
            <OffsetMarker kind="water" at={positionOnStrip(highWatermark, strip, span)} />
            <LaggingReplicas strip={strip} span={span} down={down} />
            <span className={styles.offsetRange}>
              offsets {formatNumber(Math.max(start, end - span))} to {formatNumber(end)}
            </span>
          </>
        )}
      </div>
      <p className={styles.lag}>
        <strong>{formatNumber(lag)}</strong> behind
      </p>
    </li>
  );
}

/** The position of a consumer. The name of a consumer that still reads but has left the group is struck out. */
function ConsumerPin({
  at,
  isBeyond,
  colour,
  isMember,
  isProcessing,
  text,
  overlapCount,
}: {
  at: number | null;
  /** The reader is beyond the end of the log, because the log was truncated. */
  isBeyond: boolean;
  colour: string | undefined;
  /** The consumer owns the partition. Otherwise it is a zombie. */
  isMember: boolean;
  isProcessing: boolean;
  text: string;
  /** The number of earlier labels that this one would overlap. */
  overlapCount: number;
}) {
  return (
    <span
      className={styles.pin}
      data-selects={text}
      // The pin moves, so the action bar stays at the spot of the strip.
      onClick={(event) => {
        selectSpot(
          { kind: 'node', id: text },
          event.currentTarget.parentElement ?? event.currentTarget,
          event,
        );
      }}
      data-processing={isProcessing || undefined}
      data-zombie={!isMember || undefined}
      style={{
        left: cssPercent(at ?? (isBeyond ? 1 : 0)),
        ['--consumer-colour' as string]: colour,
        ['--label-shift' as string]: `${28 * overlapCount}px`,
      }}
    >
      {at !== null ? text : isBeyond ? `${text} ›` : `‹ ${text}`}
    </span>
  );
}

function OffsetMarker({ kind, at }: { kind: 'committed' | 'water'; at: number | null }) {
  return at === null ? null : (
    <span className={styles.offsetMarker} data-kind={kind} style={{ left: cssPercent(at) }} />
  );
}

/** Marks the log end of each follower that differs from the leader, is out of sync, or is down. */
function LaggingReplicas({
  strip,
  span,
  down,
}: {
  strip: StripData;
  span: number;
  down: ReadonlySet<string>;
}) {
  const laggingReplicas = strip.followers.filter(
    ({ id, end, inSync }) => end !== strip.end || !inSync || down.has(id),
  );
  const replicasByLeft = new Map<string, Follower[]>();
  for (const replica of laggingReplicas) {
    const cssLeft = cssPercent(
      positionOnStrip(replica.end, strip, span) ?? (replica.end > strip.end ? 1 : 0),
    );
    replicasByLeft.set(cssLeft, [...(replicasByLeft.get(cssLeft) ?? []), replica]);
  }
  return [...replicasByLeft].map(([left, replicas]) => (
    <span
      key={left}
      className={styles.replica}
      data-out={replicas.some(({ inSync }) => !inSync) || undefined}
      style={{ left }}
    >
      {replicas.map(({ id }) => id).join(' ')}
    </span>
  ));
}

function describePartition({
  partition,
  leader,
  end,
  mark: highWatermark,
  committed,
  readers,
  followers: replicas,
}: StripData): string {
  const readersText =
    readers.map(({ id, position }) => `${id} reads at ${position}`).join(', ') || 'no consumer';
  const inSync = replicas.filter((replica) => replica.inSync).map(({ id }) => id);
  const leaderText = leader === '' ? 'no leader' : `led by ${leader}`;
  return `Partition ${partition}: ${leaderText}, in sync ${inSync.join(', ') || 'no other'}; ends at ${end}, readable up to ${highWatermark}, committed up to ${committed}; ${readersText}.`;
}
