// @slow
/** Single systems whose limit, names or ranges an engineer can work out, each with the right value. */
import { describe, expect, it } from 'vitest';
import { part, systemOf, team } from '../../../labs/testing/own-system';
import type { KnobValues } from '../../../scenario/model/build';
import type { Scenario } from '../../../scenario/system/types';
import { inThreadRunner, buildScenario, planOf, resultOf } from '../../testing/breaking';
import type { Load, Report } from '../findings';
import { makeReport } from '../report';
import { reportText } from '../report-text';

const BUSY = { timeout: 300_000 };

async function reportOn(scenario: Scenario): Promise<Report> {
  const plan = planOf(scenario);
  return resultOf(await makeReport(plan, inThreadRunner(plan)));
}

function expectLimit(load: Load | null, perSec: number, full: string): void {
  expect(load).toMatchObject({ tips: true, full: [full] });
  for (const found of load?.perSec ?? []) expect(Math.abs(found / perSec - 1)).toBeLessThan(0.15);
}

describe('the tipping load', BUSY, () => {
  const SLOW_WORKER = { 'clients.writeRatio': 0.5, 'worker.workers': 2, 'worker.serviceTimeMs': 200 };

  it('is below the usual load when a worker falls behind', async () => {
    const steps = 'clients service queue worker clients>api api>jobs jobs>worker';
    const report = await reportOn(buildScenario(steps, { ...SLOW_WORKER, 'clients.ratePerSec': 40 }));
    expectLimit(report.load, 2 / 0.2 / 0.5, 'worker');
    expect(report.says).toMatch(/^The weakest component is worker: it falls behind without any failure\./);
    expect(report.failures.find(({ title }) => title === 'worker crashes silently')?.also).toMatch(
      /are queued/,
    );
  });

  it('is that of the slow subscriber of a topic', async () => {
    const steps = 'clients service topic worker push clients>api api>news news>worker news>push';
    const { load } = await reportOn(buildScenario(steps, { ...SLOW_WORKER, 'clients.ratePerSec': 8 }));
    expectLimit(load, 2 / 0.2 / 0.5, 'worker');
    expect(load?.fallsBehind).toBe(true);
  });

  it('is that of the part that refuses the workers of a queue', async () => {
    const loadOf = async (steps: string, values: KnobValues) => {
      const plan = planOf(
        buildScenario(`clients queue push clients>jobs jobs>push ${steps}`, {
          'clients.ratePerSec': 12,
          ...values,
        }),
      );
      return resultOf(await makeReport(plan, inThreadRunner(plan), { budgetEvents: 400_000 })).load;
    };
    expectLimit(
      await loadOf('database push>db', { 'db.workers': 1, 'db.queueCapacity': 20 }),
      1 / 0.03,
      'db',
    );
    expectLimit(
      await loadOf('limiter partner push>limiter limiter>partner', { 'limiter.limitPer': 'everyone' }),
      20,
      'limiter',
    );
  });

  it('is that of a part that only one request in thirty needs', async () => {
    const steps = 'clients partner job database clients>partner job>db';
    const values = {
      'clients.ratePerSec': 29,
      'db.workers': 1,
      'db.writeTimeMs': 200,
      'db.queueCapacity': 5,
    };
    expectLimit((await reportOn(buildScenario(steps, values))).load, 30 / 0.2, 'db');
  });

  it('is that of a slow part that few requests need, also when the runs are short @long', async () => {
    const values = { 'clients.ratePerSec': 59, 'api.workers': 10, 'api.serviceTimeMs': 280 };
    const { load } = await reportOn(
      buildScenario('clients key-value*3 job service clients>store job>api', {
        ...values,
        'api.queueCapacity': 100,
      }),
    );
    expectLimit(load, (60 * 10) / 0.28, 'api');
    expect(load?.heldSec).toBeLessThan(10);
  });

  it('is that of the database for which the workers of a queue wait', async () => {
    const steps = 'clients service queue worker database clients>api api>jobs jobs>worker worker>db';
    const values = {
      'clients.ratePerSec': 5,
      'clients.writeRatio': 1,
      'db.workers': 1,
      'db.writeTimeMs': 80,
    };
    expectLimit((await reportOn(buildScenario(steps, values))).load, 1 / 0.08, 'db');
  });

  it('counts the time for which workers wait for a slow call', async () => {
    const { load } = await reportOn(
      buildScenario('clients balancer service*2 partner clients>lb lb>api api>partner', {
        'clients.ratePerSec': 5,
        'clients.timeoutMs': 60_000,
        'api.workers': 64,
        'api.downstreamTimeoutMs': 60_000,
        'partner.workers': 200,
        'partner.serviceTimeMs': 8000,
      }),
    );
    expectLimit(load, 128 / 8.03, 'api');
  });

  it('is below the usual load when that is too much already', async () => {
    const report = await reportOn(buildScenario('clients service clients>api', { 'api.serviceTimeMs': 100 }));
    expectLimit(report.load, 4 / 0.1, 'api');
    expect(reportText(report)).toContain('over capacity now');
  });

  it('is given for a step and for a slow rise with an autoscaler', async () => {
    const steps = 'clients balancer service autoscaler clients>lb lb>api scaler>api';
    const report = await reportOn(
      buildScenario(steps, { 'clients.ratePerSec': 10, 'api.serviceTimeMs': 150 }),
    );
    expectLimit(report.slowRise, (5 * 4) / 0.15, 'api');
    expect(report.load?.perSec[1]).toBeLessThan((3 * 4) / 0.15);
    expect(reportText(report)).toMatch(/after a sudden step.*\n.*after a slow ramp-up/);
  });
});

