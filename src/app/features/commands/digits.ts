/** Maps the digit keys to nodes. */

/**
 * The node that a digit selects: the one whose name ends in that number, else the nth. Where several names end in it,
 * pressing it again selects the next of them.
 */
export function nodeOfDigit(
  digit: number,
  ids: readonly string[],
  selected: string | null,
): string | undefined {
  const named = ids.filter((id) => Number(/\d+$/.exec(id)?.[0]) === digit);
  if (named.length === 0) return ids[digit - 1];
  return named[(named.findIndex((id) => id === selected) + 1) % named.length];
}
