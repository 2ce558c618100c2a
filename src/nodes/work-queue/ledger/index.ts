/**
 * A ledger: where work takes effect. An entry that may be booked once is kept out when it comes again; any other is
 * booked as often as it comes. What was booked survives a crash, what waits to be booked does not.
 */
import { counter, defineNodeKind } from '../../../kernel/index';
import type { Asked, Context, Face, Plain, Received, Shared, Work } from '../../../kernel/index';
import { markSeen, takeEffect } from '../../../patterns/outbox/index';
import { timeUs } from '../../serving/distribution-params';
import { counted } from '../../serving/phrases';
import {
  admit,
  busyMeter,
  createStation,
  queueSlots,
  release,
  resizeStation,
  stationMetrics,
  takeWaiting,
  waitingCount,
  type Station,
  probeStation,
} from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { LEDGER } from '../kinds';
import type { Entry, QueueMessages } from '../messages';

const ledgerParams = {
  ...stationParams,
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
};

type LedgerContext = Context<typeof ledgerParams, QueueMessages>;

/** The history of an entry. */
export type Booking = Shared & {
  readonly entry: Entry;
  /** The number of times that it has taken effect. */
  readonly times: number;
  readonly repeated: boolean;
};

export type LedgerState = {
  station: Station<Asked<QueueMessages, 'booking' | 'marking'>>;
  /** The last entry that was asked for. */
  latest: Booking | null;
  /** `seen` are keys that were marked before they took effect. */
  durable: { times: Map<string, number>; twice: number; seen: Set<string> };
};

function boot(ctx: LedgerContext): LedgerState {
  return start(ctx, { times: new Map(), twice: 0, seen: new Set() });
}

function start(ctx: LedgerContext, durable: LedgerState['durable']): LedgerState {
  return { station: createStation(ctx.params.workers), latest: null, durable };
}

function restart(ctx: LedgerContext, durable: Plain): LedgerState {
  return start(ctx, durable as LedgerState['durable']);
}

function onMessage(ctx: LedgerContext, state: LedgerState, message: Received<QueueMessages>): void {
  if (message.type !== 'booking' && message.type !== 'marking') {
    ctx.reply(message, 'failed');
    return;
  }
  const { station } = state;
  const fits = admit(ctx, station, message, ctx.params.queueCapacity, (_, worker) => {
    serve(ctx, worker);
  });
  if (!fits) ctx.reply(message, 'rejected');
}

function serve(ctx: LedgerContext, worker: number): void {
  const { serviceTimeMs, serviceShape, serviceCv } = ctx.params;
  ctx.work('booking', ctx.sample('service', timeUs(serviceTimeMs, serviceShape, serviceCv)), worker);
}

/** An entry takes effect at one instant, the end of the work: looking it up and booking it are one step. */
function onWork(ctx: LedgerContext, state: LedgerState, work: Work): void {
  const job = release(state.station, Number(work.data), ctx.params.workers);
  if (job === null) return;
  ctx.span('booking', job.startedAtUs, job.message);
  const entry = job.message.body;
  if (job.message.type === 'marking') {
    ctx.reply(job.message, 'completed', { repeated: markSeen(state.durable.seen, entry.key) });
  } else {
    const { repeated, times } = book(ctx, state, entry);
    ctx.reply(job.message, 'completed', { repeated, times });
  }
  goOn(ctx, state);
}

function book(ctx: LedgerContext, state: LedgerState, entry: Entry): Booking {
  const { durable } = state;
  const { before, tookEffect: booked } = takeEffect(durable.times, entry.key, entry.once);
  if (booked) {
    ctx.count('effects');
    if (before > 0) {
      durable.twice++;
      ctx.count('duplicateEffects');
      ctx.log(`${entry.key} has taken effect ${counted(before + 1, 'time')}`, { detail: true });
    }
  } else ctx.count('repeatsKeptOut');
  const times = booked ? before + 1 : before;
  state.latest = { $shared: true, entry, times, repeated: before > 0 };
  return state.latest;
}

/** Idle workers take what waits. */
function goOn(ctx: LedgerContext, state: LedgerState): void {
  takeWaiting(ctx, state.station, (_, worker) => {
    serve(ctx, worker);
  });
}

function onParams(ctx: LedgerContext, state: LedgerState): void {
  resizeStation(state.station, ctx.params.workers);
  goOn(ctx, state);
}

function face({ station, durable }: LedgerState, params: LedgerContext['params']): Face {
  const { times, twice } = durable;
  return {
    headline: { value: times.size + twice, unit: 'booked', help: 'bookings, repeated ones too' },
    chip: twice > 0 ? { text: `${twice} too many`, tone: 'bad' } : { text: 'none twice', tone: 'muted' },
    meters: [
      busyMeter(station, params.workers),
      { label: 'effects', text: { metric: 'effects', stat: 'rate' }, unit: '/s' },
      { label: 'repeats ignored', text: { metric: 'repeatsKeptOut', stat: 'rate' }, unit: '/s' },
    ],
    slots: queueSlots(station, params.queueCapacity),
  };
}

export const kind = defineNodeKind({
  kind: LEDGER,
  title: 'Ledger',
  glyph: 'database',
  params: ledgerParams,
  metrics: {
    ...stationMetrics,
    effects: counter('effects', 'entries received, including repeated ones'),
    duplicateEffects: counter('effects', 'entries that took effect again', 'less'),
    repeatsKeptOut: counter('entries', 'repeated entries that had no second effect'),
  },
  boot,
  restart,
  onMessage,
  onProbe: probeStation,
  onWork,
  onParams,
  face,
  inspect: ({ station, latest, durable }: LedgerState) => ({
    booked: durable.times.size,
    bookedTwice: durable.twice,
    waiting: waitingCount(station),
    latest: latest === null ? null : { ...latest.entry, times: latest.times },
  }),
  tells: {
    explains: ({ me, it, isGone }) =>
      isGone && it === me
        ? 'without {it} every try fails; after its last try a message is set aside as dead'
        : null,
  },
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
  steps: { events: { booking: '{me} finishes a booking' } },
});
