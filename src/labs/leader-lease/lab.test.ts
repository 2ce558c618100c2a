/**
 * Results that this lab must show, with exact numbers. The tests of every lab come first.
 * Source of P-13: computed.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import type { World } from '../../kernel/world';
import { chartData } from '../../run/metrics/charts';
import { runViewOf } from '../../run/metrics/view';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { LATENCY_KNOB } from '../../scenario/model/link-settings';
import { builtIn } from '../../scenario/model/parts';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, inputsOf, runFor } from '../testing/runs';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('leader-lease');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 600_000 };

/** No jobs and no readers: only the nodes run. */
const QUIET: KnobValues = { 'nodes.everyMs': 600_000, 'web.ratePerSec': 0 };

function leaderOf({ nodes }: Readonly<World>): string | undefined {
  return nodes.find(({ up, mode }) => up && mode === 'holding')?.id;
}

function bare(knobs: KnobValues, seed: number, invariants: readonly string[] = []): Simulation {
  return new Simulation(buildModel(builtIn, lab.scenario, { ...QUIET, ...knobs }, seed, invariants), {
    without: ['windows', 'hash'],
  });
}

describe('the lab at rest', BUSY, () => {
  it('n1 leads, all experiments rest on that', () => {
    const session = runFor(lab, 7);
    expect(leaderOf(session.sim.world)).toBe('n1');
    expect(runViewOf(session).rate('storage.writes', 2, 7)).toBeCloseTo(5, 0);
  });
});

describe('GT P-13: how long nobody leads after a crash', BUSY, () => {
  const CRASHES = isLong ? 5_000 : 400;

  /**
   * Time from a crash of the leader, at a random moment between two renewals, until another node leads, in seconds.
   */
  function failoverSec(knobs: KnobValues, renewSec: number, seed: number): number {
    const sim = bare(knobs, seed);
    sim.advance(2 * renewSec * US_PER_S);
    while (leaderOf(sim.world) === undefined) sim.advance(sim.world.nowUs + renewSec * US_PER_S);
    const leader = String(leaderOf(sim.world));
    const { nowUs } = sim.world;
    // The other nodes restart, so that their checks do not depend on the leader's renewals. The times of the crashes
    // are spread evenly between two renewals.
    const others = sim.model.nodes.filter(({ id, present }) => present && /^n/.test(id) && id !== leader);
    const restarts = others.map(({ id }) => `${nowUs + 1}us..${nowUs + 2}us crash ${id}`);
    const share = (seed * 0.618_033_988_75) % 1;
    const crashUs = nowUs + Math.round((10 + renewSec * share) * US_PER_S);
    sim.setInputs(inputsOf([...restarts, `${crashUs}us crash ${leader}`]));
    sim.advance(crashUs);
    expect(leaderOf(sim.world)).toBeUndefined();
    while (leaderOf(sim.world) === undefined) sim.step();
    return (sim.world.nowUs - crashUs) / US_PER_S;
  }

  it.each([
    [15, 2, 2, 2, 14.667, 16.4],
    [10, 3, 1, 3, 8.75, null],
    [30, 10, 5, 1, 27.5, 34],
  ])(
    'lease %i s, renewal %i s, look %i s, %i others: %f s on average',
    (ttl, renew, look, others, mean, p99) => {
      const knobs = {
        [LATENCY_KNOB]: 0,
        'store.serviceTimeMs': 0,
        'nodes.present': others + 1,
        'nodes.ttlMs': ttl * 1000,
        'nodes.trustMs': ttl * 1000,
        'nodes.renewMs': renew * 1000,
        'nodes.retryMs': look * 1000,
      };
      const times = Array.from({ length: CRASHES }, (_, i) => failoverSec(knobs, renew, i + 1)).sort(
        (a, b) => a - b,
      );
      const average = times.reduce((sum, time) => sum + time, 0) / CRASHES;
      const variance = times.reduce((sum, time) => sum + (time - average) * (time - average), 0) / CRASHES;
      expect(Math.abs(average - mean)).toBeLessThan(4 * Math.sqrt(variance / CRASHES));
      expect(times[CRASHES - 1]).toBeLessThanOrEqual(ttl + look);
      expect(times[0]).toBeGreaterThanOrEqual(ttl - renew);
      if (p99 !== null) expect(Math.abs(times[Math.floor(0.99 * CRASHES)] - p99)).toBeLessThan(0.03 * p99);
    },
  );
});

