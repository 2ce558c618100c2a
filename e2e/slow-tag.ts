/** Every spec that imports this file counts as having slow tests. */

/** A ring, cards, rows and a map of keys. */
const FEW = ['raft', 'retries', 'saga', 'sharding'];

/** The mark of a lab's browser test, of which CI takes only a few. */
export function slowTagOf(id: string, inCi: readonly string[] = FEW): string {
  return inCi.includes(id) ? '' : ' @slow';
}
