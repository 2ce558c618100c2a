/**
 * Formats the sensitivity analysis for the page, the command line and the clipboard. No conclusion is drawn about a
 * guess that was not tested.
 */
import { capitalize, counted } from '../../../scenario/text/wording';
import { isSlight } from '../failures';
import { groupBy } from '../fault-lists';
import type { Report } from '../findings';
import { formatAmountRange, joinWithConjunction } from '../report-words';
import { listComponents } from '../verdict';
import type { Guess, Guesswork, TriedGuess, Variation } from './types';

export const GUESSES_HEADING = 'Sensitivity to guessed values';
/** A system whose capacity is below this multiple of its load is near its limit. */
export const NEAR_LIMIT = 1.15;
/** A smaller ratio between the two capacities of a guess may be due to the coarse search. */
const MIN_CAPACITY_SWING = 1.5;
const MAX_NAMED = 3;
/** How the sentences about single variations begin. The rows repeat those, so the summary leaves them out. */
const VARIATION_OPENING = 'With ';

type SensitivityFindings = Omit<Guesswork, 'says' | 'measureFirst'>;

interface Change {
  guess: TriedGuess;
  /** `the workers of api halved` */
  words: string;
  is: Variation;
}

const titles = (guesses: readonly Guess[]): string[] => guesses.map(({ title }) => title);

/** Lists the first few items and counts the rest. The rows below name them all. */
function listFirstFew(words: readonly string[], conjunction: string): string {
  const rest = words.length - MAX_NAMED;
  return joinWithConjunction(rest > 1 ? [...words.slice(0, MAX_NAMED), `${rest} more`] : words, conjunction);
}

function changesOf({ tried }: SensitivityFindings): Change[] {
  return tried.flatMap((guess) =>
    (['halved', 'doubled'] as const).flatMap((how) => {
      const variation = guess[how];
      if (!variation) return [];
      const isExact = variation.value === guess.value * (how === 'halved' ? 0.5 : 2);
      return {
        guess,
        is: variation,
        words: `${guess.title} ${isExact ? how : `at ${formatGuessValue(variation.value, guess)}`}`,
      };
    }),
  );
}

/** The weakest components of a variation. Where it only ends a tie, it names those that drop out. */
function describeWeakest(parts: readonly string[], { weakest, zones }: SensitivityFindings): string {
  if (parts.length === 0) return 'no single failure has much impact';
  const dropped = weakest.filter((part) => !parts.includes(part));
  if (parts.every((part) => weakest.includes(part)) && dropped.length > 0)
    return `${listComponents(parts, zones)} ${parts.length > 1 ? 'are' : 'is'} weaker than ${listComponents(dropped, zones)}`;
  return `the weakest ${parts.length > 1 ? 'components are' : 'component is'} ${listComponents(parts, zones)}`;
}

function describeWhatStays({ failures }: Report, { weakest, zones }: SensitivityFindings): string {
  if (weakest.length === 0) return 'No single failure has much impact';
  const names = listComponents(weakest, zones);
  if (weakest.length === 1) return `${names} stays the weakest component`;
  const isTie =
    failures.every((one) => isSlight(one)) ||
    (weakest.length > 2 && failures.every(({ part }) => weakest.includes(part)));
  return isTie
    ? `No component stands out: ${names} stay about equal`
    : `${names} stay the weakest components`;
}

