/** Parts of the sentences that node kinds give to the line under the picture. */

/** `1 order`, `3 orders`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${String(count)} ${count === 1 ? one : many}`;
}

/** A whole number with commas: `100,000`. */
export function grouped(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** `a, b and c`. */
export function listed(words: readonly string[]): string {
  return words.join(', ').replace(/, (?=[^,]*$)/, ' and ');
}

/** Nodes as links: `{c1} and {c3}`. */
export function linked(ids: readonly string[]): string {
  return listed(ids.map((id) => `{${id}}`));
}

/** `2 of the 3 votes it needs`. */
export function ofNeeded(has: number, needs: number, one: string, many = `${one}s`): string {
  return `${String(has)} of the ${counted(needs, one, many)} it needs`;
}
