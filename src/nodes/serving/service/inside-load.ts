/** What the load of a service means for its callers and callees, in a few words. */
import { stateOf, type Message } from '../../../kernel/index';
import { clientFields } from '../client-fields';
import type { Seen, Watched } from '../insides/contract';
import type { Wire } from '../insides/instruments';
import { isWell, remark, type Remark } from '../insides/notes';
import type { Seats } from '../insides/seats';
import type { Slot, Slots } from '../insides/slots';
import { SERVICE } from '../kinds';
import { senderOf } from '../senders';
import { awaitedBy, type ServiceState } from './state';
import type { ServiceContext } from './context';

type Service = Seen<ServiceState, ServiceContext['params']>;

/** The name that most of some requests have; empty for none. */
function mostOf(names: readonly string[]): string {
  return names.find((name) => names.filter((one) => one === name).length > names.length / 2) ?? '';
}

function refusedByWall({ named }: Service, { seats, word }: Seats, around: string): Remark {
  const sender = seats.find((seat) => seat?.waitsFor === around && seat.who !== undefined)?.text ?? 'call';
  return named(around).every(isWell) && seats.includes(null)
    ? remark('hurts', `${sender}s are refused, although other ${word}s are free`, `${sender}s are refused`)
    : remark('warns', `the bulkhead refuses further ${sender}s at once`, `more ${sender}s are refused`);
}

function crowded({ count, secondUs }: Service, { seats, queue, word }: Seats): Remark {
  const isRefusing = count('requests.rejected', secondUs) > 0;
  if (queue.limit === 0)
    return isRefusing
      ? remark(
          'hurts',
          `out of ${word}s: new requests are refused`,
          `out of ${word}s: it refuses`,
          'requests are refused',
        )
      : remark('calm');
  const senders = [...seats, ...queue.oldest].flatMap((piece) =>
    piece?.who === undefined ? [] : piece.text,
  );
  const [most, isLong] = [mostOf(senders), queue.length > seats.length];
  const other = senders.find((name) => name !== most);
  if (!isLong || most === '' || other === undefined) return remark('calm');
  return isRefusing && queue.length > 0.8 * (queue.limit ?? Infinity)
    ? remark('hurts', `full of ${most} requests: ${other}s are refused too`, `${other}s are refused too`)
    : remark('hurts', `${other}s are stuck behind ${most}s`, `${other}s are stuck`);
}

export function loadNote(seen: Service, all: Seats): Remark {
  const { params, named, count, secondUs } = seen;
  const { wall, seats } = all;
  if (params.failureRatio === 1 && params.failsFast)
    return remark('hurts', 'fails at once, so it is never busy', 'fails at once');
  if (typeof wall === 'object' && count('refusedByBulkhead', secondUs) > 0)
    return refusedByWall(seen, all, wall.around);
  const callee = mostOf(seats.flatMap((seat) => seat?.waitsFor ?? []));
  if (named(callee).some(({ up }) => !up))
    return params.retry
      ? remark('warns', `tries again until ${callee} is back`, 'tries again')
      : remark('hurts', `each call waits for ${callee}, and fails`, 'calls fail');
  return crowded(seen, all);
}

/** Tells whether a service that calls parts has had nothing to do for some seconds. */
export function isUnused({ params, state, count, secondUs }: Service): boolean {
  return params.calls !== '' && state.station.busy === 0 && count('requests.arrived', 3 * secondUs) === 0;
}

/** How the service is, in one tile. It is shown only on request. */
export function health({ node, params, shows, count, secondUs }: Service): Slots | null {
  if (!shows.includes('health')) return null;
  const calls = count('requests.arrived', secondUs) > 0 ? 'gets calls' : 'gets no calls';
  const tile: Slot = isWell(node)
    ? { id: 'health', title: 'healthy', state: 'held', note: [calls] }
    : {
        id: 'health',
        title: params.hangRatio === 1 ? 'never answers' : 'in trouble',
        state: 'off',
        note: [calls],
      };
  return { is: 'slots', slots: [tile], more: 0 };
}

/** On the way back that requests are refused, and on the way on whose calls wait there. */
export function loadWires({ node, world, named, recent, nowUs, secondUs }: Watched): Wire[] {
  const sent = recent().flatMap(({ kind, subject, atUs }) =>
    kind === 'send' && atUs > nowUs - secondUs && (subject as Message).from === node.id
      ? (subject as Message)
      : [],
  );
  const refused = new Set(
    sent.flatMap(({ role, status, to }) => (role === 'reply' && status === 'rejected' ? to : [])),
  );
  const back = [...refused]
    .slice(0, 1)
    .map((to): Wire => ({ from: node.id, to, pieces: [{ id: 'back', text: 'refused', look: 'wrong' }] }));
  const state = stateOf(node, SERVICE);
  const on = (state?.dependencies ?? []).flatMap((to): Wire[] => {
    const held =
      state?.station.workers.flatMap((job, i) =>
        job && awaitedBy(state, i).includes(to) ? job.message : [],
      ) ?? [];
    const one = held.at(0) ?? sent.find((message) => message.to === to);
    const sender = one && senderOf(clientFields(one), world.nodes);
    const isStuck = held.length > 1 && named(to).some((callee) => callee.up && !isWell(callee));
    const pieces = sender
      ? [{ id: 'on', text: `${sender.name}s`, who: sender.who, look: 'asks' } as const]
      : [];
    return [
      {
        from: node.id,
        to,
        pieces,
        ...(isStuck && { said: { value: held.length, says: 'stuck', stress: 'hurts' } }),
      },
    ];
  });
  return [...back, ...on];
}
