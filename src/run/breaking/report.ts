/** *Break it for me*: decides which runs to make, and ranks what they show. It simulates nothing itself. */
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { counted } from '../../scenario/wording';
import {
  alsoOf,
  compare,
  LEAST_DEFAULT_MS,
  rangeOf,
  shareOf,
  spreadOf,
  TOO_MUCH,
  type Compared,
} from './comparing';
import type { Failure, Report, Slowness } from './findings';
import type { Ask, BreakingPlan, Effort, Fault, Part, Trial } from './jobs';
import { faultTitle, NO_REPORT, wholePercent } from './report-words';
import { BUDGET_EVENTS, FAULT_SEC, sizeOf, WARM_SEC, type Size } from './sizing';
import { findEdge, loadOf, perSecOf } from './tipping';
import { verdictOf } from './verdict';

export interface ReportOptions extends Effort {
  /** A later answer is a harm. Twice the calm p99 when left out. */
  limitMs?: number;
}

export const LIMIT_MS = { least: 1, most: 60_000 };

const SLOW = 5;
/** The slowness that is tried below and above it. */
const MILDER = [1.5, 2, 3];
const HARSHER = [10, 20, 50];
/** A failure harms when it adds this share. */
const NOTICED = 0.02;
/** Harm to this share of the requests that do not need a part comes before all other harm. */
const WIDE_SPREAD = 0.2;
/** For the progress: the usual runs of a seed's search for the load, and the work of each. */
const LOAD_RUNS = 7;
const LOAD_WORK = 3;

/** Makes the run with a fault for the seed at an index. */
type Run = (fault: NonNullable<Trial['fault']>, nth: number) => Promise<Compared>;

/** @returns the report, or the reason why there is none */
export async function makeReport(
  plan: BreakingPlan,
  ask: Ask,
  options: ReportOptions = {},
): Promise<Report | string> {
  const warmSec = Math.max(WARM_SEC, Math.ceil(plan.scenario.warmUpSec ?? 0));
  const survey = await ask({
    does: 'survey',
    fromUs: warmSec * US_PER_S,
    toUs: (warmSec + FAULT_SEC) * US_PER_S,
  });
  if (survey.asked === 0) return survey.hasClients ? NO_REPORT.noRequests : NO_REPORT.noClients;
  if (survey.parts.length === 0) return NO_REPORT.noParts;
  if (survey.p99Us === null) return survey.isWhole ? NO_REPORT.noAnswers : NO_REPORT.tooHeavy;
  const limitMs =
    options.limitMs ?? Math.max(LEAST_DEFAULT_MS, Number(((2 * survey.p99Us) / US_PER_MS).toPrecision(2)));
  const limitUs = limitMs * US_PER_MS;
  const size = sizeOf(survey, warmSec, limitUs, options.budgetEvents ?? BUDGET_EVENTS);
  if (size.parts.length === 0) return NO_REPORT.tooHeavy;
  const { fromUs, toUs, mostEvents, cuts } = size;
  const seeds = Array.from({ length: size.seeds }, (_, i) => (plan.seed + i) >>> 0);
  const trials = seeds.map((seed): Trial => ({ seed, fault: null, fromUs, toUs, limitUs, mostEvents }));
  const calms = await Promise.all(trials.map((trial) => ask({ does: 'trial', ...trial })));
  if (calms.some((calm) => calm.asked === 0))
    return calms[0].toUs < toUs ? NO_REPORT.tooHeavy : NO_REPORT.noRequests;

  const work = workOf(size);
  const made = { runs: 1 + seeds.length, work: 0, short: 0 };
  const run: Run = async (fault, nth) => {
    const tried = await ask({ does: 'trial', ...trials[nth], fault });
    made.runs++;
    made.work += 'part' in fault ? 1 : LOAD_WORK;
    if (tried.toUs < toUs) made.short++;
    const doing = 'part' in fault ? `Breaking ${fault.part}` : 'Raising the load';
    options.onProgress?.(Math.min(0.99, made.work / work), doing);
    return compare(trials[nth], tried, calms[nth]);
  };
  const broken = await Promise.all(size.parts.map((part) => breakPart(part, size, run)));
  const isServing = calms.every((calm) => shareOf(calm) < 1 - TOO_MUCH);
  const loaded = survey.hasClients && isServing ? seeds : [];
  const edges = await Promise.all(
    loaded.map((_, nth) => findEdge((factor) => run({ action: 'spike', factor }, nth))),
  );
  if (made.short > 0)
    cuts.push(
      `${counted(made.short, 'run')} under high load ended early, so the system may tip over sooner.`,
    );
  if (edges.some(({ isCut, tipped }) => isCut && !tipped))
    cuts.push('A higher load would take too long to run.');

  const slowness = broken
    .flatMap((one) => one.slowness ?? [])
    .sort((a, b) => a.factor - b.factor || b.run.share - a.run.share);
  const failures = ranked(
    broken.flatMap((one) => one.failures),
    slowness,
  );
  const calm = {
    perSec: rangeOf(calms.map((one) => perSecOf(one, fromUs))),
    harmed: rangeOf(calms.map(shareOf)),
    p99Ms: survey.p99Us / US_PER_MS,
  };
  const load = loadOf(edges, survey.parts);
  const found = { limitMs, seeds, runs: made.runs, calm, failures, slowness, load, cuts };
  return { ...verdictOf(found, size.parts), ...found };
}

