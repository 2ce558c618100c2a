/** Builds the variants of a system with one guess halved or doubled, and orders the guesses by likely importance. */
import { setParam } from '../../../builder/edits';
import { guessesOf, type GuessedValue } from '../../../builder/guesses';
import type { Kinds } from '../../../builder/kinds';
import { loadsOf } from '../../../builder/load';
import { setCount } from '../../../builder/members';
import { unitOf } from '../../../scenario/cards/palette';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { COUNT, type Scenario } from '../../../scenario/system/types';
import type { Report } from '../findings';
import type { Guess } from './types';

export interface Variant {
  value: number;
  scenario: Scenario;
  /** Its headroom relative to that of the original system, calculated from utilisation without simulating. */
  headroom: number;
}

interface Candidate extends Guess {
  value: number;
  unit: string;
  halved: Variant | null;
  doubled: Variant | null;
}

const COUNT_RANGE = { min: 1, max: LIMITS.nodes, integer: true, unit: '' };
/** Weights for effects that the utilisation estimate misses. On this scale, 1 is a guess that doubles the headroom. */
const WEIGHT = { redundancy: 0.9, timeoutInCascade: 0.5, timeout: 0.1, otherComponent: 0.5 };

function titleOf({ card, owner, spec }: GuessedValue): string {
  const isOfOneMember = card.members.length > 1 && card.members.some(({ id }) => id === owner);
  const ownerName = isOfOneMember ? owner : card.name;
  // Only numeric parameters have titles that are nouns, so the others are quoted.
  if (spec && spec.type !== 'number') return `“${spec.title}” of ${ownerName}`;
  const what = spec?.title.replace(/^\p{Lu}(?!\p{Lu})/u, (letter) => letter.toLowerCase());
  return `the ${what ?? `number of ${unitOf(card.part)[1]}`} of ${ownerName}`;
}

const highestUtilisation = (kinds: Kinds, scenario: Scenario): number =>
  loadsOf(kinds, scenario).at(0)?.share ?? 0;

function variantOf(kinds: Kinds, scenario: Scenario, guess: GuessedValue, factor: number): Variant | null {
  const { owner, param, spec } = guess;
  if (spec && spec.type !== 'number') return null;
  const { min, max, integer } = spec ?? COUNT_RANGE;
  const scaled = Number(guess.value) * factor;
  const value = Math.min(max, Math.max(min, integer ? Math.round(scaled) : scaled));
  if (value === guess.value) return null;
  const edit =
    param === COUNT
      ? setCount(kinds, scenario, owner, value)
      : setParam(kinds, scenario, owner, param, value);
  if (!edit.ok) return null;
  const [before, after] = [scenario, edit.value].map((one) => highestUtilisation(kinds, one));
  return { value, scenario: edit.value, headroom: before > 0 && after > 0 ? before / after : 1 };
}

/** A heuristic for how much a guess matters. It decides only the order in which guesses are tested. */
function weightOf(kinds: Kinds, scenario: Scenario, report: Report, candidate: Candidate): number {
  const { target, value, halved, doubled } = candidate;
  const [halvedHeadroom, doubledHeadroom] = [halved, doubled].map((one) => one?.headroom ?? 1);
  const [before, after] = [halved, doubled].map((one) => loadsOf(kinds, one?.scenario ?? scenario));
  const utilisationShifts = before.map(({ name, share }) =>
    Math.abs(share - (after.find((one) => one.name === name)?.share ?? 0)),
  );
  const decidesRedundancy = target.endsWith(`.${COUNT}`) && value <= 2;
  const timeout = report.failures[0].spreads ? WEIGHT.timeoutInCascade : WEIGHT.timeout;
  return (
    Math.max(halvedHeadroom / doubledHeadroom, doubledHeadroom / halvedHeadroom) +
    (WEIGHT.otherComponent * Math.max(0, ...utilisationShifts)) / (highestUtilisation(kinds, scenario) || 1) +
    (decidesRedundancy ? WEIGHT.redundancy : 0) +
    (/timeout/i.test(target) ? timeout : 0)
  );
}

/** The guesses that can be varied, the most important first, and those that cannot (`fixed`). */
export function rankGuesses(
  kinds: Kinds,
  scenario: Scenario,
  report: Report,
): { candidates: Candidate[]; fixed: Guess[] } {
  const all = guessesOf(kinds, scenario).map((guess): Candidate => ({
    target: `${guess.owner}.${guess.param}`,
    title: titleOf(guess),
    value: Number(guess.value),
    unit: guess.spec?.type === 'number' ? guess.spec.unit : '',
    halved: variantOf(kinds, scenario, guess, 0.5),
    doubled: variantOf(kinds, scenario, guess, 2),
  }));
  const candidates = all
    .filter(({ halved, doubled }) => halved ?? doubled)
    .map((one) => ({ one, weight: weightOf(kinds, scenario, report, one) }))
    .sort((a, b) => b.weight - a.weight)
    .map(({ one }) => one);
  const fixed = all
    .filter((one) => !candidates.includes(one))
    .map(({ target, title }) => ({ target, title }));
  return { candidates, fixed };
}
