/** One copy of all feeds. For a read it looks up the ids, and has the post store turn them into posts. */
import { counter, defineNodeKind, int, isAnswered, ref, US_PER_S } from '../../../kernel/index';
import type { Asked, Context, Ended, Received, Work } from '../../../kernel/index';
import { append, feedOf, type Feeds } from '../../../patterns/feed/feeds';
import { SERVING } from '../../serving/step-words';
import { policy as timeout } from '../../serving/policies/timeout/index';
import { endService, onStationParams, serveNext, takeIn } from '../../serving/serving';
import {
  busyMeter,
  createStation,
  probeStation,
  QUEUED,
  stationMetrics,
  type Station,
} from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { FEED_STORE } from '../kinds';
import { secondsBehind } from '../lateness';
import type { SocialMessages } from '../messages';
import { PATIENT, usePatience } from '../patience';
import { withoutCopy } from '../tells';

const params = {
  ...stationParams,
  posts: ref({ title: 'Posts', help: 'The post store that turns ids into posts.' }),
  writers: ref({
    title: 'Feed writers',
    help: 'The group whose progress tells whether the feeds are old.',
    talks: false,
  }),
  feedLength: int({
    title: 'Feed length',
    help: 'Each feed keeps this many of its newest ids.',
    unit: 'ids',
    min: 1,
    max: 10_000,
    default: 1000,
    logScale: true,
  }),
};

type Ctx = Context<typeof params, SocialMessages>;
type Request = Asked<SocialMessages, 'read' | 'append'>;

export type FeedStoreState = {
  station: Station<Request>;
  /** By writer: its posts from before this time are in the feeds. Until it has told that, the start counts. */
  progress: Map<string, number>;
  startedAtUs: number;
  isOld: boolean;
  durable: Feeds;
};

function start(ctx: Ctx, durable: Feeds): FeedStoreState {
  usePatience(ctx);
  return {
    station: createStation(ctx.params.workers),
    progress: new Map(),
    startedAtUs: ctx.nowUs,
    isOld: false,
    durable,
  };
}

function onMessage(ctx: Ctx, state: FeedStoreState, message: Received<SocialMessages>): void {
  if (message.type === 'read' || message.type === 'append') takeIn(ctx, state.station, message);
  else if (message.type === 'progress') state.progress.set(message.from, message.body.upToUs);
  else if (message.role !== 'note') ctx.reply(message, 'failed');
  state.isOld = ctx
    .members(ctx.params.writers)
    .some((writer) => secondsBehind(ctx.nowUs, state.progress.get(writer) ?? state.startedAtUs) > 0);
}

function onWork(ctx: Ctx, { station, isOld, durable }: FeedStoreState, work: Work): void {
  const message = endService(ctx, station, work);
  if (message?.type === 'append') {
    for (const range of message.body.ranges) append(durable, range, ctx.params.feedLength);
    ctx.reply(message, 'completed');
  } else if (message) {
    const reader = message.body?.client ?? 0;
    const options = { policies: PATIENT, serving: message, data: message };
    ctx.count('looks');
    if (isOld) ctx.count('oldLooks');
    ctx.call(
      ctx.params.posts,
      'fetch',
      { reader, ids: feedOf(durable, reader, ctx.params.feedLength) },
      options,
    );
  }
  serveNext(ctx, station);
}

function onOutcome(ctx: Ctx, _state: FeedStoreState, end: Ended<SocialMessages>): void {
  const read = end.data as Asked<SocialMessages, 'read'>;
  if (end.type === 'fetch' && isAnswered(end)) ctx.reply(read, 'completed', { shown: [...end.answer.shown] });
  else ctx.reply(read, 'failed');
}

export const kind = defineNodeKind({
  kind: FEED_STORE,
  data: { store: 'together' },
  title: 'Feed store',
  glyph: 'cache',
  policies: [timeout],
  params,
  metrics: {
    ...stationMetrics,
    looks: counter('reads', 'feeds looked up'),
  },
  runMetrics: {
    oldLooks: counter('reads', 'reads while a writer was a second or more behind', 'less'),
  },
  boot: (ctx: Ctx) => start(ctx, new Map()),
  restart: (ctx, durable) => start(ctx, durable as Feeds),
  expects: { received: { append: 'ranges', progress: 'upToUs' }, answers: { fetch: 'shown' } },
  onMessage,
  onWork,
  onOutcome,
  onProbe: probeStation,
  onParams: onStationParams,
  face: ({ station, isOld }, { workers }) => ({
    headline: { value: { metric: 'looks', stat: 'rate' }, unit: 'reads/s', help: 'feeds read in a second' },
    chip: isOld ? { text: 'out of date', tone: 'warn' } : undefined,
    meters: [busyMeter(station, workers)],
  }),
  inspect: ({ progress }) => ({
    completeUpToSec: Object.fromEntries([...progress].map(([writer, us]) => [writer, us / US_PER_S])),
  }),
  tells: { harm: [QUEUED], whileGone: withoutCopy, servesOld: ({ isOld }) => isOld },
  unaffectedBy: { skew: 'compares no clocks' },
  steps: { events: SERVING },
});
