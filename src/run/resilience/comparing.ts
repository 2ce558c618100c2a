/**
 * Compares a run that has a fault or extra load with the baseline: the run of the same seed without either.
 * The impact of a fault is the share of requests that fail or exceed the latency limit (`harmed` in the results).
 */
import { counted } from '../../scenario/wording';
import { formatInput } from '../../scenario/words';
import type { Failure, Range, Sample } from './findings';
import type { Part, Tally, Trial, Tried } from './jobs';

/** A load or a slowdown is excessive when it makes this share of the otherwise good requests fail or be slow. */
export const TOO_MUCH = 0.05;
/** The lowest default latency limit, which applies to very fast systems. */
export const LEAST_DEFAULT_MS = 10;
/** Fewer additional failed or slow requests than this are treated as noise. */
const LEAST_IMPACTED = 2;

export interface Compared {
  tried: Tried;
  baseline: Tried;
  run: Sample;
  /** The share of failed or slow requests, among those that would be good in the baseline run. */
  added: number;
}

/** Runs one seed, given by its index, with a fault, and compares the result with that seed's baseline. */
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
  // Closed-loop clients send nothing while they wait, so their missing requests count as impact. A few missing requests
  // without any rise in errors are noise.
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

/** The blast radius: the worst impact on a class of requests that does not need the component, if all seeds show it. */
export function spreadOf({ notNeededBy }: Part, runs: readonly Compared[]): Failure['spreads'] {
  const of = ({ sorts }: Tried, sort: string): Tally => sorts.get(sort) ?? { asked: 0, harmed: 0 };
  const spreads = notNeededBy
    .filter((sort) =>
      runs.every(({ tried, baseline }) => addedBy(of(tried, sort), of(baseline, sort)) > TOO_MUCH),
    )
    .map((to) => ({ to, harmed: rangeOf(runs.map(({ tried }) => shareOf(of(tried, to)))) }));
  return spreads.sort((a, b) => b.harmed[1] - a.harmed[1]).at(0) ?? null;
}

/** The count above which a rise is significant. Small counts vary by a larger factor, so they get a wider margin. */
const farAbove = (count: number): number => Math.min(3 * (count + 1), 1.25 * count + 50);

/**
 * Describes a side effect that the requests do not show: an invariant that only this run violates, or an impact
 * metric that is far above its baseline.
 * @param times the load as a multiple of the baseline's, by which the threshold is scaled
 */
export function alsoOf({ tried, baseline }: Compared, times = 1): string | null {
  const invariantId = tried.broken.find((title) => !baseline.broken.includes(title));
  if (invariantId !== undefined) return `The promise “${invariantId}” breaks`;
  for (const [words, count] of tried.others)
    if (count > times * farAbove(baseline.others.get(words) ?? 0))
      return counted(Math.round(count), words, words);
  return null;
}
