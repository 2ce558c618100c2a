/** A short notation for histories, and simple reference checkers that try every possibility. */
import { createLasts, linksFor, type Entry, type Guarantee, type Operation } from '..';

/** `['a', 'w', 'x', 1]`: session, write or read, key, value; then the writes that the replica had at that time. */
export type HistoryStep = readonly [
  session: string,
  does: 'w' | 'r',
  key: string,
  value: number | null,
  had?: readonly number[],
];

/**
 * The place of a write, with its value as stamp. Each write has its own site, so that replicas may have any selection
 * of writes.
 */
function placeOf(value: number): { stamp: number; site: string } {
  return { stamp: value, site: `w${value}` };
}

export function operationOf(
  [session, does, key, value, had = []]: HistoryStep,
  askedUs: number,
  toldUs: number,
): Operation {
  return {
    session,
    kind: does === 'w' ? 'write' : 'read',
    key: key.charCodeAt(0),
    value,
    place: value === null ? null : placeOf(value),
    askedUs,
    toldUs,
    had: Object.fromEntries([...had, ...(value === null ? [] : [value])].map((one) => [`w${one}`, one])),
  };
}

/** Operations with their links, in the order of their answers. */
export function entriesOf(operations: readonly Operation[]): Entry[] {
  const lasts = createLasts();
  const entries: Entry[] = [];
  for (const one of operations) entries.push({ ...one, ...linksFor(entries, entries.length, lasts, one) });
  return entries;
}

/** Operations one after the other, without overlap. */
export function inTurn(...steps: readonly HistoryStep[]): Entry[] {
  return entriesOf(steps.map((step, index) => operationOf(step, index * 10, index * 10 + 5)));
}

/**
 * Tells whether an order of all operations exists that respects `isBefore`, keeps the writes of each key in the order
 * of their places, and explains every read. The function tries all orders.
 */
export function hasOrder(
  history: readonly Operation[],
  isBefore: (a: number, b: number) => boolean,
  order: readonly number[] = [],
): boolean {
  if (order.length === history.length) return true;
  return history.some((next, index) => {
    if (order.includes(index)) return false;
    if (history.some((_, other) => !order.includes(other) && other !== index && isBefore(other, index)))
      return false;
    const last = order.findLast((at) => history[at].kind === 'write' && history[at].key === next.key);
    const stored = last === undefined ? null : history[last];
    const fits =
      next.kind === 'read'
        ? next.value === (stored?.value ?? null)
        : (next.place?.stamp ?? 0) > (stored?.place?.stamp ?? 0);
    return fits && hasOrder(history, isBefore, [...order, index]);
  });
}

/**
 * A write that was known before another one, or before the checked operation. `own`: the session knew it by its own
 * write, not by a read.
 */
type Hop = {
  value: number;
  own: boolean;
};

/**
 * The session guarantees that an operation shows to be broken. The function follows all chains of cause and effect.
 */
export function brokenBy(history: readonly Operation[], index: number): Set<Guarantee> {
  const judged = history[index];
  const broken = new Set<Guarantee>();
  const isThere = (value: number): boolean => {
    const place = placeOf(value);
    const isMissed = history.some(
      (one) => one.value === value && one.key === judged.key && value > (judged.value ?? 0),
    );
    return !isMissed && judged.had[place.site] === place.stamp;
  };
  const walk = (at: number, hops: readonly Hop[]): void => {
    for (let i = 0; i < at; i++) {
      const { session, value, kind, key } = history[i];
      if (session !== history[at].session || value === null || hops.some((hop) => hop.value === value))
        continue;
      const chain = [...hops, { value, own: kind === 'write' }];
      if (key === judged.key && value > (judged.value ?? 0)) note(chain);
      const write = history.findIndex((one) => one.kind === 'write' && one.value === value);
      if (write >= 0) walk(write, chain);
    }
  };
  /**
   * Checks a chain from the operation back to a write that it missed. A link is broken when its later write is
   * present and the earlier one is missing.
   */
  const note = (chain: readonly Hop[]): void => {
    for (const [step, { value, own }] of chain.entries()) {
      const isLast = step === 0;
      if (isThere(value) || !(isLast || isThere(chain[step - 1].value))) continue;
      if (isLast && judged.kind === 'read') broken.add(own ? 'readYourWrites' : 'monotonicReads');
      else broken.add(own ? 'monotonicWrites' : 'writesFollowReads');
    }
  };
  walk(index, []);
  return broken;
}
