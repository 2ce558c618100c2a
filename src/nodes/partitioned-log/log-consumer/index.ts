/**
 * A consumer of a partitioned log. As a member of a group, it reads its topic partitions record by record, and
 * commits its offsets.
 */
import { counter, defineNodeKind, gauge, isGood, US_PER_MS } from '../../../kernel/index';
import type { Ended, Face, Picture, Timer, Work } from '../../../kernel/index';
import { counted } from '../../serving/phrases';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { askForMap, FIND, noteFound, useTimeouts, FIND_EVENT } from '../log-broker/finding';
import type { TopicPartitions } from '../shown';
import { LOG_CONSUMER } from '../kinds';
import type { LogMessages } from '../messages';
import { withoutConsumer } from '../absence';
import { beat, commit, drop, join, noteBeat, noteCommitted, noteJoined } from './membership';
import { logConsumerParams } from './params';
import {
  fetchMore,
  goOn,
  noteCommittedAhead,
  noteEffect,
  noteFetched,
  noteWorked,
  tryEffectAgain,
} from './reading';
import { createState, type LogConsumerContext, type LogConsumerState } from './state';

export type { LogConsumerState } from './state';

/** The interval at which it checks that every partition has an open request for records. */
const TICK_MS = 250;
/** The interval at which it checks whether commits have been switched on, while they are off. */
const COMMIT_LOOK_MS = 1000;

function boot(ctx: LogConsumerContext): LogConsumerState {
  const state = createState();
  usePolicies(ctx);
  askForMap(ctx, state.finder, ctx.params.brokers);
  join(ctx, state);
  ctx.setTimer('beat', ctx.params.heartbeatMs * US_PER_MS);
  ctx.setTimer('commit', commitEveryUs(ctx));
  ctx.setTimer('tick', TICK_MS * US_PER_MS);
  return state;
}

function usePolicies(ctx: LogConsumerContext): void {
  useTimeouts(ctx, ctx.params.requestTimeoutMs);
}

function commitEveryUs({ params }: LogConsumerContext): number {
  return (params.commitEveryMs > 0 ? params.commitEveryMs : COMMIT_LOOK_MS) * US_PER_MS;
}

function onTimer(ctx: LogConsumerContext, state: LogConsumerState, timer: Timer): void {
  switch (timer.name) {
    case 'beat':
      beat(ctx, state);
      ctx.repeatTimer(timer, ctx.params.heartbeatMs * US_PER_MS);
      break;
    case 'commit':
      if (ctx.params.commits === 'after' && !state.hangs) commit(ctx, state);
      ctx.repeatTimer(timer, commitEveryUs(ctx));
      break;
    case 'tick':
      for (const reading of state.readings) fetchMore(ctx, state, reading);
      ctx.repeatTimer(timer, TICK_MS * US_PER_MS);
      break;
    case 'limit':
      hang(ctx, state);
      break;
    case 'join':
      join(ctx, state);
      break;
    case 'effect':
      tryEffectAgain(ctx, state, timer.data);
      break;
    case FIND:
      askForMap(ctx, state.finder, ctx.params.brokers);
  }
}

/**
 * One poll takes too long. The consumer leaves the group, so that others get its partitions, and continues its work.
 */
function hang(ctx: LogConsumerContext, state: LogConsumerState): void {
  state.hangs = true;
  ctx.count('hangs');
  ctx.log(`${ctx.id} takes too long for one poll and leaves the group`);
  ctx.send(ctx.params.coordinator, 'leave');
  drop(ctx, state);
}

function onOutcome(ctx: LogConsumerContext, state: LogConsumerState, end: Ended<LogMessages>): void {
  if (end.status === 'cancelled') return;
  switch (end.type) {
    case 'map':
      noteFound(ctx, state.finder, end);
      if (isGood(end.status)) for (const reading of state.readings) fetchMore(ctx, state, reading);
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

function onParams(ctx: LogConsumerContext, state: LogConsumerState): void {
  usePolicies(ctx);
  goOn(ctx, state);
}

function face({ readings, generation, hangs, givesUp }: LogConsumerState): Face {
  const names = readings.map(({ partition }) => `p${partition}`);
  const held = readings.reduce((sum, { buffered }) => sum + buffered, 0);
  const idle = generation < 0 || givesUp ? 'joining' : 'idle';
  return {
    headline: {
      value: { metric: 'handled', stat: 'rate' },
      unit: 'records a second',
      help: 'records handled per second',
    },
    chip: hangs
      ? { text: 'hangs', tone: 'bad' }
      : names.length === 0
        ? { text: idle, tone: idle === 'joining' ? 'warn' : 'muted' }
        : {
            text: names.length > 4 ? counted(names.length, 'partition') : `reads ${names.join(', ')}`,
            tone: 'calm',
          },
    meters: [{ label: 'fetched, not handled', text: String(held), unit: 'records' }],
  };
}

/** The partitions that it reads, with its offsets. */
const picture: Picture<TopicPartitions, LogConsumerState> = {
  name: 'topic-partitions',
  role: 'consumer',
  draw: ({ readings, poll }) => ({
    role: 'consumer',
    readings: readings.map(({ partition, position, next }) => ({ partition, position, next })),
    works: poll?.partition ?? -1,
  }),
};

export const kind = defineNodeKind({
  kind: LOG_CONSUMER,
  title: 'Consumer',
  glyph: 'service',
  policies: [timeoutPolicy],
  params: logConsumerParams,
  metrics: {
    handled: counter('records', 'records handled', 'more'),
    reads: gauge('partitions', 'topic partitions that the consumer reads', 'neither', 'memory'),
    inHand: gauge(
      'records',
      'records of the batch in progress that are not handled yet',
      'neither',
      'memory',
    ),
    resets: counter('resets', 'offsets of the consumer that no longer existed', 'less'),
    hangs: counter('times', 'times one poll took too long', 'less'),
  },
  boot,
  expects: { answers: { join: 'owned', map: 'partitions', fetch: 'batches' }, refusals: { fetch: 'why' } },
  onMessage: () => undefined,
  onTimer,
  onWork: (ctx, state: LogConsumerState, work: Work) => {
    noteWorked(ctx, state, work);
  },
  onOutcome,
  onParams,
  face,
  inspect: ({ generation, readings, poll }: LogConsumerState) => ({
    generation,
    worksOn: poll === null ? 'nothing' : `p${poll.partition}, offsets ${poll.from} to ${poll.upTo - 1}`,
    partitions: readings.map(({ partition, position, committed, buffered }) => ({
      partition,
      position,
      committed,
      fetched: buffered,
    })),
  }),
  pictures: [picture],
  noteMeaning: () => 'news',
  tells: { whileGone: withoutConsumer, spare: 'the others read its partitions' },
  unaffectedBy: { skew: 'compares no clocks' },
  roots: ['beat', 'commit', 'tick'],
  steps: {
    events: {
      ...FIND_EVENT,
      beat: 'it is time for {me} to send a heartbeat',
      commit: 'it is time for {me} to commit its offsets',
      tick: 'it is time for {me} to fetch more records',
      limit: '{me} has worked on one batch for too long',
      join: 'it is time for {me} to join its group again',
      effect: 'it is time for {me} to send its results again',
      handling: '{me} has handled a batch of records',
    },
  },
});
