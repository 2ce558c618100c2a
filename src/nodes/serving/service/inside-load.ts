/** What the load of a service means for its callers, in a few words. */
import type { Seen } from '../insides/contract';
import { isWell, remark, type Remark } from '../insides/notes';
import type { Seats } from '../insides/seats';
import type { ServiceContext, ServiceState } from './state';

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
      ? remark('hurts', `out of ${word}s: new requests are refused`, 'requests are refused')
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
