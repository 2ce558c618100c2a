/** The calls that a read and a write need, in their order. They follow from the references of a service. */
import { namesIn, type DataWay, type Shared } from '../../../kernel/index';
import type { ServiceContext } from './state';

/**
 * - `downstream`, `call`: passes the request on;
 * - `look`, `fill`, `forget`: uses the cache beside the stores;
 * - `store`: reads or writes the key;
 * - `tell`: sends an event;
 * - `report`: tells how an order has ended.
 */
export type Step = {
  readonly does: 'downstream' | 'call' | 'look' | 'store' | 'fill' | 'forget' | 'tell' | 'report';
  readonly to: string;
};

export type Plan = Shared & { readonly steps: readonly Step[] };

/** The kind that can stand beside stores. */
const CACHE = 'cache';

const listed = (names: string): string[] => namesIn({ many: true }, names);
const each = (does: Step['does'], names: readonly string[]): Step[] => names.map((to) => ({ does, to }));

export function plansOf(ctx: ServiceContext): { read: Plan; write: Plan } {
  const { downstream, calls, callsOnRead, callsOnWrite, data, events } = ctx.params;
  const first = [
    ...each('downstream', downstream === '' ? [] : [downstream]),
    ...each('call', listed(calls)),
  ];
  const { caches, stores } = dataOf((name) => ctx.kindOf(name), listed(data));
  // Of several caches, only the first is filled. All are told of writes.
  const beside = caches.slice(0, 1);
  const read = [
    ...each('call', listed(callsOnRead)),
    ...each('look', beside),
    ...each('store', stores),
    ...each('fill', beside),
  ];
  const write = [
    ...each('call', listed(callsOnWrite)),
    ...each('store', stores),
    ...each('forget', caches),
    ...each('tell', listed(events)),
    ...each('report', listed(ctx.params.reportsTo)),
  ];
  return {
    read: { $shared: true, steps: [...first, ...read] },
    write: { $shared: true, steps: [...first, ...write] },
  };
}

/** A service answers with the row of its first store, and without one with the answer to its last call. */
export const dataWay: DataWay<ServiceContext['params']> = {
  answersFrom: ({ downstream, calls, callsOnRead, callsOnWrite, data }, op, kindOf) => {
    const { stores } = dataOf(kindOf, listed(data));
    if (stores.length > 0) return stores.slice(0, 1);
    return listed(`${downstream} ${calls} ${op === 'read' ? callsOnRead : callsOnWrite}`).reverse();
  },
};

/** A cache without a store beside it is the store. */
function dataOf(kindOf: (name: string) => string, names: string[]): { caches: string[]; stores: string[] } {
  const stores = names.filter((name) => kindOf(name) !== CACHE);
  if (stores.length === 0) return { caches: [], stores: names };
  return { caches: names.filter((name) => !stores.includes(name)), stores };
}
