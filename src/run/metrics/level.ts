/** The course of a harm that is a level or a duration. The story chart draws it as a band. */
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import type { Counted } from '../../scenario/beats';
import type { Session } from '../session';
import { isSampled, measure } from './measure';
import { metricsOf } from './metrics-of';
import { clientsIn, waitLines } from './waits';

/** A counter of time is brought up to date at least this often while its state lasts. */
const COUNTED_WITHIN_US = 500_000;

/** Tells whether a harm is the time for which a state has lasted. */
export function isDuration({ stat, metric }: Counted): boolean {
  return stat === 'count' && metric.endsWith('Ms');
}

/**
 * Pairs of seconds and values; null for a harm that is counted. A duration is 1 while its state lasts.
 * @param sinceUs the trouble, of which nothing shows before it
 */
export function levelLine(
  session: Session,
  counted: Counted,
  { fromUs, toUs, stepUs }: { fromUs: number; toUs: number; stepUs: number },
  sinceUs: number,
): number[] | null {
  const { model, sim, playheadUs } = session;
  const { stat, earlier, metric } = counted;
  if (stat === 'broken' || (stat === 'count' && !isDuration(counted))) return null;
  const endUs = Math.min(toUs, playheadUs);
  if (metric === 'responseTimeMs') {
    const { metrics } = sim.world;
    const ask = { fromUs, toUs: endUs, stepUs, nodes: clientsIn(metrics), without: 'unanswered' as const };
    return waitLines(metrics, playheadUs, ask)[1];
  }
  const names = metricsOf(model, metric);
  const times: number[] = [];
  for (let us = (Math.floor(fromUs / stepUs) + 1) * stepUs; us < endUs + stepUs; us += stepUs)
    times.push(Math.min(us, endUs));
  const hasSamples = isSampled(session, names);
  const values = times.map((us, i) => {
    // A histogram's window counts whole, also its part after the trouble.
    const untilUs = hasSamples && us <= sinceUs ? Math.min(us, sinceUs - (sinceUs % US_PER_S)) : us;
    return measure(session, stat, names, untilUs - (us - (times[i - 1] ?? us - stepUs)), untilUs);
  });
  const wider = earlier === undefined ? [] : metricsOf(model, earlier);
  for (let i = times.length - 2; wider.length > 0 && times[i] > sinceUs; i--) {
    const then = measure(session, 'last', wider, times[i] - stepUs, times[i]);
    values[i] = Math.max(values[i], Math.min(values[i + 1], then));
  }
  const shown = stat === 'count' ? lasting(values, times, stepUs) : values;
  return times.flatMap((us, i) => [us / US_PER_S, shown[i]]);
}

/** Milliseconds are counted in lumps, after they have passed. So each lump is spread over the time before it. */
function lasting(counts: readonly number[], times: readonly number[], stepUs: number): number[] {
  const newest = counts.findLastIndex((count) => count > 0);
  const goesOn = newest >= 0 && times[times.length - 1] - times[newest] < COUNTED_WITHIN_US;
  const stepMs = stepUs / US_PER_MS;
  const shown = counts.map(() => 0);
  for (let i = counts.length - 1, leftMs = 0; i >= 0; i--) {
    // A lump may come at the very start of its step, and then belongs to the steps before.
    if (counts[i] > 0) leftMs = counts[i] + stepMs;
    shown[i] = Number(leftMs > 0 || (goesOn && i > newest));
    leftMs = Math.max(0, leftMs - stepMs);
  }
  return shown;
}
