import { expect, it, vi } from 'vitest';
import { cardOf } from '../../../scenario/cards/cards';
import { draw } from '../../../builder/testing/draw';
import { part, systemOf } from '../../../labs/testing/own-system';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import type { ResiliencePlan } from '../jobs';
import { makeReport } from '../report';
import { inThreadRunner, buildScenario, planOf, resultOf } from '../../testing/breaking';
import { FIX_KINDS } from './kinds';
import { findFixes, type FixOptions } from './find-fixes';
import { fixesText } from './words';

vi.setConfig({ testTimeout: 300_000 });

async function fixed(scenario: Scenario, options: FixOptions = {}, more: Partial<ResiliencePlan> = {}) {
  const plan = planOf(scenario, more);
  const ask = inThreadRunner(plan);
  const report = resultOf(await makeReport(plan, ask, { budgetEvents: 300_000 }));
  return { report, ...(await findFixes(builtIn, report, ask, options)) };
}

const BANK = systemOf(
  part('clients', 'traffic-source', { to: 'api', ratePerSec: 12, writeRatio: 0.4, timeoutMs: 2000 }),
  part('api', 'service', { workers: 2, serviceTimeMs: 10, callsOnWrite: 'bank' }),
  { ...part('bank', 'service', { workers: 8, serviceTimeMs: 30 }), part: 'partner' },
);

it('mends a shop until no crash of a part harms more than a fifth @slow', async () => {
  let shop = draw('clients balancer service database clients>lb lb>api api>db');
  const applied: string[] = [];
  for (;;) {
    const { report, mends: fixes } = await fixed(shop, { budgetEvents: 1 });
    if (report.failures.every(({ fault, harmed: impacted }) => fault === 'slow' || impacted[1] <= 0.2)) break;
    applied.push(resultOf(fixes.at(0) ?? `No mend after: ${applied.join('; ')}`).says);
    expect(applied.length).toBeLessThan(8);
    shop = fixes[0].scenario;
  }
  for (const name of ['api', 'db']) expect(cardOf(shop, name)?.count).toBeGreaterThan(1);
  // The balancer is a managed service.
  expect(cardOf(shop, 'lb')?.count).toBe(1);
});

it('gives a database a replica, for the price of one, with the knobs as they were turned', async () => {
  const shop = draw('clients service database clients>api api>db');
  const { mends: fixes } = await fixed(shop, {}, { knobs: { 'clients.ratePerSec': 15, 'db.workers': 6 } });
  const fix = resultOf(
    fixes.find(({ says }) => says === 'Give db 2 replicas, one of them the primary') ??
      'There is no replica.',
  );
  expect(fix).toMatchObject({ part: 'db', before: [1, 1], euros: 165 });
  expect(fix.costs).toMatch(/^\+165 € a month\./);
  expect(fix.after[1]).toBeLessThan(0.2);
  expect(cardOf(fix.scenario, 'db')?.members.map(({ params }) => params?.workers)).toEqual([6, 6]);
});

it('cannot double the service of somebody else, and names the catch of what it does instead @slow', async () => {
  const { mends: fixes } = await fixed(BANK);
  const ofBank = fixes.filter((one) => one.part === 'bank');
  expect(ofBank.map(({ costs }) => costs).join(' ')).toMatch(/before bank has done its work/);
  const known = [...BANK.nodes, ...FIX_KINDS.nodes].map(({ kind }) => kind);
  for (const { scenario } of ofBank) {
    expect(cardOf(scenario, 'bank')?.count).toBe(1);
    expect(scenario.nodes.filter(({ kind }) => !known.includes(kind))).toEqual([]);
  }
  expect(ofBank.find(({ says }) => says.includes('queue'))?.costs).toMatch(
    /It adds jobs, whose crash affects/,
  );
});

it('gives workers that fall behind enough servers @slow', async () => {
  const { mends: fixes } = await fixed(
    buildScenario('clients service queue worker clients>api api>jobs jobs>worker', {
      'clients.ratePerSec': 20,
      'clients.writeRatio': 1,
      'worker.workers': 2,
      'worker.serviceTimeMs': 200,
    }),
    { budgetEvents: 1 },
  );
  expect(fixes[0]).toMatchObject({ cures: 'worker falls behind' });
  expect(Math.abs(fixes[0].before[0] - 0.5)).toBeLessThan(0.05);
  expect(cardOf(fixes[0].scenario, 'worker')?.count).toBeGreaterThan(2);
});

