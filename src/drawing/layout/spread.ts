/** Spaces items along one axis without overlap. */

/**
 * The centres nearest to the preferred ones that keep their order and the minimum distances. Neighbours that would
 * overlap are pooled and moved to their mean (isotonic regression).
 * @param minDistances the minimum distance between the centres of each pair of neighbours
 */
export function spread(
  preferred: readonly number[],
  minDistances: readonly number[],
  low: number,
  high: number,
): number[] {
  const offsets = [0];
  for (const distance of minDistances) offsets.push((offsets.at(-1) ?? 0) + distance);
  const pools: { sum: number; count: number }[] = [];
  for (const [i, centre] of preferred.entries()) {
    let pool = { sum: centre - (offsets[i] ?? 0), count: 1 };
    for (
      let last = pools.at(-1);
      last && last.sum / last.count > pool.sum / pool.count;
      last = pools.at(-1)
    ) {
      pools.pop();
      pool = { sum: pool.sum + last.sum, count: pool.count + last.count };
    }
    pools.push(pool);
  }
  const starts = pools.flatMap(({ sum, count }) => Array<number>(count).fill(sum / count));
  const length = offsets.at(-1) ?? 0;
  return starts.map((start, i) => Math.max(low, Math.min(high - length, start)) + (offsets[i] ?? 0));
}
