/** The inside of a counter store: what each client may still send, as a bucket of tokens. */
import { copyPlain, localTimeUs, US_PER_S } from '../../../kernel/index';
import { admit, type Limiters } from '../../../patterns/rate-limiting/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import { NO_NUMBER, remark, type Remark } from '../../serving/insides/notes';
import type { Vessel } from '../../serving/insides/vessel';
import { counted, listed } from '../../serving/phrases';
import { senderOf } from '../../serving/senders';
import { COUNTER_STORE, GATEWAY } from '../kinds';
import { keyTitle, roomOf } from '../limiting';
import type { StoreContext } from './index';
import type { StoreState } from './state';

type Store = Seen<StoreState, StoreContext['params']>;

/** So many buckets have their full size, and so many more are small. */
const SHOWN = { large: 4, small: 24 };

/** The limiters that were used last, when a gateway counts here. */
function limitersOf({ node, state, world }: Store): Limiters | undefined {
  const isAsked = world.nodes.some(({ kind, params }) => {
    const { limiter, scope, store } = params as Readonly<Record<string, unknown>>;
    return kind === GATEWAY && limiter === true && scope !== 'alone' && store === node.id;
  });
  return isAsked ? state.rules.at(-1) : undefined;
}

/** Of many, those that run low come first, and then the clients that have a name of their own. */
function bucketsOf({ byKey, settings }: Limiters, { node, nowUs, world }: Store): Vessel[] {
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

/** Whose requests are refused. It is a harm when those are ordinary clients. */
function noteOf({ world }: Store, all: readonly Vessel[]): Remark | undefined {
  const empty = all.filter(({ level, limit }) => level < (limit ?? 0) / 5).map(({ name }) => name);
  if (empty.length === 0) return undefined;
  if (empty.every((name) => world.nodes.some(({ id }) => id === name)))
    return remark(
      'warns',
      `the token bucket of ${listed(empty)} is empty: only it is refused`,
      `${listed(empty)} is refused`,
    );
  return remark('hurts', 'clients run out of tokens, and are refused', 'clients are refused');
}

function buckets(seen: Store): Vessel {
  const limiters = limitersOf(seen);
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
    note:
      (seen.rate('denied') > 0 ? noteOf(seen, all) : undefined) ?? remark('calm', 'a bucket for each client'),
    others: { count: all.length - 1, first: all.slice(1, SHOWN.large + SHOWN.small) },
  };
}

function head(seen: Store): Pick<Inside, 'setting' | 'said'> {
  const { refill } = buckets(seen);
  const rule = refill === undefined ? 'a request costs one token' : `${refill}; a request costs one`;
  return { setting: limitersOf(seen) ? rule : 'not in use', said: NO_NUMBER };
}

export const inside = defineInside<StoreState, StoreContext['params']>({
  kind: COUNTER_STORE,
  head,
  parts: { buckets },
  wires: (_, { node, world, count, secondUs }) => {
    const gateway = world.nodes.find(({ params, present }) => present && params.store === node.id);
    const pieces = [{ id: 'no', text: 'no token', look: 'repeat' } as const];
    return gateway && count('denied', secondUs) > 0 ? [{ from: node.id, to: gateway.id, pieces }] : [];
  },
});
