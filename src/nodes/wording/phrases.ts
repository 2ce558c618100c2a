/** Parts of the sentences that node kinds give to the narration. */
import { US_PER_MS, US_PER_S, type SeenNode } from '../../kernel/index';

/** A decision about a request, as `ctx.explain` takes it. */
export type Explanation = readonly [label: string, says: string];

/** `1 order`, `3 orders`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** A whole number with commas: `100,000`. */
export function grouped(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** `a, b and c`. */
export function listed(words: readonly string[]): string {
  return words.join(', ').replace(/, (?=[^,]*$)/, ' and ');
}

/** A list of more names than `most` would fill the narration, so it is cut to the `first` ones. */
const NAMES = { most: 9, first: 3 };

/** Nodes as links: `{c1} and {c3}`, or `{m1}, {m2}, {m3} and 27 others`. */
export function linked(ids: readonly string[]): string {
  const links = ids.map((id) => `{${id}}`);
  if (links.length <= NAMES.most) return listed(links);
  return listed([...links.slice(0, NAMES.first), `${links.length - NAMES.first} others`]);
}

/** `2 of the 3 votes it needs`. */
export function ofNeeded(has: number, needs: number, one: string, many = `${one}s`): string {
  return `${has} of the ${counted(needs, one, many)} it needs`;
}

/** Those of some nodes that are down, as a clause: `{s1} is down`. Empty when all of them run. */
export function downAmong(ids: readonly string[], nodes: readonly SeenNode[]): string {
  const down = ids.filter((id) => nodes.some((node) => node.id === id && !node.up));
  return down.length === 0 ? '' : `${linked(down)} ${down.length === 1 ? 'is' : 'are'} down`;
}

/** A length of time: `200 ms`, `1.8 s`. */
export function lasting(us: number): string {
  if (us < US_PER_S) return `${Math.round(us / US_PER_MS)} ms`;
  return `${Math.round((10 * us) / US_PER_S) / 10} s`;
}

/** A whole amount: `€30`, `−€30`. */
export function euros(cents: number): string {
  return `${cents < 0 ? '−' : ''}€${Math.round(Math.abs(cents) / 100)}`;
}

/**
 * Marks words that the narration has only while the run is paused, such as a number that runs on. While the run plays,
 * `brief` takes their place.
 */
export function abridged(exact: string, brief = ''): string {
  return `{${exact}|${brief}}`;
}

/** A count without its number: `an order`, `orders`. */
export function uncounted(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? `${/^([aeio]|u[^s]|SQL)/.test(one) ? 'an' : 'a'} ${one}` : many;
}

/** A running count for the narration: `3 orders` while the run is paused, and `orders` while it plays. */
export function runningCount(count: number, one: string, many = `${one}s`): string {
  return abridged(`${grouped(count)} ${count === 1 ? one : many}`, uncounted(count, one, many));
}

/** A share from 0 to 1 in whole per cent. Only nothing is 0 %. */
export function percent(share: number): string {
  return share > 0 && share < 0.005 ? '<1 %' : `${Math.round(100 * share)} %`;
}
