/** The detail view of a counter store: the buckets that gateways keep in it. */
import type { Limiters } from '../../../patterns/rate-limiting/index';
import { defineDetail, type Seen } from '../../serving/details/contract';
import type { CardDetail } from '../../serving/details/widgets';
import { NO_NUMBER } from '../../serving/details/notes';
import type { Vessel } from '../../serving/details/vessel';
import { bucketsIn } from '../buckets';
import { COUNTER_STORE, GATEWAY } from '../kinds';
import type { StoreContext } from './index';
import type { StoreState } from './state';

type Store = Seen<StoreState, StoreContext['params']>;

/** The limiters that were used last, when a gateway counts here. */
function limitersOf({ node, state, world }: Store): Limiters | undefined {
  const isAsked = world.nodes.some(({ kind, params }) => {
    const { limiter, scope, store } = params as Readonly<Record<string, unknown>>;
    return kind === GATEWAY && limiter === true && scope !== 'alone' && store === node.id;
  });
  return isAsked ? state.rules.at(-1) : undefined;
}

function buckets(seen: Store): Vessel {
  return bucketsIn(limitersOf(seen), seen, seen.rate('denied') > 0);
}

function head(seen: Store): Pick<CardDetail, 'setting' | 'said'> {
  const { refill } = buckets(seen);
  const rule = refill === undefined ? 'a request costs one token' : `${refill}; a request costs one`;
  return { setting: limitersOf(seen) ? rule : 'not in use', said: NO_NUMBER };
}

export const detail = defineDetail<StoreState, StoreContext['params']>({
  kind: COUNTER_STORE,
  head,
  parts: { buckets },
  wires: (_, { node, world, count, secondUs }) => {
    const gateway = world.nodes.find(({ params, present }) => present && params.store === node.id);
    const items = [{ id: 'no', text: 'no token', look: 'repeat' } as const];
    return gateway && count('denied', secondUs) > 0 ? [{ from: node.id, to: gateway.id, items }] : [];
  },
});
