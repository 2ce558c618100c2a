/**
 * A consumer as a member of its group: it joins, sends heartbeats, commits, and gives up partitions that others get.
 */
import { isGood, type CallEnd, type Ended } from '../../../kernel/index';
import type { BeatBody, CommitBody, JoinBody, LogMessages } from '../messages';
import { BROKER } from '../log-broker/finding';
import type { LogConsumerContext, LogConsumerState, PartitionState } from './state';

/** Joins the group with its present partitions. */
export function join(ctx: LogConsumerContext, state: LogConsumerState): void {
  if (state.joining > 0) ctx.cancelCall(state.joining);
  state.joining = 0;
  if (state.closing !== null) return;
  const { readings, startedAtUs } = state;
  const owned = readings.map(({ partition }) => partition);
  const body: JoinBody = startedAtUs === 0 ? { owned } : { owned, startedAtUs };
  const options = { policies: BROKER, control: true };
  state.joining = ctx.call(ctx.params.coordinator, 'join', body, options);
}

type PartitionOffset = CommitBody['offsets'][number];

/**
 * Commits the position of each partition: the offset of the first record that is not processed yet.
 * @shown checks which offsets it can commit
 * @value assignment: p{$.partition}
 * @value position, committed: {$ < 0 ? 'none' : $}
 * @value offset: p{$.partition}: offset {$.offset}
 * @decides markAsCommitted(
 * @decides === assigned.committed
 */
// prettier-ignore
export function commit(
  ctx: LogConsumerContext, consumer: LogConsumerState,
  assignment: readonly PartitionState[],
): void {
  const offsets: PartitionOffset[] = [];
  for (const assigned of assignment) {
    if (assigned.position < 0) continue; // no position yet
    if (assigned.position === assigned.committed) continue;
    // Sets `committed` to the position. A failed commit resets it.
    const offset = markAsCommitted(assigned);
    offsets.push(offset);
  }
  // A crash repeats all records that came after the last commit.
  if (offsets.length > 0) sendCommit(ctx, consumer, offsets);
}

function markAsCommitted(assigned: PartitionState): PartitionOffset {
  assigned.committed = assigned.position;
  return { partition: assigned.partition, offset: assigned.position };
}

/** @param poll id of the reading whose work waits for the answer; 0 for none */
export function sendCommit(
  ctx: LogConsumerContext,
  state: LogConsumerState,
  offsets: CommitBody['offsets'],
  poll = 0,
): void {
  const body: CommitBody = { nth: ++state.commitsSent, generation: state.generation, offsets };
  const data = { poll, partitions: offsets.map(({ partition }) => partition) };
  ctx.call(ctx.params.coordinator, 'commit', body, {
    policies: BROKER,
    control: true,
    data,
  });
}

/** After a failed commit, the offsets are committed again next time, unless the partition has been given up. */
export function noteCommitted(state: LogConsumerState, end: CallEnd): void {
  if (isGood(end.status)) return;
  const { partitions } = end.data as { partitions: readonly number[] };
  for (const reading of state.readings) if (partitions.includes(reading.partition)) reading.committed = -1;
}

export function beat(ctx: LogConsumerContext, state: LogConsumerState): void {
  if (state.generation < 0 || state.hangs) return;
  const body: BeatBody = { generation: state.generation };
  ctx.call(ctx.params.coordinator, 'beat', body, { policies: BROKER, control: true });
}

export function noteBeat(
  ctx: LogConsumerContext,
  state: LogConsumerState,
  end: Ended<LogMessages, 'beat'>,
): void {
  if (!isGood(end.status) || state.joining > 0 || state.generation < 0) return;
  const { answer } = end;
  if (answer === 'join') join(ctx, state);
  else if (answer === 'giveUp') {
    state.givesUp = true;
    if (state.poll === null) giveUp(ctx, state);
  } else if (answer === 'unknown') {
    ctx.log(`${ctx.id} is no longer a member`);
    drop(ctx, state);
    if (state.poll === null) join(ctx, state);
    else state.givesUp = true;
  }
}

/** Called between two polls: commits finished work, and joins without partitions. */
export function giveUp(ctx: LogConsumerContext, state: LogConsumerState): void {
  state.givesUp = false;
  commit(ctx, state, state.readings);
  drop(ctx, state);
  join(ctx, state);
}

/**
 * As `close()` of Kafka's consumer: finishes the poll, commits, and leaves the group.
 * @returns true at the call after that, so that the commit arrives while the consumer is still a member
 */
export function close(ctx: LogConsumerContext, state: LogConsumerState): boolean {
  if (state.closing === 'left') return true;
  state.closing = 'polling';
  state.givesUp = true;
  if (state.poll !== null) return false;
  giveUp(ctx, state);
  state.closing = 'left';
  ctx.send(ctx.params.coordinator, 'leave');
  return false;
}

/** Removes all partitions. */
export function drop(ctx: LogConsumerContext, state: LogConsumerState): void {
  state.readings = [];
  state.joined = null;
  state.generation = -1;
  ctx.gauge('reads', 0);
  ctx.stateChanged();
}
