/** The detail view of brokers: some records of the partition that is followed. */
import { diskOf, stateOf } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, type LogEntry, type LogRows } from '../../display/details/log';
import { lagOf } from '../group-coordinator/state';
import { GROUP_COORDINATOR, LOG_BROKER } from '../kinds';
import { entriesOf, logOf, momentOf, partitionSeen, type SeenPartition } from '../partition-seen';

/** Whether a record waits for a reader that is far behind. After a crash, the next reader starts at the commit. */
function isQueued({ isLagging, isDown, next, committed, done }: SeenPartition, at: number): boolean {
  return isLagging && !next && at >= (isDown ? committed : done);
}

/** Bounds the work for a frame. The lag on the coordinator's card stays exact. */
const MAX_TAIL = 5000;

/** The records after those that have a column. The widget counts them. */
function tailOf({ offsets, isLagging }: SeenPartition, end: number): LogEntry[] {
  const first = (offsets.at(-1) ?? end) + 1;
  const length = Math.min(MAX_TAIL, end - first);
  return Array.from({ length }, (_, i) => ({ at: first + i, state: isLagging ? 'waits' : 'settled' }));
}

/** The lag counts up to the end that the coordinator has last heard of. The tail stops there too, so the two agree. */
function reportedEnd({ world, nowUs }: Watched, partition: number): number {
  const state = world.nodes.flatMap((node) => stateOf(node, GROUP_COORDINATOR) ?? []).at(0);
  return state && !Number.isNaN(lagOf(state, nowUs)) ? (state.ends.at(partition) ?? Infinity) : Infinity;
}

function records(seen: Watched): LogRows | null {
  const followed = partitionSeen(seen);
  if (!followed) return null;
  const end = Math.max(
    ...seen.members.map((node) => diskOf(node, LOG_BROKER)?.logs.at(followed.partition)?.end ?? 0),
  );
  return logOf(followed, (one) => [
    {
      name: `partition ${one.partition}`,
      entries: [
        ...entriesOf(
          one,
          (at) =>
            at < end && { state: isQueued(one, at) ? 'waits' : 'settled', isFollowed: at === one.followed },
        ),
        ...tailOf(one, Math.min(end, reportedEnd(seen, one.partition))),
      ],
      empty: 'has none of these records|none of these',
    },
  ]);
}

function head(seen: Watched) {
  const one = partitionSeen(seen);
  const part = momentOf(one) ?? 'oldest record first';
  return one ? { setting: `one of ${one.partitions} partitions, ${part}`, said: NO_NUMBER } : {};
}

export const detail = defineDetail({ kind: LOG_BROKER, head, lasting: { records } });
