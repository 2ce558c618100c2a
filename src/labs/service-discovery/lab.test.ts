/**
 * Results that this lab must show, with exact numbers. The tests of every lab come first.
 * Sources:
 * - SD-1: computed.
 * - SD-2: published in repository Netflix/eureka, `Lease.java`, `AbstractInstanceRegistry.java`.
 */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../kernel/network/message';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_MS } from '../../kernel/shared/time';
import type { Beliefs } from '../../nodes/display/view';
import { snapshotNode } from '../../run/cards/summaries';
import type { Session } from '../../run/session';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { changesOf, entriesOf, traced } from '../testing/traces';
import { lab } from './lab';

// By default no call takes the link from app to balancer.
await testLab('service-discovery', { app: { 'app.calls': 'balancer' } });

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };
const DELAY_MS = 60;

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const mean = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0) / values.length;
const withSeed = (seed: number) => ({ ...lab, scenario: { ...lab.scenario, seed } });
const errorsOf = (session: Session, fromSec?: number): number =>
  runViewOf(session).count('errorsPerSec', fromSec);

/** The time of the last such message, in milliseconds. */
function lastSentMs(sim: Simulation, fits: (message: Message) => boolean): number {
  return (
    (entriesOf(sim, 'send').findLast(({ subject }) => fits(subject as Message))?.atUs ?? NaN) / US_PER_MS
  );
}

describe('GT SD-1: without a sweep interval', BUSY, () => {
  it('a crash is noticed between T − I and T later, evenly spread, and one delay', () => {
    const knobs = { 'registry.sweepMs': 0, 'users.ratePerSec': 0 };
    // Crashes at the middles of 30 equal parts of one heartbeat interval.
    const delays = seeds(30).map((part) => {
      const crashMs = 2950 + 100 * part;
      const [first] = changesOf(traced(lab, 13, knobs, [`${crashMs}ms crash s2`]), 's2');
      return parseFloat(first) - crashMs;
    });
    expect(delays).toEqual(seeds(30).map((part) => 9000 + DELAY_MS + 50 - 100 * part));
    expect(mean(delays)).toBe(9000 - 3000 / 2 + DELAY_MS);
  });

  it('a healthy instance is removed when k heartbeats in a row are lost: p^k (1 − p) of all', () => {
    const [p, lesson] = [0.3, 30_000];
    // The lease ends just before the third heartbeat, so k = 2.
    const knobs = { 'registry.sweepMs': 0, 'registry.leaseMs': 2900, 'instances.heartbeatMs': 1000 };
    const quiet = { 'users.ratePerSec': 0, 'callers.fetchMs': 600_000, 'registry.cacheMs': 0 };
    const inputs = ['s1', 's2', 's3'].map((id) => `0s loss ${id}->registry 30%`);
    const run = runViewOf(runFor(lab, lesson / 3, { knobs: { ...knobs, ...quiet }, inputs }));
    // A removed instance needs a heartbeat and a registration to return, so it is listed a little less than always.
    const listed = run.mean('registry.listed') / 3;
    const rate = run.count('registry.evictions') / lesson;
    expect(rate).toBeGreaterThan(listed * p * p * (1 - p) * 0.95);
    expect(rate).toBeLessThan(p * p * (1 - p) * 1.05);
  });
});

describe('a crashed instance', BUSY, () => {
  const TERMS = {
    'registry.leaseMs': 9000,
    'registry.sweepMs': 6000,
    'registry.cacheMs': 3000,
    'callers.fetchMs': 3000,
  };

  /** The time from the last heartbeat of s2 to the last request to it, for many phases of the timers. */
  function askedMs(knobs: KnobValues, count: number): number[] {
    return seeds(count).map((seed) => {
      const all = { 'users.ratePerSec': 20, 'instances.heartbeatMs': 1000, ...knobs };
      const sim = traced(withSeed(seed), 40, all, [`${1500 + ((seed * 1000) % 6000)}ms crash s2`]);
      const lessonStepMs = lastSentMs(sim, ({ from, type }) => from === 's2' && type === 'heartbeat');
      return lastSentMs(sim, ({ to, role }) => to === 's2' && role === 'request') - lessonStepMs;
    });
  }

  it('is asked for at most lease + sweep + answer cache + fetch + two delays: 21 s and those', () => {
    const times = askedMs({}, 60);
    expect(Math.max(...times)).toBeLessThanOrEqual(21_000 + 2 * DELAY_MS);
    // No three of the terms would be enough.
    expect(Math.max(...times)).toBeGreaterThan(18_000 + 2 * DELAY_MS);
  });

  it.each(Object.keys(TERMS))(
    '%s is a knob, and alone decides the time when the others are short',
    (target) => {
      expect(lab.mainKnobs).toContain(target);
      const short = Object.fromEntries(Object.keys(TERMS).map((term) => [term, 100]));
      const knobs = { ...short, 'registry.leaseMs': 1200, [target]: 12_000 };
      const boundMs = Object.values(knobs).reduce((sum, ms) => sum + ms, 2 * DELAY_MS);
      const longest = Math.max(...askedMs(knobs, 6));
      expect(longest).toBeLessThanOrEqual(boundMs);
      expect(longest).toBeGreaterThan(6000);
    },
  );

  it('GT SD-2: is asked for at most 30 s when a renewed lease counts twice', () => {
    const times = askedMs({ 'registry.countsTwice': true }, 12);
    expect(Math.max(...times)).toBeLessThanOrEqual(30_000 + 2 * DELAY_MS);
    expect(Math.max(...times)).toBeGreaterThan(21_000 + 2 * DELAY_MS);
  });

  it('costs far fewer requests when callers retry and probe', () => {
    const inputs = ['5s crash s2'];
    const careful = runFor(lab, 25, { inputs, knobs: { 'app.retry': true, 'balancer.probes': true } });
    expect(errorsOf(careful)).toBeLessThan(errorsOf(runFor(lab, 25, { inputs })) / 4);
  });
});

