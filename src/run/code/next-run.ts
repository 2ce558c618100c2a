/** Finds the next event that reaches a place in a shown function, or that calls any of several. */
import { US_PER_S } from '../../kernel/shared/time';
import type { TraceSource } from '../history/past';
import { Counters } from './counter';
import { SideRun } from './side-run';
import type { CodeTarget, NextRun } from './types';

/** The search ends at whichever limit comes first. The second keeps a busy lab's worker responsive. */
const WITHIN_US = 60 * US_PER_S;
const MAX_EVENTS = 150_000;

/** @param after the event on screen, where a protocol step has moved the playhead beyond it */
export function findNextRun(
  source: TraceSource,
  playheadUs: number,
  target: CodeTarget,
  after = Infinity,
): NextRun {
  const run = new SideRun(source, source.sim.world);
  if (after < run.events) run.returnTo(after);
  const [keys, probe] = 'keys' in target ? [target.keys, null] : [[target.key], target.probe];
  const counters = new Counters(keys);
  const counts = Object.values(counters.counts);
  const searchedUs = (): number => Math.max(0, run.sim.world.nowUs - playheadUs);
  for (let left = MAX_EVENTS; left > 0; left--) {
    if (run.advance(counters.tracer, 1, playheadUs + WITHIN_US) === 0)
      return { next: null, searchedUs: run.isStopped ? searchedUs() : WITHIN_US };
    if (counts.some(({ calls, runs }) => (probe === null ? calls > 0 : runs[probe] !== undefined))) {
      const { events, nowUs } = run.sim.world;
      return { next: { events, us: nowUs }, searchedUs: searchedUs() };
    }
  }
  return { next: null, searchedUs: searchedUs() };
}