function describeWhatHolds(report: Report, findings: SensitivityFindings): string {
  const { tried, untried, weakest, zones } = findings;
  const holding = titles(tried.filter(({ holds }) => holds));
  const holdingCount = holding.length;
  const changingCount = tried.length - holdingCount;
  const untriedNote =
    untried.length > 0 ? `${untried.length} ${untried.length > 1 ? 'were' : 'was'} not tried` : '';
  if (tried.length === 0) return 'No guess could be tried.';
  if (holdingCount === 0) {
    const each =
      changingCount > 1 ? `Each of the ${changingCount} guesses that were tried` : 'The guess that was tried';
    const change =
      weakest.length > 1
        ? `The weakest components, ${listComponents(weakest, zones)}, are about equally weak. ${each} changes that`
        : `${each} changes which component is the weakest`;
    return `${change}${untriedNote && `; ${untriedNote}`}.`;
  }
  const which =
    holdingCount <= MAX_NAMED
      ? joinWithConjunction(holding, 'or')
      : `any one of ${changingCount === 0 ? 'these ' : ''}${holdingCount} guesses`;
  const when = holdingCount === 1 ? `with ${which}` : `when ${which} is`;
  const rest = [
    changingCount > 0 ? `${counted(changingCount, 'other changes', 'others change')} that` : '',
    untriedNote,
  ].filter(Boolean);
  return `${describeWhatStays(report, findings)} ${when} halved or doubled${rest.length > 0 ? `; ${rest.join(', and ')}` : ''}.`;
}

/** One sentence for each conclusion that differs from the report's. */
function describeChanges(findings: SensitivityFindings): string[] {
  const byFinding = new Map<string, string[]>();
  for (const { words, is: variation } of changesOf(findings).filter(
    ({ is: variation }) => variation.weakest.join() !== findings.weakest.join(),
  ))
    byFinding.set(describeWeakest(variation.weakest, findings), [
      ...(byFinding.get(describeWeakest(variation.weakest, findings)) ?? []),
      words,
    ]);
  return [...byFinding].map(([finding, changes]) => `With ${listFirstFew(changes, 'or')}, ${finding}.`);
}

/**
 * The ratio between the capacities with a guess halved and doubled. The report's capacity stands in for a side that
 * is impossible or whose capacity was not found; the true ratio can then be larger.
 */
function capacitySwing({ halved, doubled }: TriedGuess, reportCapacity: number): number | null {
  const [one, other] = [halved, doubled].map((variation) => variation?.tipsPerSec ?? reportCapacity);
  return (halved?.tipsPerSec ?? doubled?.tipsPerSec ?? null) === null
    ? null
    : Math.max(one / other, other / one);
}

const hasBothCapacities = ({ halved, doubled }: TriedGuess): boolean =>
  halved?.tipsPerSec !== null && doubled?.tipsPerSec !== null;

/** The guesses that move the capacity most. Some tie, as workers and service time do, so all near the top are named. */
function capacitySensitivity({ load, slowRise }: Report, { tried, untried }: SensitivityFindings) {
  const reportCapacity = load?.tips ? (load.perSec[0] + load.perSec[1]) / 2 : 0;
  const swings = tried
    .flatMap((guess) => {
      const swing = reportCapacity > 0 ? capacitySwing(guess, reportCapacity) : null;
      return swing === null ? [] : { guess, swing };
    })
    .sort((a, b) => b.swing - a.swing);
  const maxSwing = swings.at(0)?.swing ?? 1;
  const minSwing = Math.max(MIN_CAPACITY_SWING, Math.sqrt(maxSwing * Math.sqrt(maxSwing)));
  const guesses = swings.filter(({ swing }) => swing >= minSwing).map(({ guess }) => guess);
  if (guesses.length === 0) return { guesses, says: [] };
  const what = slowRise ? 'capacity after a sudden step' : 'capacity';
  if (swings.length === 1) return { guesses, says: [`The ${what} depends on ${guesses[0].title}.`] };
  const opening = tried.some((guess) => !hasBothCapacities(guess) && !guesses.includes(guess))
    ? 'As far as it was found, the'
    : untried.length > 0
      ? 'Of those tried, the'
      : 'The';
  return {
    guesses,
    says: [`${opening} ${what} depends most on ${listFirstFew(titles(guesses), 'and')}.`],
  };
}

