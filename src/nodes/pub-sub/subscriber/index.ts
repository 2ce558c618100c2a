/**
 * A subscriber: connects to its broker, processes pushed messages one at a time, and detects gaps by their sequence
 * numbers.
 */
import {
  counter,
  defineNode,
  histogram,
  isAnswered,
  isGood,
  US_PER_MS,
  withHarm,
} from '../../../kernel/index';
import type { Context, Ended, Received } from '../../../kernel/index';
import { passes } from '../../../patterns/pub-sub/index';
import type { NewsBody, SubscribeBody } from '../../toolkit/messages';
import { lasting } from '../../wording/phrases';
import { admit, createStation, release, stationMetrics, takeWaiting } from '../../toolkit/station';
import { serviceUs } from '../../toolkit/traits/worker-pool';
import { timeout } from '../../toolkit/traits/timeout';
import { every } from '../../toolkit/traits/every';
import type { PubSubMessages } from '../messages';
import { SUBSCRIBER } from '../kinds';
import { subscriberParams } from './params';
import type { SubscriberState } from './state';

export type SubscriberContext = Context<typeof subscriberParams, PubSubMessages>;

/** Key of the policies of its calls to the broker. */
const BROKER = 'broker';
/** The time for which it waits for the broker, in heartbeat intervals. */
const PATIENCE = 2;

/** Connects, or says that it is still there. */
function ask(ctx: SubscriberContext, state: SubscriberState): void {
  if (state.asks) return;
  state.asks = true;
  const { broker, subscription: lifetime, subject: filter } = ctx.params;
  const options = { policies: BROKER, control: true };
  if (state.connected) {
    ctx.call(broker, 'alive', null, options);
    return;
  }
  const body: SubscribeBody = { lifetime, filter, seen: new Map(state.durable.seen) };
  ctx.call(broker, 'subscribe', body, options);
}

function onOutcome(ctx: SubscriberContext, state: SubscriberState, end: Ended<PubSubMessages>): void {
  state.asks = false;
  const wasConnected = state.connected;
  state.connected = isGood(end.status);
  if (end.type === 'subscribe' && isAnswered(end)) {
    const { numbers } = end.answer;
    // With the first connection it begins: what was published before is not its business.
    if (!state.durable.begun) state.durable.seen = new Map(numbers);
    state.durable.begun = true;
  } else if (wasConnected && !state.connected) connectAgain(ctx, state);
}

function connectAgain(ctx: SubscriberContext, state: SubscriberState): void {
  state.connected = false;
  state.note = 'Connection lost';
  ctx.log(state.note);
  ask(ctx, state);
}

function onMessage(ctx: SubscriberContext, state: SubscriberState, message: Received<PubSubMessages>): void {
  if (message.type === 'closed') {
    if (state.connected) connectAgain(ctx, state);
    return;
  }
  if (message.type !== 'news') {
    ctx.reply(message, 'failed');
    return;
  }
  const { id, after, subject } = message.body;
  if (ctx.params.subscription === 'durable' && after > state.received) {
    // The one before it got lost on the way: it will come again, and this one after it.
    ctx.reply(message, 'rejected');
    return;
  }
  state.received = Math.max(id, state.received);
  if (!passes(ctx.params.subject, subject)) {
    ctx.count('unwanted');
    ctx.reply(message, 'completed');
    return;
  }
  admit(ctx, state.station, message, Infinity, () => {
    serve(ctx);
  });
}

function serve(ctx: SubscriberContext): void {
  ctx.work('handling', serviceUs(ctx));
}

function handle(ctx: SubscriberContext, state: SubscriberState): void {
  const job = release(state.station, 0, 1);
  if (job === null) return;
  ctx.span('handling', job.startedAtUs, job.message);
  ctx.explain?.(
    job.message.request,
    'handled',
    `{${ctx.id}} is done with its copy, ${lasting(ctx.nowUs - job.message.body.publishedAtUs)} after it was published.`,
  );
  see(ctx, state, job.message.body);
  ctx.reply(job.message, 'completed');
  takeWaiting(ctx, state.station, ({ arrivedAtUs, message }) => {
    ctx.span('waiting', arrivedAtUs, message);
    serve(ctx);
  });
}

/** A message has been handled: is it new, and did one before it never come? */
function see(
  ctx: SubscriberContext,
  state: SubscriberState,
  { subject, number, publishedAtUs }: NewsBody,
): void {
  const { durable } = state;
  const last = durable.seen.get(subject) ?? 0;
  if (number <= last) {
    ctx.count('repeated');
    return;
  }
  const missed = number - last - 1;
  durable.seen.set(subject, number);
  durable.got++;
  durable.missed += missed;
  ctx.count('got');
  ctx.observe('ageMs', (ctx.nowUs - publishedAtUs) / US_PER_MS);
  ctx.observer.waited(ctx.id, ctx.nowUs - publishedAtUs);
  if (missed > 0) {
    ctx.count('missed', missed);
    state.note = `${missed} missed on subject ${subject}`;
    ctx.log(state.note, { detail: true });
  }
  ctx.stateChanged();
}

export const kind = defineNode({
  kind: SUBSCRIBER,
  title: 'Subscriber',
  params: subscriberParams,
  metrics: {
    ...stationMetrics,
    got: counter('messages', 'messages processed for the first time', 'more'),
    missed: withHarm(
      counter('messages', 'messages that never arrived, found by gaps in their sequence numbers', 'less'),
      {
        to: 'data',
        one: 'message never arrived',
        many: 'messages never arrived',
        stays: true,
        sameLoss: 'messages',
      },
    ),
    repeated: withHarm(counter('messages', 'messages that arrived twice or out of order', 'less'), {
      to: 'data',
      one: 'message arrived twice or out of order',
      many: 'messages arrived twice or out of order',
    }),
    unwanted: withHarm(
      counter('messages', 'messages with subjects that the subscriber did not ask for', 'less'),
      {
        to: 'capacity',
        one: 'message went to a subscriber that did not ask for it',
        many: 'messages went to subscribers that did not ask for them',
        rank: 2,
      },
    ),
    ageMs: histogram('ms', 'time from publishing a message to processing it', 'less'),
  },
  traits: [
    timeout(BROKER, ({ aliveMs }: SubscriberContext['params']) => PATIENCE * aliveMs),
    every('alive', 'aliveMs', ask, { setsFirst: true, isRoot: false }),
  ],
  disk: () => ({ begun: false, seen: new Map(), got: 0, missed: 0 }),
  state: (_ctx: SubscriberContext, durable): SubscriberState => ({
    station: createStation(1),
    connected: false,
    asks: false,
    received: 0,
    note: '',
    durable,
  }),
  onStart: ask,
  onMessage,
  works: { handling: handle },
  onOutcome,
  onKill: (ctx, { connected }) => {
    if (connected) ctx.send(ctx.params.broker, 'closed');
  },
  unaffectedBy: { skew: 'compares no clocks' },
});
