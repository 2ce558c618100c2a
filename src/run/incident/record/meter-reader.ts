/** Turns the values of the meters into rows: the growth of counters, and levels that stay unusually high. */
import type { Simulation } from '../../../kernel/simulation';
import { holderOf, isUnusual, readMeter, whyHigh, type Meter } from './meters';
import { addTo, type Tally } from './tally';

/** What is known of a level. */
export interface LevelWatch {
  /** Its peak before the first action, and the ids of the reasons that nodes gave for it then. */
  usualPeak: number;
  usualReasons: string[];
  /** For how many samples in a row it has been high. */
  streak: number;
}

/** A level counts after this many samples, so that a short peak does not. */
const MIN_STREAK = 5;

export function isHigh({ streak }: LevelWatch): boolean {
  return streak >= MIN_STREAK;
}

interface Reading {
  sim: Simulation;
  tally: Tally;
  meter: Meter;
  index: number;
  nowUs: number;
}

/** @param fault the input that was applied since the last reading, if any */
export function readGrowth({ sim, tally, meter, index, nowUs }: Reading, fault: string): void {
  const { topic } = meter;
  const growth = readMeter(sim.world, meter) - tally.values[index];
  tally.values[index] += growth;
  if (growth === 0) return;
  const times = { fromUs: nowUs, toUs: nowUs };
  addTo(tally, `${topic} ${fault}`, growth, {
    type: 'growth',
    topic,
    meter: index,
    count: 0,
    fault,
    ...times,
  });
}

/** Reads a level between two samples, so that its peak is never below what the charts show. */
export function readPeak({ sim, tally, meter, index }: Reading): void {
  const row = tally.rows.get(meter.topic);
  tally.values[index] = readMeter(sim.world, meter);
  if (row) row.count = Math.max(row.count, tally.values[index]);
}

/** A level is high if it is far above the baseline, or above it for a reason that is new. */
export function sampleLevel(
  { sim, tally, meter, index, nowUs }: Reading,
  watch: LevelWatch,
  isBaseline: boolean,
): void {
  const { model, world } = sim;
  const level = readMeter(world, meter);
  const wait = level > 0 ? whyHigh(model, world, meter) : null;
  const isNewReason = wait !== null && !watch.usualReasons.includes(wait.reason);
  const hasFallen = level < tally.values[index];
  const base = isHigh(watch) ? tally.firstValues[index] : 0;
  tally.values[index] = level;
  if (isBaseline) {
    watch.usualPeak = Math.max(watch.usualPeak, level);
    if (isNewReason) watch.usualReasons.push(wait.reason);
    return;
  }
  watch.streak =
    (isNewReason && level > watch.usualPeak) || isUnusual(meter, level, watch.usualPeak)
      ? watch.streak + 1
      : 0;
  if (!isHigh(watch)) return;
  const row = addTo(tally, meter.topic, 0, {
    ...{
      type: 'level',
      topic: meter.topic,
      meter: index,
      base,
      holder: -1,
      reasons: {} as Record<string, number>,
    },
    ...{ count: 0, fromUs: nowUs, toUs: nowUs, fault: '' },
  });
  if (level > row.count) Object.assign(row, { count: level, holder: holderOf(world, meter) });
  if (wait && !hasFallen) row.reasons[wait.says] = (row.reasons[wait.says] ?? 0) + 1;
}
