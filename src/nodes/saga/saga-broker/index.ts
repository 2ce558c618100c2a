/**
 * A durable message broker for choreographed sagas. It acknowledges an event once it is on its disk, and delivers it at
 * least once to the participant that has subscribed to it. It knows nothing of orders, so only the participants compensate one.
 */
import { counter, defineNode, onOff, real, US_PER_MS, withHarm } from '../../../kernel/index';
import type { Asked, Context, StepFormatter } from '../../../kernel/index';
import { timeout } from '../../toolkit/traits/timeout';
import { SAGA_BROKER } from '../kinds';
import type { SagaMessages } from '../messages';
import {
  addEvent,
  createEventStore,
  EVENT,
  onEventEnd,
  outboxMetrics,
  outboxParams,
  retryParked,
  saySending,
  sendAgain,
  sendAll,
  type OutboxState,
} from '../outbox';
import { repeatParams } from '../ordering';
import { orderName } from '../wording';

const params = {
  ...outboxParams,
  attempts: {
    ...repeatParams.patience,
    title: 'Delivery attempts',
    help: 'How often a subscriber may fail to process an event before it goes to the dead-letter queue, or becomes a failure event. Events for a subscriber that does not respond wait without a limit.',
  },
  failureEvents: onOff({
    title: 'Failure events',
    help: 'On: when a step before the pivot has used up its attempts, its service gets a failure event and rejects the order, which compensates the earlier steps. Off: the event is a dead letter, and the order stays open.',
    default: true,
  }),
  patience: { ...repeatParams.patience, when: { param: 'failureEvents', is: [true] } },
  logTimeMs: real({
    title: 'Log write time',
    help: 'Time to write an event to disk. Only then is it acknowledged and delivered.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 10,
    logScale: true,
  }),
};

type BrokerContext = Context<typeof params, SagaMessages>;
type Published = Asked<SagaMessages, 'event'>;

function store(ctx: BrokerContext, state: OutboxState, message: Published): void {
  ctx.count('stored');
  ctx.reply(message, 'completed');
  addEvent(ctx, state, message.body, message.body.order);
  if (ctx.isStepping) ctx.step(sayStored, { message, own: ctx.params });
}

const sayArrived: StepFormatter<Published> = ({ from, body }, me) => ({
  says: `{${me}} gets an event about ${orderName(body.saga)} from {${from}}, and writes it to its disk.`,
  of: orderName(body.saga),
  isMinor: true,
});

const sayStored: StepFormatter<{ message: Published; own: BrokerContext['params'] }> = (
  { message: { from, body }, own },
  me,
) => ({
  says: `{${me}} has stored the event of {${from}}, and acknowledges it. In turn it ${saySending(own, body, '', body.saga)}.`,
  of: orderName(body.saga),
});

export const kind = defineNode({
  kind: SAGA_BROKER,
  title: 'Saga broker',
  params,
  metrics: {
    stored: counter('events', 'events written to disk'),
    ...outboxMetrics,
    outbox: withHarm(outboxMetrics.outbox, {
      to: 'users',
      one: 'event waits for delivery',
      many: 'events wait for delivery',
      isBacklog: true,
    }),
  },
  traits: [timeout(EVENT, 'eventTimeoutMs')],
  disk: createEventStore,
  state: (_ctx, durable): OutboxState => ({ queues: new Map(), note: '', durable }),
  onStart: sendAll,
  timers: {
    again: (ctx, state, { data }) => {
      sendAgain(ctx, state, Number(data));
    },
  },
  works: {
    logging: (ctx, state, { data }) => {
      store(ctx, state, data as Published);
    },
  },
  expects: { received: { event: 'order' } },
  onMessage: (ctx: BrokerContext, _state, message) => {
    if (message.type === 'event') {
      ctx.step(sayArrived, message);
      ctx.work('logging', ctx.params.logTimeMs * US_PER_MS, message);
    } else if (message.role !== 'note') ctx.reply(message, 'failed');
  },
  onOutcome: onEventEnd,
  actions: { retry: retryParked },
  unaffectedBy: { skew: 'compares no clocks' },
});
