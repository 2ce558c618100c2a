/** Linearizability of a register in which no value is written twice. It needs no search, however much overlaps. */

/** A read finds a value, a write stores one, and a `cas` does both. The other is empty. */
export type Access = { found: string; stored: string; fromUs: number; untilUs: number };

/**
 * A write, the reads of its value, the `cas` that replaces it, the reads of that, and so on, form a chain that nothing
 * can interrupt. An order exists unless a chain goes back in time, or two chains must each begin before the other ends.
 */
export function hasOrder(accesses: readonly Access[], initial: string): boolean {
  const start: Access = { found: '', stored: initial, fromUs: -1, untilUs: -1 };
  const chains: { firstEndUs: number; lastBeginUs: number }[] = [];
  let placed = 0;
  for (const write of [start, ...accesses.filter(({ found }) => found === '')]) {
    let [firstEndUs, lastBeginUs] = [Infinity, -1];
    for (const step of chainOf(write, accesses)) {
      if (step.some(({ untilUs }) => untilUs < lastBeginUs)) return false;
      for (const { fromUs, untilUs } of step) {
        firstEndUs = Math.min(firstEndUs, untilUs);
        lastBeginUs = Math.max(lastBeginUs, fromUs);
      }
      placed += step.length;
    }
    if (chains.some((other) => other.firstEndUs < lastBeginUs && firstEndUs < other.lastBeginUs))
      return false;
    chains.push({ firstEndUs, lastBeginUs });
  }
  return placed === accesses.length + 1;
}

/** The accesses of one step may come in any order. */
function chainOf(writer: Access, accesses: readonly Access[]): Access[][] {
  const finders = accesses.filter(({ found }) => found === writer.stored);
  const next = finders.find(({ stored }) => stored !== '');
  return [[writer], finders.filter(({ stored }) => stored === ''), ...(next ? chainOf(next, accesses) : [])];
}
