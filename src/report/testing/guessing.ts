/**
 * Test helpers for the sensitivity analysis, which halves and doubles each guessed parameter. They check its quick
 * estimates against full resilience reports on the changed systems.
 */
import { setParam } from '../../builder/edits';
import { setCount } from '../../builder/members';
import { made } from '../../builder/testing/draw';
import { builtIn as kinds } from '../../scenario/model/parts';
import { COUNT, type Scenario } from '../../scenario/system/types';
import { analyzeSensitivity, type GuessOptions } from '../shared/guesses/guesswork';
import type { Guesswork, TriedGuess, Variation } from '../shared/guesses/types';
import { weakestComponents } from '../shared/guesses/weakest';
import type { Report } from '../shared/findings';
import type { ResiliencePlan } from '../shared/jobs';
import { makeReport, type ReportOptions } from '../shared/report';
import { inThreadRunner, planOf, resultOf } from './breaking';

/** The tolerance for a capacity: the quick search uses one seed, and stops when its bounds are 25% apart. */
const TOLERANCE = 1.25;

export async function guessworkOf(plan: ResiliencePlan, options: GuessOptions = {}, threads = 1) {
  const ask = inThreadRunner(plan, threads);
  const report = resultOf(await makeReport(plan, ask, options));
  return { report, work: await analyzeSensitivity(kinds, plan, report, ask, options) };
}

async function reportWith(scenario: Scenario, target: string, value: number, options: ReportOptions) {
  const [name, param] = target.split('.');
  const edit =
    param === COUNT ? setCount(kinds, scenario, name, value) : setParam(kinds, scenario, name, param, value);
  const plan = planOf(made(edit));
  return resultOf(await makeReport(plan, inThreadRunner(plan), options));
}

function contradictionsOf({ weakest, tipsPerSec, isOverloaded }: Variation, fullReport: Report): string[] {
  const { load, says } = fullReport;
  const [low, high] = load?.tips ? load.perSec : [Infinity, Infinity];
  const isNamed = weakest.length === 0 || weakest.includes(fullReport.weakest ?? '');
  return [
    (weakest.toSorted().join() !== weakestComponents(fullReport).join() || !isNamed) &&
      `the weakest are ${weakestComponents(fullReport).join()}, not ${weakest.join()}: ${says}`,
    tipsPerSec !== null &&
      (tipsPerSec * TOLERANCE < low || tipsPerSec > high * TOLERANCE) &&
      `it tips over at ${low}–${high}, not near ${tipsPerSec}`,
    isOverloaded &&
      !(load?.tips && load.times[0] < TOLERANCE * 1.1) &&
      `it bears ${load?.times[0] ?? 0} times its load`,
  ].filter((one) => one !== false);
}

const capacityOf = ({ load }: Report): number => (load?.tips ? (load.perSec[0] + load.perSec[1]) / 2 : NaN);

/** The claims of the analysis that a full report contradicts. */
export async function contradictedClaims(
  scenario: Scenario,
  report: Report,
  work: Guesswork,
  options: ReportOptions = {},
): Promise<string[]> {
  const untrue: string[] = [];
  const swings: { guess: TriedGuess; swing: number }[] = [];
  for (const guess of work.tried) {
    const loads: number[] = [];
    for (const is of [guess.halved, guess.doubled]) {
      const fullReport = is ? await reportWith(scenario, guess.target, is.value, options) : report;
      if (is)
        untrue.push(
          ...contradictionsOf(is, fullReport).map((one) => `${guess.target} = ${is.value}: ${one}`),
        );
      loads.push(capacityOf(is?.tipsPerSec === null ? report : fullReport));
    }
    const swing = Math.max(...loads) / Math.min(...loads);
    if (swing > 0) swings.push({ guess, swing });
  }
  const sentence = work.says.find((one) => one.includes('depends most on'));
  if (sentence === undefined) return untrue;
  const most = Math.max(...swings.map(({ swing }) => swing));
  for (const { guess, swing } of swings) {
    const isNamed = new RegExp(`${guess.title}(,| and |\\.$)`).test(sentence);
    if (isNamed ? swing < Math.sqrt(most) : swing === most)
      untrue.push(`${guess.target} moves the load by ${swing}, the most is ${most}: ${sentence}`);
  }
  return untrue;
}
