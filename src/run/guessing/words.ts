/**
 * Formats the sensitivity analysis for the page, the command line and the clipboard. No conclusion is drawn about a
 * guess that was not tested.
 */
import { counted } from '../../scenario/wording';
import type { Report } from '../resilience/findings';
import { amounts } from '../resilience/report-words';
import { listed } from '../resilience/verdict';
import type { Guess, Guesswork, TriedGuess, Variation } from './types';

export const GUESSES_HEADING = 'What rests on guesses';
/** A system whose capacity is below this multiple of its load is near its limit. */
export const NEAR_LIMIT = 1.15;
/** A smaller ratio between the two capacities of a guess may be due to the coarse search. */
const CLEAR_SWING = 1.5;
const MOST_NAMED = 3;

type Found = Omit<Guesswork, 'says' | 'measureFirst'>;

interface Change {
  guess: TriedGuess;
  /** `the workers of api halved` */
  words: string;
  is: Variation;
}

const titles = (guesses: readonly Guess[]): string[] => guesses.map(({ title }) => title);

/** Lists the first few items and counts the rest. The rows below name them all. */
function some(words: readonly string[], last: string): string {
  const rest = words.length - MOST_NAMED;
  return listed(rest > 1 ? [...words.slice(0, MOST_NAMED), `${rest} more`] : words, last);
}

function changesOf({ tried }: Found): Change[] {
  return tried.flatMap((guess) =>
    (['halved', 'doubled'] as const).flatMap((how) => {
      const is = guess[how];
      if (!is) return [];
      const isExact = is.value === guess.value * (how === 'halved' ? 0.5 : 2);
      return { guess, is, words: `${guess.title} ${isExact ? how : `at ${valueWords(is.value, guess)}`}` };
    }),
  );
}

function weakestWords(parts: readonly string[]): string {
  if (parts.length === 0) return 'no single failure adds much harm';
  return `the weakest ${parts.length > 1 ? 'parts are' : 'part is'} ${listed(parts, 'and')}`;
}

function holdsWords({ weakest, tried, untried }: Found): string {
  const count = tried.filter(({ holds }) => holds).length;
  const others = tried.length - count;
  const left = untried.length > 0 ? `${untried.length} ${untried.length > 1 ? 'were' : 'was'} not tried` : '';
  if (tried.length === 0) return 'No guess could be tried.';
  const stays =
    weakest.length === 0
      ? 'No single failure adds much harm'
      : `${listed(weakest, 'and')} ${weakest.length > 1 ? 'stay the weakest parts' : 'stays the weakest part'}`;
  if (count === 0) {
    const each = others > 1 ? `Each of the ${others} guesses that were tried` : 'The guess that was tried';
    return `${each} changes which part is the weakest${left && `; ${left}`}.`;
  }
  const which =
    count === 1
      ? tried.find(({ holds }) => holds)?.title
      : `any one of ${others === 0 ? 'these ' : ''}${count} guesses`;
  const when = count === 1 ? `with ${which ?? ''}` : `when ${which ?? ''} is`;
  const rest = [others > 0 ? `${counted(others, 'other changes', 'others change')} that` : '', left].filter(
    Boolean,
  );
  return `${stays} ${when} halved or doubled${rest.length > 0 ? `; ${rest.join(', and ')}` : ''}.`;
}

/** One sentence for each conclusion that differs from the report's. */
function changedWords(found: Found): string[] {
  const byFinding = new Map<string, string[]>();
  for (const { words, is } of changesOf(found).filter(({ is }) => is.weakest.join() !== found.weakest.join()))
    byFinding.set(weakestWords(is.weakest), [...(byFinding.get(weakestWords(is.weakest)) ?? []), words]);
  return [...byFinding].map(([finding, changes]) => `With ${some(changes, 'or')}, ${finding}.`);
}

/**
 * The ratio between the capacities with a guess halved and doubled. The report's capacity stands in for a side that
 * is impossible or whose capacity was not found; the true ratio can then be larger.
 */
function swingOf({ halved, doubled }: TriedGuess, usual: number): number | null {
  const [one, other] = [halved, doubled].map((is) => is?.tipsPerSec ?? usual);
  return (halved?.tipsPerSec ?? doubled?.tipsPerSec ?? null) === null
    ? null
    : Math.max(one / other, other / one);
}

const isWhole = ({ halved, doubled }: TriedGuess): boolean =>
  halved?.tipsPerSec !== null && doubled?.tipsPerSec !== null;

