/**
 * A consumer of a partitioned log. As a member of a group, it reads its topic partitions record by record, and
 * commits its offsets.
 */
import { counter, defineNode, gauge, ignore, isGood, type Ended } from '../../../kernel/index';
import { every } from '../../toolkit/traits/every';
import { finding, noteFound } from '../log-broker/finding';
import { LOG_CONSUMER } from '../kinds';
import type { LogMessages } from '../messages';
import { beat, close, commit, drop, join, noteBeat, noteCommitted } from './membership';
import { logConsumerParams } from './params';
import {
  fetchMore,
  goOn,
  noteCommittedAhead,
  noteEffect,
  noteFetched,
  noteJoined,
  takeEffect,
} from './reading';
import { createState, type LogConsumerContext, type LogConsumerState, type PartitionState } from './state';

export type { LogConsumerState } from './state';

/** The interval at which it checks that every partition has an open request for records. */
const TICK_MS = 250;
/** The period of the commit timer while the consumer commits after every poll. */
const COMMIT_LOOK_MS = 1000;

function commitPeriodMs({ commitEveryMs }: LogConsumerContext['params']): number {
  return commitEveryMs > 0 ? commitEveryMs : COMMIT_LOOK_MS;
}

function commitDone(ctx: LogConsumerContext, state: LogConsumerState): void {
  // During an at-most-once poll the position is behind the committed offset, which must not go back.
  if (state.poll?.commitsFirst) return;
  if (ctx.params.commits !== 'after' || state.hangs) return;
  // Without an interval the end of a poll commits, and this timer only repeats a commit that failed.
  const isDue = ({ id }: PartitionState): boolean =>
    ctx.params.commitEveryMs > 0 || id !== state.poll?.reading;
  commit(ctx, state, state.readings.filter(isDue));
}

function fetchAll(ctx: LogConsumerContext, state: LogConsumerState): void {
  for (const reading of state.readings) fetchMore(ctx, state, reading);
}

/**
 * One poll takes too long. The consumer leaves the group, so that others get its partitions, and continues its work.
 */
function hang(ctx: LogConsumerContext, state: LogConsumerState): void {
  state.hangs = true;
  ctx.count('hangs');
  ctx.log(`${ctx.id} exceeds the max poll interval and leaves the group`);
  ctx.send(ctx.params.coordinator, 'leave');
  drop(ctx, state);
}

function onOutcome(ctx: LogConsumerContext, state: LogConsumerState, end: Ended<LogMessages>): void {
  if (end.status === 'cancelled') return;
  switch (end.type) {
    case 'map':
      noteFound(ctx, state.finder, end);
      if (isGood(end.status)) fetchAll(ctx, state);
      break;
    case 'fetch':
      noteFetched(ctx, state, end);
      break;
    case 'join':
      noteJoined(ctx, state, end);
      break;
    case 'beat':
      noteBeat(ctx, state, end);
      break;
    case 'commit':
      if (state.poll !== null && (end.data as { poll: number }).poll === state.poll.reading)
        noteCommittedAhead(ctx, state, end);
      else noteCommitted(state, end);
      break;
    case 'effect':
      noteEffect(ctx, state, end);
  }
}

export const kind = defineNode({
  kind: LOG_CONSUMER,
  title: 'Consumer',
  params: logConsumerParams,
  metrics: {
    handled: counter('records', 'records processed', 'more'),
    reads: gauge('partitions', 'topic partitions that the consumer reads', 'neither', 'memory'),
    inHand: gauge(
      'records',
      'records of the batch in progress that are not processed yet',
      'neither',
      'memory',
    ),
    resets: counter('resets', 'offsets that were out of range: they no longer existed', 'less'),
    hangs: counter('times', 'times the max poll interval was exceeded', 'less'),
  },
  traits: [
    finding,
    { onStart: join },
    every('beat', 'heartbeatMs', beat),
    every('commit', commitPeriodMs, commitDone),
    every('tick', TICK_MS, fetchAll),
  ],
  state: createState,
  timers: { limit: hang, join, effect: takeEffect },
  works: { handling: takeEffect },
  expects: { answers: { join: 'owned', map: 'partitions', fetch: 'batches' }, refusals: { fetch: 'why' } },
  onMessage: ignore,
  onOutcome,
  onParams: goOn,
  scaling: { noun: 'consumer', release: close },
  noteMeaning: () => 'news',
  unaffectedBy: { skew: 'compares no clocks' },
});