describe('at most one node believes to lead', BUSY, () => {
  const SEEDS = isLong ? 5_000 : 200;
  const faults = [
    '8s..15s pause n1',
    '8s..15s cut n1<->store',
    '8s..15s cut store->n1',
    '8s..30s latency n2<->store 450ms',
    '8s..30s loss n1<->store 60%',
    '8s..9s crash store',
    '8s..15s skew n1 -1h',
  ];

  /** @returns the number of seeds with two leaders while the clock of n1 ran at this rate */
  function splitIn(seeds: number, rate: number, knobs: KnobValues = {}): number {
    let split = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const sim = bare(knobs, seed, lab.invariants);
      sim.setInputs(inputsOf([`7s drift n1 ${rate}`, faults[seed % faults.length]]));
      sim.advance(30 * US_PER_S);
      if (invariantStatuses(sim)[0].brokenAtUs >= 0) split++;
    }
    return split;
  }

  it('whatever pauses, is lost or late, while clocks run less than 5 ÷ 4 apart', () => {
    expect(splitIn(SEEDS, 1)).toBe(0);
    expect(splitIn(SEEDS, 0.81)).toBe(0);
  });

  it('and two do when they run further apart, or when a leader waits to be told @slow', () => {
    expect(splitIn(140, 0.6)).toBeGreaterThan(3);
    expect(splitIn(140, 1, { 'nodes.ignoresClock': true })).toBeGreaterThan(3);
  });
});

describe('all die, and two others start', BUSY, () => {
  it('one of them leads within the lease and a look, whenever that happens', () => {
    for (let seed = 1; seed <= 100; seed++) {
      const sim = bare({ [LATENCY_KNOB]: 0, 'store.serviceTimeMs': 0 }, seed);
      const atSec = 6 + (seed % 20) / 10;
      const all = [1, 2, 3].map((n) => `${atSec}s crash n${n}`);
      sim.setInputs(inputsOf([...all, ...[4, 5].map((n) => `${atSec}s join n${n}`)]));
      sim.advance((atSec + 5 + 0.5) * US_PER_S);
      expect(['n4', 'n5']).toContain(leaderOf(sim.world));
    }
  });
});

describe('a clock that jumps', BUSY, () => {
  it.each(['10s', '-10s', '1h'])(
    'by %s keeps the leader from its jobs no longer than a renewal takes',
    (by) => {
      const view = runViewOf(runFor(lab, 20, { inputs: [`7s skew n1 ${by}`] }));
      expect(view.rate('storage.writes', 10, 20)).toBeCloseTo(5, 0);
      expect(view.held('one-lease-holder')).toBe(true);
    },
  );
});

describe('the chart of who leads', BUSY, () => {
  /** The number of half seconds in which two or more nodes began jobs. */
  function sharedIn(id: string): number {
    const experiment = experimentOf(lab, id);
    const { model, sim, playheadUs } = sharedRun(lab, experiment);
    const spec = lab.charts.find((chart) => chart.id === 'leaders');
    if (!spec) throw new Error('There is no such chart.');
    const { lines } = chartData(model, sim.world.metrics, spec, 0, playheadUs, US_PER_S / 2);
    const points = lines[0].points.length / 2;
    const busy = (point: number): number =>
      lines.filter((line) => (line.points[2 * point + 1] ?? 0) > 0).length;
    return Array.from({ length: points }, (_, point) => busy(point)).filter((nodes) => nodes > 1).length;
  }

  it('shows two where two lead, and one where the old leader only sleeps', () => {
    expect(sharedIn('pause')).toBe(0);
    expect(sharedIn('no-fence')).toBeGreaterThan(8);
  });
});

describe('figures of the story', BUSY, () => {
  it.each([
    ['cut', 'one-lease-holder', true, '*One holder at a time* at'],
    ['no-fence', 'no-update-undone', false, '*No update is lost* at'],
    ['slow-clock', 'one-lease-holder', false, 'violates the first at'],
  ])('%s breaks %s when it says, with the seed of the lab', (id, invariant, beside, words) => {
    const [atSec, never] = [beside, !beside].map((which) => {
      const { sim } = sharedRun(lab, experimentOf(lab, id), which);
      return invariantStatuses(sim)[lab.invariants.indexOf(invariant)].brokenAtUs / US_PER_S;
    });
    expect(story).toContain(`all with seed ${lab.scenario.seed}`);
    expect(story).toContain(`${words} ${atSec.toFixed(1)} s`);
    expect(never).toBeLessThan(0);
  });
});
