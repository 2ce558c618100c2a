/** Boxes that are members of one part: a store and its replicas, or numbered servers behind one balancer. */
import type { Choices } from './choices';
import type { Arrow } from './flowchart';
import { doubt, isAmong, isDrawn, neighboursIn, type Guess } from './parts';
import { COPY, ORIGINAL, plainWords, STORES } from './words';

/** What tells equal boxes apart: a number, a letter or a place. */
const MARK =
  /[\s#(_-]{0,3}(?:\d{1,3}[a-z]?|(?<=[\s(_-])(?:[a-z]|east|west|north|south|eu|us|asia|az|zone|region|blue|green|active|primary|standby|replica))\)?$/i;
const REPLICATES = /replica|stand-?by/i;

function stemOf({ label }: Guess): string {
  let stem = label.slice(0, 80);
  while (MARK.test(stem)) stem = stem.replace(MARK, '');
  return stem || label;
}

const wordsOf = ({ box }: Guess): string => plainWords(box?.lines.join(' ') ?? '');
const byKey = (a: Guess, b: Guess): number => (a.key < b.key ? -1 : 1);

export function merge(guesses: readonly Guess[], arrows: readonly Arrow[], counted: Choices): void {
  const join = (host: Guess, guest: Guess, because: string, adds = true): void => {
    Object.assign(guest, { host, because: [because] });
    if (adds && counted.get(host.key)?.count === undefined)
      host.count = (host.count ?? 1) + (guest.count ?? 1);
  };
  const stores = guesses.filter((one) => isAmong(STORES, one)).sort(byKey);
  const isReplicated = (from: Guess, to: Guess): boolean =>
    arrows.some((one) => one.from === from.key && one.to === to.key && REPLICATES.test(one.text));
  const isSameSort = (a: Guess, b: Guess): boolean =>
    a !== b && (a.part === b.part || (a.part === 'replica' && b.part === 'database'));
  const copies = stores.filter(
    (one) =>
      !one.isChosen &&
      !ORIGINAL.test(wordsOf(one)) &&
      (COPY.test(wordsOf(one)) ||
        stores.some(
          (from) =>
            isSameSort(from, one) &&
            isReplicated(from, one) &&
            !(isReplicated(one, from) && one.key < from.key),
        )),
  );
  for (const copy of copies) {
    const originals = stores.filter((one) => !copies.includes(one) && isSameSort(one, copy));
    const host = originalOf(
      copy,
      originals.filter((one) => !one.isChosen || one.part !== 'database'),
      guesses,
      arrows,
    );
    if (!host) continue;
    if (host.part === 'database') {
      host.part = 'replica';
      host.because.push('Another box is its replica.');
    }
    const hasCopies = isAmong(['replica', 'key-value'], host);
    join(host, copy, `A word says that it is a replica of “${host.label}”.`, hasCopies);
    if (!hasCopies) doubt(copy, 'That component is drawn without replicas.');
  }
  for (const one of stores)
    if (isDrawn(one) && !one.isChosen && one.part === 'database' && COPY.test(wordsOf(one))) {
      one.part = 'replica';
      doubt(one, 'A word says that it has replicas.');
    }
  for (const [host, ...guests] of twinsIn(guesses, arrows)) {
    for (const guest of guests)
      join(host, guest, `It is named like “${host.label}”, and has the same caller.`);
    if (guests.length > 0) host.label = stemOf(host);
  }
}

/** The store that an arrow, its callers or its words tie most closely to a copy. None when two are as close. */
function originalOf(
  copy: Guess,
  originals: readonly Guess[],
  guesses: readonly Guess[],
  arrows: readonly Arrow[],
): Guess | undefined {
  const around = neighboursIn(guesses, arrows);
  const { callers, callees } = around(copy);
  const words = wordsOf(copy).split(' ');
  const closeness = (one: Guess): number =>
    ([...callers, ...callees].includes(one) ? 100 : 0) +
    4 *
      wordsOf(one)
        .split(' ')
        .filter((word) => words.includes(word)).length +
    (ORIGINAL.test(wordsOf(one)) ? 2 : 0) +
    (around(one).callers.some((caller) => callers.includes(caller)) ? 1 : 0);
  const [best, next] = originals
    .map((one) => ({ one, near: closeness(one) }))
    .sort((a, b) => b.near - a.near);
  return originals.length === 1 || (originals.length > 1 && best.near > next.near) ? best.one : undefined;
}

function twinsIn(guesses: readonly Guess[], arrows: readonly Arrow[]): Guess[][] {
  const around = neighboursIn(guesses, arrows);
  const groups = new Map<string, Guess[]>();
  for (const guess of guesses.filter(isDrawn).sort(byKey)) {
    const { callers } = around(guess);
    // An arrow with a share or a path tells its box from the others.
    const isRouted = arrows.some(({ to, text }) => to === guess.key && /%|(?:^|\s)\/\w/.test(text));
    const balancers = isAmong(STORES, guess) ? [] : callers.filter(({ part }) => part === 'balancer');
    const isBalanced = balancers.length > 0;
    if (isRouted || !(isBalanced || isAmong(['shard', 'worker'], guess))) continue;
    const key = JSON.stringify([
      guess.part,
      stemOf(guess),
      [...new Set((isBalanced ? balancers : callers).map((one) => one.key))].sort(),
    ]);
    if (!guess.isChosen || !groups.has(key)) groups.set(key, [...(groups.get(key) ?? []), guess]);
  }
  return [...groups.values()];
}
