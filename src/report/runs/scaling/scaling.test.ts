import { describe, expect, it } from 'vitest';
import { SHOP } from '../../../builder/testing/draw';
import { part, systemOf, team } from '../../../labs/testing/own-system';
import { buildModel, type KnobValues } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import type { Report } from '../../shared/findings';
import { makeReport } from '../../shared/report';
import { NO_REPORT } from '../../shared/report-words';
import type { RunJob, Trial } from '../../shared/jobs';
import { buildScenario, inThreadRunner, planOf, resultOf } from '../../testing/breaking';
import { runFault } from '../../testing/incidents';
import { estimateHitRatio } from './cache-fidelity';
import { chooseFactor, scaleDown } from './scale-down';
import { findSizeEffect } from '../../shared/size-effects';
import { SCALABLE_KINDS, sizeClassOf } from './sizes';

const BUSY = { timeout: 300_000 };

const system = (ratePerSec: number, api: KnobValues, db: KnobValues = {}): Scenario =>
  systemOf(
    part('clients', 'traffic-source', { to: 'lb', ratePerSec, timeoutMs: 500 }),
    part('lb', 'balancer', { servers: 'api' }),
    team('api', 2, 'service', { workers: 400, queueCapacity: 800, serviceTimeMs: 4, data: 'db', ...api }),
    part('db', 'database', { workers: 640, serviceTimeMs: 1, ...db }),
  );
const factorOf = (scenario: Scenario): number => chooseFactor(buildModel(builtIn, scenario), scenario);

it('knows of every number of the general kinds whether it is a size', () => {
  const unknown = [...SCALABLE_KINDS].flatMap((kind) =>
    Object.entries(builtIn.kind(kind)?.params ?? {})
      .filter(([name, spec]) => spec.type === 'number' && sizeClassOf(kind, name, spec) === undefined)
      .map(([name]) => `${kind}.${name}`),
  );
  expect(unknown).toEqual([]);
});

it('divides rates and sizes, keeps instances and times, and makes no pool tiny', () => {
  const full = system(8000, { cores: 8 });
  expect(factorOf(full)).toBe(64);
  const { nodes } = scaleDown(buildModel(builtIn, full), full, 64);
  expect(nodes.map(({ id }) => id)).toEqual(full.nodes.map(({ id }) => id));
  expect(nodes[0].params).toMatchObject({ ratePerSec: 125, timeoutMs: 500 });
  expect(nodes[2].params).toMatchObject({ workers: 7, queueCapacity: 14, cores: 4, serviceTimeMs: 4 });
  expect(nodes[4].params).toMatchObject({ workers: 10, serviceTimeMs: 1 });
});

it('scales only what it knows how to scale, and keeps rare requests', () => {
  const heavy = system(8000, {});
  const withJob = [...heavy.nodes, part('job', 'traffic-source', { to: 'db', ratePerSec: 20 })];
  expect(factorOf(system(150, {}))).toBe(1);
  expect(factorOf(system(8000, { requestMb: 1 }))).toBe(1);
  expect(factorOf({ ...heavy, links: [{ between: ['clients', 'lb'], bytesPerSec: 1e6 }] })).toBe(1);
  expect(factorOf({ ...heavy, nodes: withJob })).toBe(16);
});

it.each([1, 2, 3])('extrapolates no drift that hides in the noise of a low rate, with seed %i', (seed) => {
  // The entries of the CDN expire one by one while its origin is down.
  const cached = buildScenario('clients cdn*3 service clients>cdn cdn>api', { 'clients.ratePerSec': 200 });
  const [whole, early] = [{ seed }, { seed, endsWhenSettled: true } as const].map(
    (change) => runFault(cached, { action: 'crash', part: 'api' }, change).run.share,
  );
  expect(Math.abs(early - whole)).toBeLessThan(0.01);
});

describe('an impact that depends on cache hits', BUSY, () => {
  const CDN = 'clients cdn*3 service clients>cdn cdn>api';
  const runAt = (scale: number, steps: string, part: string, values: KnobValues) => {
    const scenario = buildScenario(steps, { 'clients.ratePerSec': 1600, 'api.workers': 640, ...values });
    return runFault(scenario, { action: 'kill', part }, { scale, fromUs: 1e6, toUs: 6e6 });
  };

  it('estimates a hit ratio as the sum over all keys does', () => {
    expect(estimateHitRatio(1000, 0, 3000)).toBeCloseTo(0.75);
    for (const skew of [0.5, 0.8, 1, 2]) {
      const weights = Array.from({ length: 5000 }, (_, rank) => (rank + 1) ** -skew);
      const total = weights.reduce((sum, weight) => sum + weight);
      const exact = weights.reduce((sum, weight) => sum + weight / total / (1 + total / weight / 2000), 0);
      expect(estimateHitRatio(5000, skew, 2000)).toBeCloseTo(exact, 2);
    }
  });

  it.each([
    [400, 0.8],
    [2000, 1.1],
  ])('is that of the full system, with %i keys and a skew of %f', (keys, skew) => {
    // Each failed write invalidates its key, and the hottest keys go first.
    const values = { 'clients.keys': keys, 'clients.keySkew': skew, 'clients.writeRatio': 0.1 };
    const [copy, full] = [16, 1].map((scale) => runAt(scale, CDN, 'api', values).run.share);
    expect(Math.abs(copy - full)).toBeLessThan(0.05);
  });

  it('needs a larger copy only behind a cache, and only when the keys are skewed', () => {
    const scaleOf = (steps: string, part: string, skew: number): number =>
      runAt(16, steps, part, { 'clients.keys': 6400, 'clients.keySkew': skew }).tried.timeline.scale;
    const aside = 'clients service cache database clients>api api>cache api>db';
    expect(scaleOf(CDN, 'api', 0)).toBe(16);
    expect(scaleOf(aside, 'db', 0)).toBe(16);
    expect(scaleOf(aside, 'db', 0.8)).toBeLessThan(16);
    expect(scaleOf(aside, 'api', 0.8)).toBe(16);
  });
});

