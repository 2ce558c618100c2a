/** A verdict in words, the same on the page, on the command line and in the table of a class. */
import {
  SEEDS,
  SPARED_SEEDS,
  type Challenge,
  type Target,
  type TrialRun,
  type ChallengeVerdict,
} from './types';
import { unitOf } from './verdict';

export const PASS_MARK = `${SEEDS - SPARED_SEEDS} of ${SEEDS} rounds must hold, each with its own seed.`;

export const euros = (cost: number): string => `${cost.toLocaleString('en')} €`;

/** It rounds to the bad side, so that a missed target never looks met. */
export function numberWords(target: Target, value: number): string {
  const steps = unitOf(target) === '%' ? 10 : 1;
  const round = target.atLeast === undefined || value > (target.atMost ?? Infinity) ? Math.ceil : Math.floor;
  return (round(value * steps) / steps).toLocaleString('en');
}

export const figureWords = (target: Target, value: number | null): string =>
  value === null ? 'no responses' : `${numberWords(target, value)} ${unitOf(target)}`.trim();

export const spanWords = ({ between }: Target): string =>
  between ? `from ${between[0]} to ${between[1]} s` : '';

export const runWords = ({ trials }: Challenge, { trial, about, seed }: TrialRun): string =>
  `${trials[trial].title}${about && ` (${about})`}, seed ${seed}`;

/** Each reason why a design has not passed. */
export function reasonsOf(
  challenge: Challenge,
  { problems, broken, cost, budget, targets }: ChallengeVerdict,
): string[] {
  return [
    ...problems,
    ...Object.values(broken),
    ...(cost > budget ? [`It costs ${euros(cost - budget)} more than the budget.`] : []),
    ...targets.flatMap(({ says, worst }, i) =>
      worst?.miss
        ? `The target is “${says}”, but the result is ${figureWords(challenge.targets[i], worst.value)}.`
        : [],
    ),
  ];
}

export function verdictWords({ passes, held, seeds, problems }: ChallengeVerdict): string {
  if (passes) return `Passed: it held in ${held} of ${seeds} rounds.`;
  if (problems.length > 0) return 'Not passed: this design cannot be tried.';
  return `Not passed: it failed in ${seeds - held} of the first ${seeds} rounds.`;
}
