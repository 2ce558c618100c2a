/** What each client may still send, as a bucket of tokens. */
import { copyPlain, localTimeUs, US_PER_S } from '../../kernel/index';
import { admit, type Limiters } from '../../patterns/rate-limiting/index';
import type { Watched } from '../serving/details/contract';
import { remark, type Remark } from '../serving/details/notes';
import type { Vessel } from '../serving/details/vessel';
import { counted, listed } from '../serving/phrases';
import { senderOf } from '../serving/senders';
import { keyTitle, roomOf } from './limiting';

/** So many buckets have their full size, and so many more are small. */
const SHOWN = { large: 4, small: 24 };

/** Of many, those that run low come first, and then the clients that have a name of their own. */
function bucketsOf({ byKey, settings }: Limiters, { node, nowUs, world }: Watched): Vessel[] {
  const limit = roomOf(settings);
  const all = [...byKey].map(([key, limiter]) => {
    const { allowed, remaining } = admit(copyPlain(limiter), settings, localTimeUs(node, nowUs));
    const level = remaining + Number(allowed);
    const isNamed = senderOf({ client: key }, world.nodes)?.isAlone === true;
    return {
      key,
      level,
      rank: level < limit / 2 && byKey.size > SHOWN.large ? level : limit + Number(!isNamed),
    };
  });
  return all
    .sort((a, b) => a.rank - b.rank || a.key - b.key)
    .map(({ key, level }) => ({
      is: 'vessel',
      name: keyTitle(key, world.nodes),
      holds: 'tokens',
      level,
      limit,
    }));
}

/** Whose requests are rejected. It counts as damage when those are ordinary clients. */
function noteOf({ world }: Watched, all: readonly Vessel[]): Remark | undefined {
  const empty = all.filter(({ level, limit }) => level < (limit ?? 0) / 5).map(({ name }) => name);
  if (empty.length === 0) return undefined;
  if (empty.every((name) => world.nodes.some(({ id }) => id === name)))
    return remark(
      'warns',
      `${listed(empty)} runs out of tokens, and only it is rejected`,
      `only ${listed(empty)} runs out of tokens`,
      `${listed(empty)} is rejected`,
    );
  return remark(
    'hurts',
    'clients run out of tokens, and are rejected',
    'clients run out of tokens',
    'clients are rejected',
  );
}

/** @param seen of the node by whose clock the limiters run */
export function bucketsIn(limiters: Limiters | undefined, seen: Watched, isRefusing: boolean): Vessel {
  const all = limiters ? bucketsOf(limiters, seen) : [];
  if (!limiters || all.length === 0)
    return {
      is: 'vessel',
      name: 'token buckets, so no limit',
      holds: 'tokens',
      isOff: true,
      level: 0,
      limit: null,
    };
  const { limit, periodUs, algorithm } = limiters.settings;
  const perSec = Math.round((10 * limit * US_PER_S) / periodUs) / 10;
  return {
    ...all[0],
    ...(algorithm === 'tokenBucket' && { refill: `a bucket gets ${counted(perSec, 'token')} a second` }),
    note: (isRefusing ? noteOf(seen, all) : undefined) ?? remark('calm', 'a bucket for each client'),
    others: { count: all.length - 1, first: all.slice(1, SHOWN.large + SHOWN.small) },
  };
}
