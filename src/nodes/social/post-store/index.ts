/** The posts of a photo feed. The store takes them from authors, publishes them, and decides what a reader sees. */
import { defineNodeKind, type Received, type Work } from '../../../kernel/index';
import { SERVING } from '../../serving/step-words';
import { policy as timeout } from '../../serving/policies/timeout/index';
import { endService, onStationParams, serveNext, takeIn } from '../../serving/serving';
import { busyMeter, createStation, probeStation, QUEUED } from '../../serving/station';
import { POST_STORE } from '../kinds';
import { MESSAGE_NAMES } from '../message-names';
import type { SocialMessages } from '../messages';
import { usePatience } from '../patience';
import { afterAction } from '../tells';
import { actions } from './actions';
import { postStoreMetrics, postStoreRunMetrics } from './metrics';
import { answerPoll, lateIn, showDelay } from './outbox';
import { postStoreParams } from './params';
import { costs, followPlane, WAY_WORDS } from './pictures';
import { onOutcome, onSize, takePost } from './posting';
import { answerFetch } from './reading';
import { createBooks, rulesOf, type Books, type PostContext, type PostStoreState } from './state';

function start(ctx: PostContext, durable: Books): PostStoreState {
  usePatience(ctx);
  return {
    station: createStation(ctx.params.workers),
    rules: rulesOf(ctx.params),
    posting: new Map(),
    durable,
  };
}

function onMessage(
  ctx: PostContext,
  { station, durable }: PostStoreState,
  message: Received<SocialMessages>,
): void {
  if (message.type === 'write' || message.type === 'fetch') takeIn(ctx, station, message);
  else if (message.type === 'poll') answerPoll(ctx, durable, message);
  else if (message.role !== 'note') ctx.reply(message, 'failed');
  durable.late = lateIn(durable, ctx.nowUs);
  showDelay(ctx, durable);
}

function onWork(ctx: PostContext, state: PostStoreState, work: Work): void {
  const message = endService(ctx, state.station, work);
  if (message?.type === 'fetch') answerFetch(ctx, state, message);
  else if (message) {
    const size = message.body?.size;
    if (size === undefined) takePost(ctx, state, message);
    else onSize(ctx, state, message, size);
  }
  serveNext(ctx, state.station);
}

export const kind = defineNodeKind({
  kind: POST_STORE,
  data: { store: 'alone' },
  title: 'Post store',
  glyph: 'service',
  policies: [timeout],
  params: postStoreParams,
  metrics: postStoreMetrics,
  runMetrics: postStoreRunMetrics,
  boot: (ctx: PostContext) => start(ctx, createBooks()),
  restart: (ctx, durable) => start(ctx, durable as Books),
  sample: (sampling, { durable }) => {
    showDelay(sampling, durable);
  },
  expects: { received: { fetch: 'reader', poll: 'finished' } },
  onMessage,
  onWork,
  onOutcome,
  onProbe: probeStation,
  onParams: (ctx, state) => {
    state.rules = rulesOf(ctx.params);
    onStationParams(ctx, state);
  },
  actions,
  face: ({ station }, { way, workers }) => ({
    headline: {
      value: { metric: 'ready', stat: 'rate' },
      unit: 'posts/s',
      help: 'posts published in a second',
    },
    chip: way === 'push' ? undefined : { text: WAY_WORDS[way].title, tone: 'muted' },
    meters: [
      busyMeter(station, workers),
      { label: 'authors asked', text: { metric: 'authorsAsked', stat: 'rate' }, unit: '/s' },
    ],
  }),
  inspect: ({ durable: { posts, outbox } }) => ({
    posts: posts.length,
    notInAllFeeds: outbox.length,
    notReady: posts.filter(({ audience }) => !audience).length,
    deleted: posts.filter(({ deletedAtUs }) => deletedAtUs >= 0).map(({ id }) => id),
  }),
  pictures: [costs, followPlane],
  tells: {
    harm: [
      { metric: 'latePosts', one: 'post is late for its feeds', many: 'posts are late for their feeds' },
      QUEUED,
    ],
    afterAction,
  },
  unaffectedBy: { skew: 'compares no clocks' },
  steps: { messages: MESSAGE_NAMES, events: SERVING },
});