it('says what it tried when nothing helps', async () => {
  const steps = 'clients service database clients>api api>db';
  // The challenge offers no other store, and api cannot do without its data.
  const limits = { offers: ['clients', 'service', 'database'], given: { api: {} } };
  const fixSearch = await fixed(buildScenario(steps, { 'clients.ratePerSec': 15 }), { limits });
  expect(fixSearch.mends.filter(({ cures }) => cures.includes('crashes'))).toEqual([]);
  expect(fixesText(fixSearch)).toMatch(
    /Nothing helps much when db crashes silently, is 5 times slower or refuses connections\. Tried: a shorter timeout/,
  );
});

it('gives fixes as they come, can be stopped, and then says what it has not tried', async () => {
  const plan = planOf(
    buildScenario('clients service database clients>api api>db', { 'clients.ratePerSec': 15 }),
  );
  const ask = inThreadRunner(plan);
  const report = resultOf(await makeReport(plan, ask, { budgetEvents: 300_000 }));
  let onFixes = (): void => undefined;
  const whenStopped = new Promise<void>((resolve) => (onFixes = resolve));
  const stopped = await findFixes(builtIn, report, ask, { whenStopped, onFixes });
  expect(new Set(stopped.mends.map((one) => one.part))).toEqual(new Set(['api']));
  expect(stopped.untried).toContain('db crashes silently');
  expect(fixesText(stopped)).toMatch(/No fix was tried when .*db.* crashes silently/);

  const coverage = { ...report.coverage, tried: 0, isComplete: false };
  const text = fixesText(await findFixes(builtIn, { ...report, failures: [], coverage }, ask));
  expect(text).toMatch(/The report is incomplete \(0 of 6 failures tried\)/);
  expect(text).not.toMatch(/No single failure/);
});

it('fixes a failure that loses writes, though few requests fail @slow', async () => {
  const scenario = buildScenario('clients service*2 replica clients>api api>db', {
    'clients.ratePerSec': 15,
    'clients.writeRatio': 0.9,
    'api.workers': 40,
    'db-replicas.shipEveryMs': 200,
    'db-witness.leaseMs': 1000,
  });
  const { mends: fixes } = await fixed(scenario);
  const fix = fixes.find(({ says }) => says === 'Make the replication of db semi-synchronous');
  expect(fix?.incidents?.before.lostWrites[1]).toBeGreaterThan(0);
  expect(fix?.incidents?.after.lostWrites).toEqual([0, 0]);
});

it('shortens a failover that misses the SLO @slow', async () => {
  const scenario = buildScenario('clients service*2 replica clients>api api>db', {
    'clients.ratePerSec': 15,
    'clients.writeRatio': 0.2,
    'api.workers': 40,
    'db-replicas.waitsFor': 'some',
    'db-witness.leaseMs': 15_000,
  });
  const slo = { successPercent: 99, latencyMs: 1500 };
  const { report, mends: fixes } = await fixed({ ...scenario, slo }, { budgetEvents: 1 });
  expect(report.failures[0]).toMatchObject({
    part: 'db',
    incident: { outcome: 'recovers' },
    slo: { passes: false },
  });
  expect(fixes[0].says).toBe('Let db fail over after 2,000 ms, not 15,000');
  expect(fixes[0]).toMatchObject({ euros: 0, slo: { passes: true } });
});

it('keeps the budget of a challenge @slow', async () => {
  const design = buildScenario('clients service database clients>api api>db', { 'clients.ratePerSec': 15 });
  // The design costs 205 €. A second server fits, and a replica for 165 € does not.
  const limits = { offers: ['balancer', 'service', 'database', 'replica'], given: {}, budget: 300 };
  const { mends: fixes } = await fixed(design, { limits });
  expect(fixes.map(({ part }) => part)).toContain('api');
  expect(Math.max(...fixes.map(({ euros }) => euros))).toBeLessThanOrEqual(95);
});