it('a database with replicas fails as its copies do', BUSY, async () => {
  const report = await reportOn(
    buildScenario('clients service replica clients>api api>db', { 'clients.ratePerSec': 15 }),
  );
  const crashes = report.failures.filter(({ part: name, fault }) => name === 'db' && fault === 'crash');
  expect(crashes.map(({ title }) => title).sort()).toEqual([
    'a replica of db crashes silently',
    'the primary of db crashes silently',
  ]);
  expect(new Set(crashes.map(({ run }) => run.inputs[0].split(' ')[2])).size).toBe(2);
  expect(report.cuts.join(' ')).toContain('Of db, only the servers that hold data were broken.');
  expect(report.weakest).toBe('api');
});

it('a fault meets the probes at different moments, as it does in a real shop', BUSY, async () => {
  const probes = { probeIntervalMs: 2000, probeIntervalFrom: 'end', probeTimeoutMs: 2000 };
  const api = { workers: 8, queueCapacity: 50, serviceTimeMs: 50, data: 'db', downstreamTimeout: false };
  const report = await reportOn(
    systemOf(
      part('clients', 'traffic-source', { to: 'lb', ratePerSec: 24, timeoutMs: 2000 }),
      part('lb', 'balancer', { servers: 'api', serverTimeoutMs: 50_000, ...probes }),
      team('api', 3, 'service', api),
      part('db', 'database', { workers: 4, queueCapacity: 96, serviceTimeMs: 100 }),
    ),
  );
  // The means of nine runs each with HAProxy, three Node servers and PostgreSQL.
  for (const [fault, real] of Object.entries({ kill: 0.056, crash: 0.119 })) {
    const row = report.failures.find((one) => one.part === 'api' && one.fault === fault);
    expect(row?.harmed[0]).toBeLessThan(real);
    expect(row?.harmed[1]).toBeGreaterThan(real);
  }
  const [{ title, factors }] = report.slowness;
  expect(title).toBe(`db is ${[...new Set(factors)].join('–')} times slower`);
  expect(reportText(report)).toMatch(/held for only 30 s/);
});
