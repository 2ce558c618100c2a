import { diagnose } from './diagnosis';
import { describeGivingUp, describeMisfit } from './explain';
import { lineUp, type Lineup } from './lineup';
import type { Model } from './model';
import type { Operation, Value } from './operation';
import { findOrder, type SearchResult } from './search';

/** The result of checking a history. Operations are named by their index in the given list. */
export type LinearizabilityVerdict =
  | {
      readonly verdict: 'linearizable';
      /**
       * One linearization. It contains all operations that returned, and those with an unknown outcome that took
       * effect in it.
       */
      readonly order: readonly number[];
      /** Number of configurations that the search visited. */
      readonly configurations: number;
    }
  | {
      readonly verdict: 'notLinearizable';
      /**
       * The operation that does not fit. The history before its return is linearizable, and with its return it is
       * not.
       */
      readonly misfit: number;
      /** An order that explains the longest possible beginning of the history (SPEC: [LIN7]). */
      readonly order: readonly number[];
      /** The misfit's key or value, if each part of the object was checked separately; otherwise null. */
      readonly shard: Value;
      /** The explanation in one or two sentences. */
      readonly sentence: string;
      readonly configurations: number;
    }
  | { readonly verdict: 'unknown'; readonly sentence: string; readonly configurations: number };

/** The default limit of configurations, which takes about a second. */
const MAX_CONFIGURATIONS = 200_000;

/** The search for one part of the object. */
type Part<S, C> = {
  readonly shard: Value;
  readonly lineup: Lineup<S, C>;
  readonly found: SearchResult<S>;
};

/**
 * Checks whether a history is linearizable: each operation could have taken effect at one instant between its call
 * and its return (Herlihy and Wing, *Linearizability: a correctness condition for concurrent objects*, 1990). The
 * order of two operations is fixed only when one returned strictly before the other was called.
 *
 * The time can be exponential in the number of overlapping operations. When the search for one part of the object
 * visits more than `maxConfigurations`, it stops, and the verdict may be `unknown`. @throws Error when an operation
 * returned before it was called
 */
export function checkHistory<S, C>(
  model: Model<S, C>,
  operations: readonly Operation<C>[],
  maxConfigurations = MAX_CONFIGURATIONS,
): LinearizabilityVerdict {
  checkInstants(operations);
  const parts = Array.from(shards(model, operations), ([shard, indexes]): Part<S, C> => {
    const lineup = lineUp(model, operations, indexes);
    return { shard, lineup, found: findOrder(model, lineup, maxConfigurations) };
  });
  const configurations = parts.reduce((sum, { found }) => sum + found.configurations, 0);
  const broken = parts
    .filter(({ found }) => found.verdict === 'none')
    .map(({ shard, lineup, found }) => ({
      shard,
      ...diagnose(model, operations, lineup, found, maxConfigurations),
    }));
  if (broken.length > 0) {
    const returnOf = ({ misfit }: { misfit: number }): number => operations[misfit].returnedAt ?? Infinity;
    const first = broken.reduce((a, b) => (returnOf(b) < returnOf(a) ? b : a));
    const { shard, misfit, order } = first;
    const sentence = describeMisfit(model, operations, first);
    return { verdict: 'notLinearizable', misfit, order, shard, sentence, configurations };
  }
  if (parts.some(({ found }) => found.verdict === 'gaveUp')) {
    return { verdict: 'unknown', sentence: describeGivingUp(configurations), configurations };
  }
  return { verdict: 'linearizable', order: merge(parts), configurations };
}

function checkInstants(operations: readonly Operation<unknown>[]): void {
  for (const [index, { calledAt, returnedAt }] of operations.entries()) {
    if (
      Number.isFinite(calledAt) &&
      (returnedAt === null || (returnedAt >= calledAt && returnedAt < Infinity))
    )
      continue;
    throw new Error(
      `Operation ${index} must be called at a number and return at or after it, or null: ` +
        `called at ${calledAt}, returned at ${String(returnedAt)}.`,
    );
  }
}

/**
 * The indexes of the operations on each part of the object. A history is linearizable exactly when the history of
 * each part is (Herlihy and Wing: linearizability is local).
 */
function shards<S, C>(model: Model<S, C>, operations: readonly Operation<C>[]): Map<Value, number[]> {
  const byShard = new Map<Value, number[]>();
  for (const [index, { command }] of operations.entries()) {
    const shard = model.shardOf?.(command);
    if (shard === undefined) return new Map([[null, [...operations.keys()]]]);
    const indexes = byShard.get(shard);
    if (indexes) indexes.push(index);
    else byShard.set(shard, [index]);
  }
  return byShard;
}

/**
 * Combines the orders of all parts. Each operation takes effect as early as its own call and the operations before it
 * in its part allow. This is no later than its return. So an operation that returned before a call also takes effect
 * before that call.
 */
function merge<S, C>(parts: readonly Part<S, C>[]): number[] {
  const effects = parts.flatMap(({ lineup, found }) => {
    let atLeast = -Infinity;
    return found.order.map((place) => {
      atLeast = Math.max(atLeast, lineup.calledAt[place]);
      return { index: lineup.indexes[place], at: atLeast };
    });
  });
  return effects.sort((a, b) => a.at - b.at).map(({ index }) => index);
}
