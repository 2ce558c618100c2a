/**
 * A ledger: records the side effects of jobs. An entry marked `once` is deduplicated; any other is recorded each time
 * it arrives. Recorded entries survive a crash, queued ones do not.
 */
import { counter, defineNode, withHarm } from '../../../kernel/index';
import type { Asked, Context } from '../../../kernel/index';
import { markSeen, takeEffect } from '../../../patterns/outbox/index';
import { counted } from '../../wording/phrases';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { spanCalled, workerPool } from '../../toolkit/traits/worker-pool';
import { noteJobDone } from '../jobs';
import { LEDGER } from '../kinds';
import type { Entry, QueueMessages } from '../messages';
import type { LedgerState, Booking } from './state';

const ledgerParams = {
  ...stationParams,
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
};

export type LedgerContext = Context<typeof ledgerParams, QueueMessages>;

/** An entry takes effect at one instant, the end of the work: looking it up and booking it are one step. */
function answer(
  ctx: LedgerContext,
  state: LedgerState,
  message: Asked<QueueMessages, 'booking' | 'marking'>,
): void {
  const entry = message.body;
  if (message.type === 'marking') {
    ctx.reply(message, 'completed', { repeated: markSeen(state.durable.seen, entry.key) });
  } else {
    const { repeated, times } = book(ctx, state, entry);
    if (repeated)
      ctx.explain?.(
        message.request,
        'duplicate',
        `{${ctx.id}} has seen this message before, and ${entry.once ? 'ignores it' : 'applies it again'}.`,
      );
    ctx.reply(message, 'completed', { repeated, times });
  }
}

function book(ctx: LedgerContext, state: LedgerState, entry: Entry): Booking {
  const { durable } = state;
  const { before, tookEffect: booked } = takeEffect(durable.times, entry.key, entry.once);
  if (booked) {
    ctx.count('effects');
    if (before > 0) {
      durable.twice++;
      ctx.count('duplicateEffects');
      ctx.log(`${entry.key} was applied ${counted(before + 1, 'time')}`, { detail: true });
    } else checkOrder(ctx, state, entry);
  } else ctx.count('repeatsKeptOut');
  noteJobDone(ctx, entry.queue, entry.position);
  const times = booked ? before + 1 : before;
  state.latest = { $shared: true, entry, times, repeated: before > 0 };
  return state.latest;
}

/** An entry is out of order when a later one of its message group has taken effect before it. */
function checkOrder(ctx: LedgerContext, { durable }: LedgerState, { queue, group, position }: Entry): void {
  const name = `${queue} ${group}`;
  if (position < (durable.positions.get(name) ?? 0)) ctx.count('outOfOrder');
  else durable.positions.set(name, position);
}

export const kind = defineNode<typeof ledgerParams, LedgerState, QueueMessages>({
  kind: LEDGER,
  title: 'Ledger',
  params: ledgerParams,
  metrics: {
    effects: counter('effects', 'entries received, including duplicate ones'),
    duplicateEffects: withHarm(counter('effects', 'entries that were applied again', 'less'), {
      to: 'data',
      one: 'job was applied twice',
      many: 'jobs were applied twice',
      stays: true,
    }),
    repeatsKeptOut: counter('entries', 'duplicate entries that were ignored'),
    outOfOrder: withHarm(
      counter('effects', 'entries first applied after a later one of their message group', 'less'),
      { to: 'data', one: 'job was applied out of order', many: 'jobs were applied out of order' },
    ),
  },
  traits: [workerPool(['booking', 'marking'], answer, { work: 'booking', spans: spanCalled('booking') })],
  disk: () => ({ times: new Map(), twice: 0, seen: new Set(), positions: new Map() }),
  state: (_ctx, durable) => ({ station: createStation(), latest: null, durable }),
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
});
