/** The ways through a service. Those of reads and writes follow from its references, unless it has operations for them. */
import { namesIn, type DataFlow, type Shared } from '../../../kernel/index';
import { calleesOf, entryOf } from '../../toolkit/shared/operations';
import type { LinkSettings, OperationCall, ServiceTables, Time, Way } from '../../toolkit/shared/operations';
import type { ServiceContext } from './context';

/**
 * - `downstream`, `call`: passes the request on;
 * - `look`, `fill`, `forget`: uses the cache beside the stores;
 * - `store`: reads or writes the key;
 * - `tell`: sends an event;
 * - `report`: tells how an order has ended.
 */
type Does = 'downstream' | 'call' | 'look' | 'store' | 'fill' | 'forget' | 'tell' | 'report';

export type PlannedCall = Shared &
  OperationCall &
  LinkSettings & {
    readonly does: Does;
    /** Its place among all calls of its plan. */
    readonly number: number;
    /** The key of its policies, when they differ from those of other calls to the same node. */
    readonly key?: string;
  };

/** Own work, and then calls, `atOnce` at a time. The work of the first step is the service time when it is left out. */
type Step = { readonly workMs?: Time; readonly calls: readonly PlannedCall[]; readonly atOnce: number };

export type Plan = Shared & {
  readonly share: number;
  readonly fails: boolean;
  readonly steps: readonly Step[];
};

export type Plans = Shared & {
  readonly read: Plan;
  readonly write: Plan;
  readonly operations: ReadonlyMap<string, readonly Plan[]>;
};

/** The kind that can stand beside stores. */
const CACHE = 'cache';

const listed = (names: string): string[] => namesIn({ many: true }, names);

export function settingsFor(ctx: ServiceContext, to: string): LinkSettings | undefined {
  const { data, cacheTimeoutMs } = ctx.params;
  const settings = entryOf((ctx.tables as ServiceTables).callSettings, to);
  const isCache = dataOf((name) => ctx.kindOf(name), listed(data)).caches.includes(to);
  return isCache && cacheTimeoutMs > 0 ? { timeoutMs: cacheTimeoutMs, ...settings } : settings;
}

export function plansOf(ctx: ServiceContext): Plans {
  const { downstream, calls, callsOnRead, callsOnWrite, data, events, reportsTo } = ctx.params;
  const { caches, stores } = dataOf((name) => ctx.kindOf(name), listed(data));
  // Of several caches, only the first is filled. All are told of writes.
  const beside = caches.slice(0, 1);
  const each = (does: Does, names: readonly string[], always?: LinkSettings) =>
    names.map((to) => ({ does, to, ...settingsFor(ctx, to), ...always }));
  const first = [...each('downstream', listed(downstream)), ...each('call', listed(calls))];
  const afterwards = { share: 1, sideBySide: false };
  const read = [
    ...each('call', listed(callsOnRead)),
    ...each('look', beside),
    ...each('store', stores, beside.length > 0 ? { sideBySide: false } : {}),
    ...each('fill', beside, afterwards),
  ];
  const write = [
    ...each('call', listed(callsOnWrite)),
    // A write that is acknowledged has been stored.
    ...each('store', stores).map((call) => (call.optional ? { ...call, optional: false } : call)),
    ...each('forget', caches, afterwards),
    ...each('tell', listed(events)),
    ...each('report', listed(reportsTo), afterwards),
  ];
  const operations = Object.entries((ctx.tables as ServiceTables).operations ?? {});
  return {
    $shared: true,
    read: inOrder([...first, ...read]),
    write: inOrder([...first, ...write]),
    operations: new Map(operations.map(([name, ways]) => [name, ways.map((way) => planOf(ctx, way))])),
  };
}

/** One call after the other. Those that go side by side begin where the first of them would. */
function inOrder(calls: readonly Omit<PlannedCall, 'number' | '$shared'>[]): Plan {
  const planned = calls.map((call, number): PlannedCall => ({ $shared: true, ...call, number }));
  const together = planned.filter(({ sideBySide }) => sideBySide);
  const steps = planned
    .filter((call) => together.indexOf(call) < 1)
    .map((call) => ({ calls: call.sideBySide ? together : [call], atOnce: Infinity }));
  return { $shared: true, share: 1, fails: false, steps };
}

function planOf(ctx: ServiceContext, { share = 1, fails = false, steps }: Way): Plan {
  let count = 0;
  const planned = (call: OperationCall): PlannedCall => {
    const own = [call.timeoutMs, call.attempts, call.connections];
    const key = own.some((one) => one !== undefined) ? `${call.to} ${own.join('/')}` : undefined;
    return { $shared: true, does: 'call', ...settingsFor(ctx, call.to), ...call, key, number: count++ };
  };
  return {
    $shared: true,
    share,
    fails,
    steps: steps.map(({ workMs = 0, calls = [], atOnce = Infinity }) => ({
      workMs,
      calls: calls.map(planned),
      atOnce,
    })),
  };
}

export function allCalls({ read, write, operations }: Plans): PlannedCall[] {
  return [read, write, ...operations.values()]
    .flat()
    .flatMap(({ steps }) => steps.flatMap(({ calls }) => calls));
}

/** A service answers with the row of its first store, and without one with the answer to its last call. */
export const dataWay: DataFlow<ServiceContext['params']> = {
  answersFrom: (
    { downstream, calls, callsOnRead, callsOnWrite, data },
    op,
    kindOf,
    tables?: ServiceTables,
  ) => {
    const ways = entryOf(tables?.operations, op);
    if (ways) return calleesOf({ operations: { ways } }).reverse();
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
