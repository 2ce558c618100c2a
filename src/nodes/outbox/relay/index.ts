/**
 * An outbox relay: reads events from an outbox, publishes them to a broker, and marks the acknowledged ones as done. It
 * stores nothing. After a crash it reads all unmarked events again, so some are published twice.
 */
import {
  counter,
  defineNode,
  diskOf,
  gauge,
  histogram,
  ignore,
  isGood,
  US_PER_MS,
} from '../../../kernel/index';
import type { Ended, Timer } from '../../../kernel/index';
import { createReading } from '../../../patterns/outbox/index';
import { timeout } from '../../toolkit/traits/timeout';
import { OUTBOX_DATABASE, RELAY } from '../kinds';
import type { OutboxMessages } from '../messages';
import { confirm, followLog, noteLog } from './log';
import { relayParams } from './params';
import { CALLS, readLater, type CallData, type RelayContext, type RelayState } from './state';
import { endRound, noteTable, noteTicks, readTable } from './table';

/** An operator stops the relay while all services of its database do dual writes, once the outbox is empty. */
function isDeployed({ params, observer }: RelayContext): boolean {
  const services = observer.nodes.filter(
    (node) => node.params.database === params.database && 'events' in node.params,
  );
  if (services.length === 0 || services.some((node) => node.params.events === 'outbox')) return true;
  const database = observer.nodes.find(({ id }) => id === params.database);
  return database !== undefined && (diskOf(database, OUTBOX_DATABASE)?.outbox.size ?? 0) > 0;
}

function read(ctx: RelayContext, state: RelayState): void {
  if (!isDeployed(ctx)) readLater(ctx, state);
  else if (state.follows) followLog(ctx, state);
  else readTable(ctx, state);
}

/** Forgets the events that were read. After a while it reads those again that are not marked as done. */
function beginAnew(ctx: RelayContext, state: RelayState): void {
  state.turn++;
  state.after = 0;
  state.confirming = false;
  state.reading = createReading();
  state.hand.clear();
  readLater(ctx, state);
}

function readAgain(ctx: RelayContext, state: RelayState, { data }: Timer): void {
  if (data === state.turn) read(ctx, state);
}

function onOutcome(ctx: RelayContext, state: RelayState, end: Ended<OutboxMessages>): void {
  const { turn, key } = end.data as CallData;
  if (end.type === 'readTable' || end.type === 'tickOff') ctx.count('queries');
  if (turn !== state.turn) return;
  const isDone = isGood(end.status);
  if (end.type === 'event') noteEvent(ctx, state, key, isDone);
  else if (end.type === 'tickOff') noteTicks(ctx, state, isDone);
  else if (!isDone) beginAnew(ctx, state);
  else if (end.type === 'readTable') noteTable(ctx, state, end.answer ?? []);
  else if (end.type === 'followLog') noteLog(ctx, state, end.answer ?? []);
  else {
    state.confirming = false;
    confirm(ctx, state);
  }
}

/** The broker has acknowledged an event, or has not answered. */
function noteEvent(ctx: RelayContext, state: RelayState, key: number, isPublished: boolean): void {
  const { reading, hand } = state;
  hand.delete(key);
  ctx.gauge('inHand', hand.size);
  if (isPublished) {
    const row = reading.rows.find((one) => one.key === key);
    if (row) ctx.observe('delayMs', (ctx.nowUs - row.committedAtUs) / US_PER_MS);
    reading.published.add(key);
    ctx.count('published');
  } else {
    ctx.count('failures');
    ctx.log(`The broker has not acknowledged the event of request ${key}`, { detail: true });
  }
  if (!state.follows) {
    if (hand.size === 0) endRound(ctx, state);
  } else if (isPublished) confirm(ctx, state);
  else beginAnew(ctx, state);
}

/** Events that were read from the table are useless for following the log, and the reverse. */
function onParams(ctx: RelayContext, state: RelayState): void {
  const follows = ctx.params.reads === 'log';
  if (follows === state.follows) return;
  state.follows = follows;
  beginAnew(ctx, state);
}

export const kind = defineNode({
  kind: RELAY,
  title: 'Relay',
  params: relayParams,
  metrics: {
    published: counter('events', 'events acknowledged by the broker, including duplicate ones'),
    failures: counter('events', 'events that the broker did not acknowledge in time', 'less'),
    queries: counter('queries', 'its queries of the outbox table, including those that failed', 'less'),
    inHand: gauge('events', 'events sent but not acknowledged yet', 'neither', 'memory'),
    delayMs: histogram('ms', 'time from the commit of a change to the acknowledgement of its event', 'less'),
  },
  traits: [timeout(CALLS)],
  state: (ctx: RelayContext): RelayState => ({
    reading: createReading(),
    hand: new Map(),
    follows: ctx.params.reads === 'log',
    turn: 0,
    after: 0,
    confirming: false,
  }),
  onStart: read,
  expects: { answers: { readTable: 'length', followLog: 'length' } },
  onMessage: ignore,
  timers: { read: readAgain },
  onOutcome,
  onParams,
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['read'],
});