/** The guesses that move the capacity most. Some tie, as workers and service time do, so all near the top are named. */
function tippingOf({ load, slowRise }: Report, { tried, untried }: Found) {
  const usual = load?.tips ? (load.perSec[0] + load.perSec[1]) / 2 : 0;
  const swings = tried
    .flatMap((guess) => {
      const swing = usual > 0 ? swingOf(guess, usual) : null;
      return swing === null ? [] : { guess, swing };
    })
    .sort((a, b) => b.swing - a.swing);
  const most = swings.at(0)?.swing ?? 1;
  const near = Math.max(CLEAR_SWING, Math.sqrt(most * Math.sqrt(most)));
  const guesses = swings.filter(({ swing }) => swing >= near).map(({ guess }) => guess);
  if (guesses.length === 0) return { guesses, says: [] };
  const what = slowRise ? 'tipping load after a sudden step' : 'tipping load';
  if (swings.length === 1) return { guesses, says: [`The ${what} depends on ${guesses[0].title}.`] };
  const among = tried.some((guess) => !isWhole(guess) && !guesses.includes(guess))
    ? 'As far as it was found, the'
    : untried.length > 0
      ? 'Of those tried, the'
      : 'The';
  return { guesses, says: [`${among} ${what} depends most on ${listed(titles(guesses), 'and')}.`] };
}

export function findingsOf(report: Report, found: Found): Pick<Guesswork, 'says' | 'measureFirst'> {
  const { load } = report;
  const isFull = load?.tips === true && load.times[1] < NEAR_LIMIT;
  const overloads = changesOf(found).filter(({ is }) => is.isOverloaded && !isFull);
  const tipping = tippingOf(report, found);
  const first = [
    ...new Set([
      ...found.tried.filter(({ holds }) => !holds),
      ...tipping.guesses,
      ...overloads.map(({ guess }) => guess),
    ]),
  ];
  const words = overloads.map(({ words }) => words);
  const says = [
    holdsWords(found),
    ...changedWords(found),
    words.length > 0
      ? `With ${some(words, 'or')}, the system is near or over its limit without any failure.`
      : [],
    tipping.says,
  ].flat();
  return { says, measureFirst: first.map(({ target }) => target) };
}

export function valueWords(value: number, { unit }: Pick<TriedGuess, 'unit'>): string {
  return `${Number(value.toPrecision(6)).toLocaleString('en', { maximumFractionDigits: 6 })} ${unit}`.trim();
}

/** Describes the effect of one variation. It names the weakest components only if they have changed. */
export function variationWords({ weakest }: Guesswork, guess: TriedGuess, is: Variation): string {
  const { tipsPerSec } = is;
  const news = [
    is.weakest.join() === weakest.join() ? [] : weakestWords(is.weakest),
    tipsPerSec === null ? [] : `tips over near ${amounts([tipsPerSec, tipsPerSec])} /s`,
    is.isOverloaded ? 'near or over its limit' : [],
  ].flat();
  return `At ${valueWords(is.value, guess)}: ${news.join('; ') || 'the weakest stays, and no tipping load was found'}.`;
}

/** The tested guesses, starting with those that are worth measuring first. */
export function rowsOf({ tried, measureFirst }: Guesswork): { guess: TriedGuess; isFirst: boolean }[] {
  const first = measureFirst.flatMap((target) => tried.filter((one) => one.target === target));
  return [...new Set([...first, ...tried])].map((guess) => ({ guess, isFirst: first.includes(guess) }));
}

/** The conclusions, without those that the rows repeat. */
export const mainWords = ({ says }: Guesswork): string =>
  says.filter((one, i) => i === 0 || !one.startsWith('With ')).join(' ');

export const capitalised = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/** The notes below the rows, about guesses that were not tested. */
export function leftWords({ untried, fixed }: Guesswork): string[] {
  return [
    untried.length > 0 ? `Not tried: ${titles(untried).join(', ')}.` : [],
    fixed.length > 0 ? `Cannot be halved or doubled: ${titles(fixed).join(', ')}.` : [],
  ].flat();
}

export function guessesText(work: Guesswork): string {
  const rows = rowsOf(work).map(({ guess, isFirst }) => {
    const changes = [guess.halved, guess.doubled].flatMap((is) =>
      is ? variationWords(work, guess, is) : [],
    );
    const what = isFirst ? `Measure first: ${guess.title}` : capitalised(guess.title);
    return `- ${what}, now ${valueWords(guess.value, guess)}. ${changes.join(' ')}`;
  });
  return [`${GUESSES_HEADING}: one at a time was changed`, ...work.says, ...rows, ...leftWords(work)].join(
    '\n',
  );
}
