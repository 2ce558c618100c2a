/** Compares a run with the baseline run of its seed. */
import { counted } from '../../scenario/wording';
import { formatInput } from '../../scenario/words';
import type { Failure, Range, Sample } from './findings';
import type { Part, Tally, Trial, Tried } from './jobs';

/** A load or a slowness is too much when it harms this share of the requests that a baseline run serves well. */
export const TOO_MUCH = 0.05;
/** The limit of a very fast system. */
export const LEAST_DEFAULT_MS = 10;
/** Fewer harmed requests than these may be chance. */
const LEAST_IMPACTED = 2;

export interface Compared {
  tried: Tried;
  baseline: Tried;
  run: Sample;
  /** The harmed share of the requests that the baseline run serves well. */
  added: number;
}

/** Makes the run with a fault for the seed at an index. */
export type Run = (
  fault: NonNullable<Trial['fault']>,
  nth: number,
  change?: Partial<Trial>,
) => Promise<Compared>;

export function rangeOf(values: readonly number[]): Range {
  return [Math.min(...values), Math.max(...values)];
}

export function shareOf({ asked, harmed: impacted }: Tally): number {
  return asked === 0 ? 0 : impacted / asked;
}

function addedBy(now: Tally, baseline: Tally): number {
  const more = shareOf(now) - shareOf(baseline);
  return more * now.asked < LEAST_IMPACTED ? 0 : more / (1 - shareOf(baseline));
}

export function compare({ seed, fromUs }: Trial, tried: Tried, baseline: Tried): Compared {
  const { asked, harmed: impacted, toUs } = tried;
  // Users who wait send nothing. A few requests less without any harm are chance.
  const isHeldUp =
    toUs - fromUs === baseline.toUs - baseline.fromUs &&
    (shareOf(tried) > shareOf(baseline) || asked < baseline.asked / 2);
  const unsent = isHeldUp ? Math.max(0, baseline.asked - asked) : 0;
  const all = { asked: asked + unsent, harmed: impacted + unsent };
  const inputs = tried.inputs.map(formatInput);
  const wrongAtUs = tried.firstImpactUs ?? fromUs;
  const run = { seed, inputs, fromUs, toUs, wrongAtUs, asked, harmed: impacted, unsent, share: shareOf(all) };
  return { tried, baseline, run, added: addedBy(all, baseline) };
}

/** The worst harm to a sort of requests that does not need the part, if every seed shows it. */
export function spreadOf({ notNeededBy }: Part, runs: readonly Compared[]): Failure['spreads'] {
  const of = ({ sorts }: Tried, sort: string): Tally => sorts.get(sort) ?? { asked: 0, harmed: 0 };
  const spreads = notNeededBy
    .filter((sort) =>
      runs.every(({ tried, baseline }) => addedBy(of(tried, sort), of(baseline, sort)) > TOO_MUCH),
    )
    .map((to) => ({ to, harmed: rangeOf(runs.map(({ tried }) => shareOf(of(tried, to)))) }));
  return spreads.sort((a, b) => b.harmed[1] - a.harmed[1]).at(0) ?? null;
}

/** Chance changes a small count by a larger factor. */
const farAbove = (count: number): number => Math.min(3 * (count + 1), 1.25 * count + 50);

/** An invariant that only this run breaks, or another harm that is far above the calm one. @param times the load */
export function alsoOf({ tried, baseline }: Compared, times = 1): string | null {
  const invariantId = tried.broken.find((title) => !baseline.broken.includes(title));
  if (invariantId !== undefined) return `The promise “${invariantId}” breaks`;
  for (const [words, count] of tried.others)
    if (count > times * farAbove(baseline.others.get(words) ?? 0))
      return counted(Math.round(count), words, words);
  return null;
}
