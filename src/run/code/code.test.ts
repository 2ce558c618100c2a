/** The three questions of the Code panel agree with each other, and leave the run on screen as it is. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Simulation } from '../../kernel/simulation';
import { RunStopped } from '../../kernel/events/stopped';
import { US_PER_S } from '../../kernel/shared/time';
import { lab as evictionLab } from '../../labs/cache-eviction/lab';
import { lab } from '../../labs/retries/lab';
import { shownFunctionsOf } from '../../labs/testing/lit-code';
import { openLab } from '../../labs/testing/open-lab';
import { experimentOf, runFor, worldOf } from '../../labs/testing/runs';
import { stepForward } from '../stepping/index';
import { countBranches } from './branch-counts';
import { explainLatest } from './explain';
import { findNextRun } from './next-run';

const functions = await shownFunctionsOf('retries');
const keys = functions.map(({ key }) => key);
const spend = 'patterns/retrying/budget.ts#spend';
const { inputs, knobs } = experimentOf(lab, 'budget');
const storm = (seconds: number) => runFor(lab, seconds, { inputs, knobs, lookMs: 3 });

describe('the code of a run', () => {
  it('is explained, counted and searched without a change to the run', () => {
    const session = storm(6);
    const before = worldOf(session);
    expect(explainLatest(session, keys)).not.toBeNull();
    countBranches(session, session.playheadUs, keys, 0);
    findNextRun(session, session.playheadUs, { key: spend, probe: null });
    expect(worldOf(session)).toEqual(before);
  });

  it('is explained in the same way after a rewind', () => {
    const session = storm(6);
    const [first, { events }] = [explainLatest(session, keys), session.sim.world];
    session.advance(8 * US_PER_S);
    expect(explainLatest(session, keys, events)).toEqual(first);
    session.seek(6 * US_PER_S);
    expect(explainLatest(session, keys)).toEqual(first);
  });

  it('has nothing to explain before the first call', () => {
    expect(explainLatest(storm(1), [spend])).toBeNull();
  });

  it('is counted as often as the search finds it, call after call @slow', () => {
    const [counted, searched] = [storm(5), storm(5)];
    countBranches(counted, counted.playheadUs, keys, 0);
    let calls = 0;
    for (let found = 0; found < 20; found++) {
      const { next } = findNextRun(searched, searched.playheadUs, { key: spend, probe: null });
      if (!next) throw new Error('The storm has ended.');
      searched.returnTo(next.events, next.us);
      const explained = explainLatest(searched, [spend]);
      expect(explained?.event).toBe(next.events);
      calls += explained?.called[spend] ?? 0;
    }
    counted.returnTo(searched.sim.world.events, searched.playheadUs);
    const counts = countBranches(counted, counted.playheadUs, keys, 0);
    expect([counts.sinceUs, counts.functions[spend]?.calls]).toEqual([5 * US_PER_S, calls]);
  });

  it('is counted on through a new fault, and anew after a rewind or in a new round', () => {
    const session = storm(5);
    const count = (round: number) => countBranches(session, session.playheadUs, keys, round);
    count(0);
    session.act({ action: 'crash', target: 'api', args: [] });
    session.advance(6 * US_PER_S);
    expect(count(0).sinceUs).toBe(5 * US_PER_S);
    expect(count(0).functions[spend]?.calls).toBeGreaterThan(0);
    session.seek(5.5 * US_PER_S);
    expect(count(0)).toMatchObject({ sinceUs: 5.5 * US_PER_S, functions: { [spend]: { calls: 0 } } });
    session.advance(6 * US_PER_S);
    expect(count(1)).toMatchObject({ sinceUs: 6 * US_PER_S, functions: { [spend]: { calls: 0 } } });
  });

  it.each([
    ['lru', 'onLruAccess', 'lfu.ts#onLfuAccess'],
    ['lfu', 'onLfuAccess', 'lru.ts#onLruAccess'],
  ])('is that of the cache under %s, not of its shadow caches', (policy, own, other) => {
    const session = runFor(evictionLab, 5, { knobs: { 'cache.policy': policy }, lookMs: 3 });
    expect(explainLatest(session, [`patterns/cache/${policy}.ts#${own}`])?.node).toBe('cache');
    expect(explainLatest(session, [`patterns/cache/${other}`])).toBeNull();
  });

  it('is counted in samples when the run is too fast to follow', () => {
    const session = storm(5);
    const count = () => structuredClone(countBranches(session, session.playheadUs, keys, 0));
    expect(count().isSample).toBe(false);
    const calls = [1, 2].map(() => {
      session.seekEvent(session.sim.world.events + 200_001);
      const { sinceUs, isSample, functions: counts } = count();
      expect([sinceUs, isSample]).toEqual([5 * US_PER_S, true]);
      return Object.values(counts).reduce((sum, one) => sum + (one?.calls ?? 0), 0);
    });
    expect(calls[0]).toBeGreaterThan(0);
    expect(calls[1]).toBeGreaterThan(calls[0]);
  });

  it('is searched from the event on screen, when the playhead is beyond it', () => {
    const [session, place] = [storm(5), { key: spend, probe: null }];
    const { events } = session.sim.world;
    const { next } = findNextRun(session, session.playheadUs, place);
    session.advance(6 * US_PER_S);
    expect(next?.events).toBeLessThan(session.sim.world.events);
    expect(findNextRun(session, session.playheadUs, place, events).next).toEqual(next);
  });

  it('is searched for the earliest call of any function', () => {
    const session = storm(5);
    for (let left = 10; left > 0; left--) {
      const { next } = findNextRun(session, session.playheadUs, { keys });
      if (!next) throw new Error('The storm has ended.');
      const { events } = session.sim.world;
      session.returnTo(next.events, next.us);
      expect(explainLatest(session, keys)?.event).toBe(next.events);
      expect(explainLatest(session, keys, next.events - 1)?.event).toBeLessThanOrEqual(events);
    }
  });

  it('is searched no further than the run can go', () => {
    const session = storm(1);
    const failing = vi.spyOn(Simulation.prototype, 'advance').mockImplementation(() => {
      throw new RunStopped(session.sim, new Error('An event failed.'));
    });
    onTestFinished(() => {
      failing.mockRestore();
    });
    expect(findNextRun(session, session.playheadUs, { key: spend, probe: null })).toEqual({
      next: null,
      searchedUs: 0,
    });
  });

  it.each(['saga', 'two-phase-commit'])('is about the operation that the steps of %s follow', async (id) => {
    const session = runFor((await openLab(id)).lab, 5, { lookMs: 3 });
    const shown = (await shownFunctionsOf(id)).map(({ key }) => key);
    let earlierCalls = 0;
    for (let [left, step] = [60, stepForward(session, null)]; step && left > 0; left--) {
      const explained = explainLatest(session, shown, step.event, step.of);
      if (explained) expect(explained.operation).toBe(step.of);
      if (explained && explained.event < step.event) earlierCalls++;
      step = stepForward(session, step.follows);
    }
    expect(earlierCalls).toBeGreaterThan(0);
  });

  it('says how far it has searched when a place is never reached', () => {
    const session = runFor(lab, 1, { knobs: { 'clients.ratePerSec': 5 } });
    const found = findNextRun(session, session.playheadUs, { key: spend, probe: null });
    expect(found).toEqual({ next: null, searchedUs: 60 * US_PER_S });
  });
});
