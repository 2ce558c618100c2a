/** A tally server: it counts the votes of its partitions in memory, saves snapshots, and reports to the store. */
import { counter, defineNodeKind, US_PER_MS } from '../../../kernel/index';
import type { Face, Picture, Timer, Unaffected } from '../../../kernel/index';
import { save } from '../../../patterns/tally/index';
import {
  askForMap,
  createFinder,
  noteFound,
  useTimeouts,
  FIND_EVENT,
} from '../../partitioned-log/log-broker/finding';
import type { TopicPartitions } from '../../partitioned-log/shown';
import { counted } from '../../serving/phrases';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { VOTE_TALLY } from '../kinds';
import type { Report } from '../messages';
import { withoutTally } from '../observing';
import { namesOf, total } from '../reports';
import { noteCounted, noteFetched, readAll, savedOf, type TallyContext, type TallyState } from './counting';
import { tallyParams } from './params';

const REPORT_US = 250_000;
const ASK_US = 500_000;
const TIMEOUT_MS = 1000;

function start(ctx: TallyContext, durable: TallyState['durable']): TallyState {
  const state: TallyState = { durable, finder: createFinder(), readings: new Map(), readingsMade: 0 };
  useTimeouts(ctx, TIMEOUT_MS);
  askForMap(ctx, state.finder, ctx.params.brokers);
  ctx.setTimer('report', REPORT_US);
  ctx.setTimer('snapshot', ctx.params.snapshotMs * US_PER_MS);
  return state;
}

function onTimer(ctx: TallyContext, state: TallyState, timer: Timer): void {
  if (timer.name === 'snapshot') {
    for (const [partition, { tally }] of state.readings) save(tally, savedOf(state, partition).snapshot);
    ctx.repeatTimer(timer, ctx.params.snapshotMs * US_PER_MS);
    return;
  }
  // Leaders change, so it asks for them again and again.
  if (timer.name !== 'report' || ctx.nowUs - state.finder.askedAtUs >= ASK_US)
    askForMap(ctx, state.finder, ctx.params.brokers);
  if (timer.name !== 'report') return;
  ctx.repeatTimer(timer, REPORT_US);
  const partitions = state.finder.map?.partitions.length ?? 0;
  const reports = [...state.readings].map(([partition, { tally }]): Report => {
    const { position, votes, isClosed } = tally;
    return { $shared: true, partition, partitions, atUs: ctx.nowUs, position, votes: [...votes], isClosed };
  });
  if (reports.length > 0 && ctx.params.store !== '') ctx.send(ctx.params.store, 'tallied', { reports });
}

function face({ readings, durable }: TallyState): Face {
  const twice = total([...durable.values()].map((saved) => saved.twice));
  const text = readings.size > 0 ? `counts ${namesOf([...readings.keys()])}` : 'no partition';
  return {
    headline: {
      value: { metric: 'counted', stat: 'rate' },
      unit: 'counted/s',
      help: 'votes counted per second',
    },
    chip: twice > 0 ? { text: `${twice} counted twice`, tone: 'bad' } : { text, tone: 'muted' },
    meters: [],
  };
}

const picture: Picture<TopicPartitions, Pick<TallyState, 'durable'> & Partial<TallyState>> = {
  name: 'topic-partitions',
  role: 'owner',
  draw: ({ durable, readings }) => ({
    role: 'owner',
    saved: [...durable].map(([partition, { snapshot }]) => ({ partition, offset: snapshot.position })),
    readings: [...(readings ?? [])].map(([partition, { tally, next }]) => ({
      partition,
      position: tally.position,
      next,
    })),
  }),
};

export const kind = defineNodeKind({
  kind: VOTE_TALLY,
  title: 'Tally',
  glyph: 'service',
  policies: [timeoutPolicy],
  params: tallyParams,
  metrics: {
    read: counter('records', 'records of the log that were handled', 'more'),
    counted: counter('votes', 'votes added to the counts', 'more'),
    leftOut: counter('votes', 'votes that were read after the close', 'less'),
    countedTwice: counter('votes', 'votes that the counts held already', 'less'),
  },
  boot: (ctx: TallyContext) => start(ctx, new Map()),
  restart: (ctx, durable) => start(ctx, durable as TallyState['durable']),
  expects: { answers: { map: 'partitions', fetch: 'batches' }, refusals: { fetch: 'why' } },
  onMessage: (ctx, _state, message) => {
    if (message.role !== 'note') ctx.reply(message, 'failed');
  },
  onTimer,
  onWork: (ctx, state, { data }) => {
    noteCounted(ctx, state, data);
  },
  onOutcome: (ctx, state, end) => {
    if (end.type === 'fetch') noteFetched(ctx, state, end);
    if (end.type !== 'map') return;
    noteFound(ctx, state.finder, end);
    readAll(ctx, state);
  },
  actions: {
    replay: {
      title: 'Count again from the start',
      help: 'The tally deletes its counts and snapshots, and reads the whole log again.',
      run: (ctx, state) => {
        state.durable.clear();
        state.readings.clear();
        ctx.log(`${ctx.id} counts again from the start of the log`);
        readAll(ctx, state);
        return null;
      },
    },
  },
  face,
  inspect: ({ readings, durable }) =>
    [...readings].map(([partition, { tally }]) => ({
      partition,
      votes: tally.votes,
      repeats: total(tally.repeats),
      position: tally.position,
      savedPosition: durable.get(partition)?.snapshot.position ?? 0,
      passedTheClose: tally.isClosed,
    })),
  pictures: [picture],
  noteMeaning: () => 'news',
  tells: {
    harm: [
      { metric: 'countedTwice', one: 'vote was counted twice', many: 'votes were counted twice' },
      {
        metric: 'leftOut',
        one: 'vote reached its tally too late',
        many: 'votes reached their tally too late',
      },
    ],
    explains: ({ state, params, isGone }) =>
      !isGone && [...(state?.readings.values() ?? [])].some(({ fetched }) => fetched.length > 50)
        ? `a tally counts at most ${counted(params.votesPerSec, 'vote')} a second, so the display is behind`
        : null,
    whileGone: withoutTally,
    afterAction: () => ({
      says: 'its counts start at zero, and the log brings every vote back',
      tone: 'calm',
    }),
  },
  unaffectedBy: ({ closesAtSec }): Unaffected => (closesAtSec > 0 ? {} : { skew: 'compares no clocks' }),
  roots: ['report', 'snapshot'],
  steps: {
    events: {
      ...FIND_EVENT,
      report: 'it is time for {me} to report its counts',
      snapshot: '{me} saves a snapshot of its counts',
      counting: '{me} has counted a batch of votes',
    },
  },
});
