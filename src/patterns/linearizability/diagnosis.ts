import { lineUp, type Lineup } from './lineup';
import type { Model } from './model';
import type { Operation } from './operation';
import { findOrder, type SearchResult } from './search';

/** The point where a history stops being linearizable. Operations are named by their index. */
export type Diagnosis<S> = {
  /** The first operation, by return, that no order can include. */
  readonly misfit: number;
  /** An order of all operations that returned before it, and those with an unknown outcome that took effect in it. */
  readonly order: readonly number[];
  /** Possible states of the object when the misfit returns. */
  readonly endings: readonly S[];
  /** The list contains all possible states; otherwise only the one after `order`. */
  readonly isEveryEnding: boolean;
};

/** Finds the point where a history stops being linearizable. @param found the search that found no order */
export function diagnose<S, C>(
  model: Model<S, C>,
  operations: readonly Operation<C>[],
  lineup: Lineup<S, C>,
  found: SearchResult<S>,
  maxConfigurations: number,
): Diagnosis<S> {
  const { indexes, returnedAt, returnedCount } = lineup;
  // A search that does not use later results has reached the furthest point, and has visited every way to it.
  if (!lineup.foresight) return diagnosisOf(lineup, found, indexes[found.misfit], true);
  const returns = indexes
    .slice(0, returnedCount)
    .map((index, place) => ({ index, at: returnedAt[place] }))
    .sort((a, b) => a.at - b.at);
  const order = returns.map(({ index }) => index);
  const cutAt = (count: number): { lineup: Lineup<S, C>; found: SearchResult<S> } => {
    const cut = cutAfter(operations, indexes, order, count);
    const lined = lineUp(model, cut.operations, cut.indexes);
    return { lineup: lined, found: findOrder(model, lined, maxConfigurations) };
  };
  // Every beginning of a linearizable history is linearizable. So a binary search finds the point.
  let fits = 0;
  let breaks = returnedCount;
  while (breaks - fits > 1) {
    const middle = (fits + breaks) >>> 1;
    if (cutAt(middle).found.verdict === 'none') breaks = middle;
    else fits = middle;
  }
  const before = cutAt(fits);
  return diagnosisOf(before.lineup, before.found, order[fits], false);
}

function diagnosisOf<S, C>(
  lineup: Lineup<S, C>,
  found: SearchResult<S>,
  misfit: number,
  isEveryEnding: boolean,
): Diagnosis<S> {
  const order = found.order.map((place) => lineup.indexes[place]);
  return { misfit, order, endings: found.endings, isEveryEnding };
}

/**
 * The history up to just before return number `count`, from 0. Operations that have not returned by then have no
 * return time, but keep their later result.
 */
function cutAfter<C>(
  operations: readonly Operation<C>[],
  indexes: readonly number[],
  returns: readonly number[],
  count: number,
): { operations: Operation<C>[]; indexes: number[] } {
  const returned = new Set(returns.slice(0, count));
  const nextReturnAt =
    count < returns.length ? (operations[returns[count]].returnedAt ?? Infinity) : Infinity;
  return {
    operations: operations.map((one, index) => (returned.has(index) ? one : { ...one, returnedAt: null })),
    indexes: indexes.filter((index) => operations[index].calledAt <= nextReturnAt),
  };
}