function workOf({ parts, seeds, seeksSlowness }: Size): number {
  const slowed = seeksSlowness ? parts.filter(({ canSlow }) => canSlow).length : 0;
  return seeds * (parts.flatMap(faultsOf).length + LOAD_RUNS * LOAD_WORK) + 2 * slowed;
}

function faultsOf({ name: part, isZone, canSlow }: Part): Fault[] {
  const faults: Fault[] = [{ action: 'crash', part }];
  if (!isZone) faults.push({ action: 'kill', part });
  if (canSlow) faults.push({ action: 'slow', part, factor: SLOW });
  return faults;
}

async function breakPart(part: Part, size: Size, run: Run) {
  const tryOut = async (fault: Fault): Promise<{ failure: Failure; slowness: Slowness | null }> => {
    const runs = await Promise.all(Array.from({ length: size.seeds }, (_, nth) => run(fault, nth)));
    const worst = runs.reduce((a, b) => (b.run.share > a.run.share ? b : a));
    const failure: Failure = {
      part: part.name,
      fault: fault.action,
      title: faultTitle(part, fault, worst.tried.hitLeader),
      harmed: rangeOf(runs.map((one) => one.run.share)),
      harms: runs.reduce((sum, { added }) => sum + added, 0) > NOTICED * runs.length,
      spreads: spreadOf(part, runs),
      also: alsoOf(worst),
      run: worst.run,
    };
    const seeks = fault.action === 'slow' && size.seeksSlowness;
    return { failure, slowness: seeks ? await leastSlowness(part, worst, runs.indexOf(worst), run) : null };
  };
  const all = await Promise.all(faultsOf(part).map(tryOut));
  return { failures: all.map(({ failure }) => failure), slowness: all.at(-1)?.slowness };
}

/** Bisects the factors, with the seed that suffered most. */
async function leastSlowness(part: Part, known: Compared, nth: number, run: Run): Promise<Slowness | null> {
  const slowed = (factor: number): Fault => ({ action: 'slow', part: part.name, factor });
  let least = known.added > TOO_MUCH ? { factor: SLOW, ...known } : null;
  for (let factors = least ? MILDER : HARSHER; factors.length > 0;) {
    const middle = factors.length >> 1;
    const tried = { factor: factors[middle], ...(await run(slowed(factors[middle]), nth)) };
    if (tried.added > TOO_MUCH) least = tried;
    factors = least === tried ? factors.slice(0, middle) : factors.slice(middle + 1);
  }
  if (!least) return null;
  const { factor, tried } = least;
  return {
    part: part.name,
    factor,
    title: faultTitle(part, slowed(factor), tried.hitLeader),
    run: least.run,
  };
}

/** That all requests need the entrance is no news. So harm that spreads is first, and of equals the most sensitive. */
function ranked(failures: Failure[], slowness: readonly Slowness[]): Failure[] {
  const spreads = (one: Failure): number => Number((one.spreads?.harmed[0] ?? 0) >= WIDE_SPREAD);
  const harm = ({ harms, harmed: [low, high] }: Failure): number =>
    harms ? wholePercent(low) + wholePercent(high) : 0;
  const bears = (one: Failure): number =>
    slowness.find(({ part }) => part === one.part)?.factor ?? Number.MAX_VALUE;
  const other = ({ harms, also }: Failure): number => Number(!harms && also !== null);
  return failures.sort(
    (a, b) => spreads(b) - spreads(a) || harm(b) - harm(a) || other(b) - other(a) || bears(a) - bears(b),
  );
}