describe('an instance that deregisters', BUSY, () => {
  /** Failed requests for many phases of cache and fetch. */
  const failures = (drainMs: number, count: number): number[] =>
    seeds(count).map((seed) => {
      const inputs = [`${1000 + (3000 * seed) / count}ms do s2 shutDown`];
      const session = runFor(lab, 13, { seed, inputs, knobs: { 'instances.drainMs': drainMs } });
      expect(session.sim.node('s2').up).toBe(false);
      return errorsOf(session);
    });

  it('and drains for longer than cache + fetch + delays fails no request', () => {
    // Three delays: the news to the registry, the list to a caller, the last request. Then that request is served.
    expect(Math.max(...failures(6000 + 3 * DELAY_MS + 300, 30))).toBe(0);
  });

  it('and stops at once fails about rate ÷ n × (cache + fetch) ÷ 2 @slow', () => {
    const expected = ((30 / 3) * (3 + 3)) / 2;
    // The standard error of this mean is 1.1, and the delays add 2.
    expect(Math.abs(mean(failures(0, 120)) - expected)).toBeLessThan(5);
  });
});

describe('while the registry is down', BUSY, () => {
  const run = runViewOf(sharedRun(lab, experimentOf(lab, 'registry-down')));

  it('callers go on', () => {
    expect(run.count('errorsPerSec', 0, 14)).toBe(0);
    for (const id of ['balancer', 'app'])
      expect(run.rate(`${id}.requests.completed`, 9, 14)).toBeGreaterThan(10);
  });

  it('a new instance gets nothing, and its share once the registry is back', () => {
    expect(run.count('s4.requests.arrived')).toBe(0);
    const back = runFor(lab, 30, { inputs: ['5s..15s crash registry', '7s join s4'] });
    expect(runViewOf(back).rate('s4.requests.arrived', 25)).toBeGreaterThan(5);
    expect(errorsOf(back)).toBe(0);
  });

  it.each(['balancer', 'app'])('%s has no list after a restart', (id) => {
    const after = runViewOf(runFor(lab, 15, { inputs: ['5s crash registry', `7s..8s crash ${id}`] }));
    expect(after.count(`${id}.requests.arrived`, 9)).toBeGreaterThan(50);
    expect(after.count(`${id}.requests.completed`, 9)).toBe(0);
  });

  it('a registry that answers right after its restart empties the copies', () => {
    const inputs = ['5s..7s crash registry'];
    expect(errorsOf(runFor(lab, 20, { inputs, knobs: { 'registry.warmUpMs': 0 } }))).toBeGreaterThan(50);
  });
});

describe('the empty answer', BUSY, () => {
  const inputs = ['3s do registry delayUpdate'];
  const mistake = { 'registry.takesOlderPlans': true };

  it('fails all requests of a caller that believes it, and none of one that keeps its list', () => {
    const run = runViewOf(runFor(lab, 25, { inputs, knobs: { ...mistake, 'app.keepsLastList': true } }));
    expect(run.count('balancer.requests.rejected', 15)).toBe(run.count('balancer.requests.arrived', 15));
    expect(run.count('balancer.requests.rejected', 15)).toBeGreaterThan(100);
    expect(run.count('app.requests.failed')).toBe(0);
    expect(run.count('app.requests.completed', 15)).toBeGreaterThan(100);
    expect(run.mean('registry.listed')).toBe(3);
  });

  it('does not come when the age of an update is checked, and ends with a repair', () => {
    expect(errorsOf(runFor(lab, 20, { inputs }))).toBe(0);
    const repaired = runFor(lab, 30, { knobs: mistake, inputs: [...inputs, '20s do registry repair'] });
    expect(runViewOf(repaired).count('throughputPerSec', 15, 20)).toBe(0);
    expect(errorsOf(repaired, 24)).toBe(0);
  });
});

describe('after the crash of s2', BUSY, () => {
  it.each([
    [12, 'registry has not noticed yet and still lists s2', ['bad', 'bad', 'bad', 'bad']],
    [21, 'registry has evicted s2, but its response cache still has it', ['muted', 'bad', 'bad', 'bad']],
    [23, 'balancer still has s2 in its cached list', ['muted', 'muted', 'bad', 'bad']],
    [30, 'fetched a list without s2', ['muted', 'muted', 'muted', 'muted']],
  ])('line and table agree at %d s: %s', (sec, words, tones) => {
    const session = runFor(lab, sec, { inputs: ['10s crash s2'] });
    const { sim } = session;
    const { picture } = snapshotNode<Beliefs>(sim, sim.node('registry'), { name: 'beliefs', ask: null });
    expect(picture?.truths?.map(({ says }) => says)).toEqual(['runs', 'down', 'runs']);
    expect(picture?.believers?.map(({ holds }) => holds[1].tone)).toEqual(tones);
    expect(textOf(narrate(session)?.parts ?? [])).toContain(words);
  });
});

it('a registry that is cut off loses one instance with each sweep when sweeps are limited', () => {
  const timesOf = (limitsSweep: boolean): number[] => {
    const knobs = { 'registry.limitsSweep': limitsSweep };
    const run = runViewOf(runFor(lab, 36, { inputs: ['1s isolate registry'], knobs }));
    return Array.from({ length: 36 }, (_, sec) => run.count('registry.evictions', sec, sec + 1)).filter(
      Boolean,
    );
  };
  expect(timesOf(true)).toEqual([1, 1, 1]);
  expect(Math.max(...timesOf(false))).toBeGreaterThan(1);
});