describe('the size effect of a crash', () => {
  const effectOf = (part: string, values: KnobValues) => {
    const scenario = buildScenario(SHOP, { 'clients.arrivals': 'even', ...values });
    return findSizeEffect(runFault(scenario, { action: 'crash', part }));
  };

  it('is late detection when nobody calls for seconds', () => {
    const values = { 'clients.ratePerSec': 0.1, 'lb.probeIntervalMs': 60_000 };
    expect(effectOf('api', values)).toEqual({ mechanism: 'late-detection', part: 'api' });
    expect(effectOf('api', { ...values, 'clients.ratePerSec': 20 })).toBeNull();
  });
});

describe('a system whose cores cannot be divided', BUSY, () => {
  // Each instance gets 400 requests a second, which keep 1.6 of its 4 cores busy.
  const plan = planOf(system(800, { cores: 4 }));
  const trial: Trial = {
    seed: 1,
    fault: null,
    fromUs: 1e6,
    toUs: 6e6,
    limitUs: 1e5,
    mostEvents: 1e6,
    scale: 8,
  };

  it('runs on a copy while they have headroom, and counts as the full system', async () => {
    const { timeline, asked, pools } = await inThreadRunner(plan)({ does: 'trial', ...trial });
    expect(timeline.scale).toBe(8);
    expect(Math.abs(asked / 4000 - 1)).toBeLessThan(0.15);
    expect(pools.find(({ resource }) => resource === 'cores')?.utilisation).toBeCloseTo(0.4, 0);
  });

  it('runs at full size when a slow instance needs 8 of them', async () => {
    const fault = { action: 'slow', part: 'api', factor: 5 } as const;
    const { timeline, asked, harmed } = await inThreadRunner(plan)({ does: 'trial', ...trial, fault });
    expect(timeline.scale).toBe(1);
    expect(harmed / asked).toBeGreaterThan(0.4);
  });

  it('has the capacity of its cores, and confirms its worst row @slow', async () => {
    const { load, failures, scale, cuts } = resultOf(
      await makeReport(plan, inThreadRunner(plan), { budgetEvents: 1 }),
    );
    expect(load?.full).toEqual(['api']);
    expect(Math.abs((load?.perSec[0] ?? 0) / 2000 - 1)).toBeLessThan(0.15);
    expect([scale.factor, failures[0].isFullSize]).toEqual([8, true]);
    expect(cuts.join(' ')).toMatch(/divided by up to 8\./);
  });
});

describe('a report in progress', BUSY, () => {
  const plan = planOf(system(20, {}));

  it('says how much was tried, gives no verdict, and submits nothing once it is stopped', async () => {
    const [whole, stop] = [inThreadRunner(plan), new AbortController()];
    const seen: Report[] = [];
    let lateJobs = 0;
    const runJob: RunJob = (job) => {
      if (seen.length > 3) lateJobs++;
      return whole(job);
    };
    const report = resultOf(
      await makeReport(plan, runJob, {
        onFindings: (soFar) => {
          if (seen.push(soFar) === 2) stop.abort();
        },
        whenStopped: new Promise((resolve) => {
          stop.signal.addEventListener('abort', resolve);
        }),
      }),
    );
    expect(seen[0].says).toMatch(/^1 of 8 faults was tried, so there is no verdict/);
    expect(seen[0].failures[0]).toMatchObject({ fault: 'crash', harmed: [1, 1] });
    expect(report).toMatchObject({ weakest: null, adds: [], coverage: { isComplete: false, planned: 8 } });
    expect(report.coverage.untried).toContain('api');
    expect(report.coverage.tried).toBe(report.failures.length);
    expect(lateJobs).toBe(0);
  });

  it('says so when it is stopped before its baseline', async () => {
    expect(await makeReport(plan, inThreadRunner(plan), { whenStopped: Promise.resolve() })).toBe(
      NO_REPORT.stopped,
    );
  });
});
