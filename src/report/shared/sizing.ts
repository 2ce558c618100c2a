/** Fits a report into its budget. It counts events and reads no clock, so every machine makes the same runs. */
import { US_PER_S } from '../../kernel/shared/time';
import { DURING_FAULT } from '../../run/recovery/requests';
import { faultsToInject } from './failures';
import type { Part, Survey } from './jobs';

export const WARM_UP_SEC = 10;
export const FAULT_SEC = 30;
const MIN_LOAD_SEC = 3;
/**
 * The unit of the budget, in simulator events. Every fault is tried once, whatever that costs. The budget decides on
 * further seeds, the search for slowdown thresholds, and the length of load tests.
 */
export const BUDGET_EVENTS = 1_500_000;
/** The multiples of that unit for the further seeds of all faults, and for all slowdown thresholds. */
export const BUDGET_SHARES = { seeds: 2.5, slowness: 1 };
const SEEDS = 3;
/** With fewer requests of a class in a run, the runs get longer: for so many, within this time and multiple of the budget. */
const RARE = { below: 30, wanted: 60, mostSec: 300, budgets: 5 };
/** A load test is as long as a run can be when the budget allows this many for each component. */
const RUNS_PER_COMPONENT = 11;
/** A run with a fault may take this multiple of the baseline's events, as in a retry storm. */
const MAX_FAULT_EVENTS = 10;

/**
 * Offsets for the start of a fault. At a round time it would be in phase with health checks and leases, and always
 * meet them at the same point. Three consecutive seeds get offsets spread over periods of one and two seconds.
 */
const FAULT_OFFSETS_US = [300_000, 1_000_000, 1_700_000];
export const faultOffsetUs = (seed: number): number => FAULT_OFFSETS_US[seed % FAULT_OFFSETS_US.length];

export interface ReportSize {
  /** The components into which faults are injected: all that can fail. */
  parts: Part[];
  /** The most seeds with which a fault is tried. */
  seeds: number;
  fromUs: number;
  toUs: number;
  /** A run at full size has enough of the rarest requests to tell whether they are affected. */
  hasEnoughRequests: boolean;
  /** The limit on the events of one run with a fault. */
  mostEvents: number;
  /** The length of a load test, and the limit on its events. */
  loadTest: NonNullable<Survey['loadTest']>;
  /** How time was saved, in a sentence each. */
  cuts: string[];
}

export interface SizingInputs {
  warmUpSec: number;
  faultSec: number;
  limitUs: number;
  budget: number;
  /** The factor by which the system of the survey was scaled down. */
  scale: number;
}

/** The usual time for a fault, or a multiple of it if that gives enough requests of a rare class. */
function faultSecFor(
  { parts, eventsPerSec, rarestPerSec }: Survey,
  { faultSec, budget, scale }: SizingInputs,
): number {
  if (rarestPerSec * faultSec >= RARE.below) return faultSec;
  const affordableSec =
    (RARE.budgets * budget) / (eventsPerSec * scale * parts.flatMap(faultsToInject).length);
  const sec =
    FAULT_SEC * Math.floor(Math.min(RARE.wanted / rarestPerSec, RARE.mostSec, affordableSec) / FAULT_SEC);
  return rarestPerSec * sec >= DURING_FAULT.unaffected ? Math.max(faultSec, sec) : faultSec;
}

/** A heavy system that cannot be scaled down gets fewer seeds, a shorter warm-up and shorter load tests. */
export function sizeReport(survey: Survey, inputs: SizingInputs): ReportSize {
  const { parts, eventsPerSec, rarestPerSec } = survey;
  const { warmUpSec, limitUs, budget, scale } = inputs;
  const faultSec = faultSecFor(survey, inputs);
  const limitSec = limitUs / US_PER_S;
  const affordableSec = budget / eventsPerSec;
  const fit = (sec: number, least: number, most: number): number =>
    scale > 1 ? most : Math.max(least, Math.min(most, Math.floor(sec)));
  const loadSec = fit(
    affordableSec / (RUNS_PER_COMPONENT * parts.length) - limitSec,
    MIN_LOAD_SEC,
    FAULT_SEC,
  );
  const fromSec = fit(affordableSec / 20, 1, warmUpSec);
  const secPerSeed = parts.flatMap(faultsToInject).length * (faultSec + limitSec);
  const eventsFor = (sec: number, margin: number): number =>
    Math.max(budget / 25, margin * eventsPerSec * (sec + limitSec));
  return {
    parts,
    seeds: fit(1.5 + (BUDGET_SHARES.seeds * affordableSec) / secPerSeed, 1, SEEDS),
    fromUs: fromSec * US_PER_S,
    toUs: (fromSec + faultSec) * US_PER_S,
    hasEnoughRequests: rarestPerSec * faultSec >= DURING_FAULT.unaffected,
    mostEvents: eventsFor(faultSec, MAX_FAULT_EVENTS),
    loadTest: { holdUs: loadSec * US_PER_S, mostEvents: eventsFor(loadSec, 3) },
    cuts: fromSec < warmUpSec ? [`The system warmed up for ${fromSec} s instead of ${warmUpSec} s.`] : [],
  };
}