export function concludeSensitivity(
  report: Report,
  findings: SensitivityFindings,
): Pick<Guesswork, 'says' | 'measureFirst'> {
  const { load } = report;
  const isNearLimit = load?.tips === true && load.times[1] < NEAR_LIMIT;
  const overloads = changesOf(findings).filter(({ is: variation }) => variation.isOverloaded && !isNearLimit);
  const capacity = capacitySensitivity(report, findings);
  const measureFirst = [
    ...new Set([
      ...findings.tried.filter(({ holds }) => !holds),
      ...capacity.guesses,
      ...overloads.map(({ guess }) => guess),
    ]),
  ];
  const words = overloads.map(({ words }) => words);
  const says = [
    describeWhatHolds(report, findings),
    ...describeChanges(findings),
    words.length > 0
      ? `With ${listFirstFew(words, 'or')}, the system is near or over capacity without any failure.`
      : [],
    capacity.says,
    report.slo ? 'The SLO was checked only with the values as they are.' : [],
  ].flat();
  return { says, measureFirst: measureFirst.map(({ target }) => target) };
}

export function formatGuessValue(value: number, { unit }: Pick<TriedGuess, 'unit'>): string {
  return `${Number(value.toPrecision(6)).toLocaleString('en', { maximumFractionDigits: 6 })} ${unit}`.trim();
}

/** Describes the effect of one variation. It names the weakest components only if they have changed. */
export function describeVariation(findings: Guesswork, guess: TriedGuess, variation: Variation): string {
  const { tipsPerSec } = variation;
  const effects = [
    variation.weakest.join() === findings.weakest.join() ? [] : describeWeakest(variation.weakest, findings),
    tipsPerSec === null ? [] : `saturates near ${formatAmountRange([tipsPerSec, tipsPerSec])} req/s`,
    variation.isOverloaded ? 'near or over capacity' : [],
  ].flat();
  return `At ${formatGuessValue(variation.value, guess)}: ${effects.join('; ') || 'the weakest stays, and no capacity was found'}.`;
}

/** The tested guesses, starting with those that are worth measuring first. */
export function guessRows({ tried, measureFirst }: Guesswork): { guess: TriedGuess; isFirst: boolean }[] {
  const first = measureFirst.flatMap((target) => tried.filter((one) => one.target === target));
  return [...new Set([...first, ...tried])].map((guess) => ({ guess, isFirst: first.includes(guess) }));
}

/** The conclusions, without those that the rows repeat. */
export const sensitivitySummary = ({ says }: Guesswork): string =>
  says.filter((one, i) => i === 0 || !one.startsWith(VARIATION_OPENING)).join(' ');

/** A phrase for each setting: `the workers of api and db`. */
export function mergeGuessTitles(guesses: readonly Guess[]): string[] {
  return groupBy(titles(guesses), (title) => /^(?:“.*”|.*) of /.exec(title)?.[0] ?? '').map(
    ([setting, some]) => {
      const owners = some.map((title) => title.slice(setting.length));
      return setting + joinWithConjunction(owners, 'and');
    },
  );
}

/** The guesses that were not tested, by the reason. */
export function listUntested({ untried, fixed }: Guesswork): { label: string; phrases: string[] }[] {
  return [
    { label: 'Not tried:', phrases: mergeGuessTitles(untried) },
    { label: 'Cannot be halved or doubled:', phrases: mergeGuessTitles(fixed) },
  ].filter(({ phrases }) => phrases.length > 0);
}

/** The same as notes below the rows. */
export function untestedNotes(analysis: Guesswork): string[] {
  return listUntested(analysis).map(
    ({ label, phrases: [first, ...rest] }) => `${label} ${[first, ...rest.map(capitalize)].join('. ')}.`,
  );
}

export function guessesText(analysis: Guesswork): string {
  const rows = guessRows(analysis).map(({ guess, isFirst }) => {
    const changes = [guess.halved, guess.doubled].flatMap((variation) =>
      variation ? describeVariation(analysis, guess, variation) : [],
    );
    const what = isFirst ? `Measure first: ${guess.title}` : capitalize(guess.title);
    return `- ${what}, now ${formatGuessValue(guess.value, guess)}. ${changes.join(' ')}`;
  });
  return [
    `${GUESSES_HEADING}: one at a time was changed`,
    ...analysis.says,
    ...rows,
    ...untestedNotes(analysis),
  ].join('\n');
}
