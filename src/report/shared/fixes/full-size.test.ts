import { expect, it, vi } from 'vitest';
import { tuned } from '../../../builder/testing/draw';
import { cardOf } from '../../../scenario/cards/cards';
import { builtIn as kinds } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { makeReport } from '../report';
import { findSizeEffect } from '../size-effects';
import { buildScenario, inThreadRunner, planOf, resultOf } from '../../testing/breaking';
import { runFault } from '../../testing/incidents';
import { findFixes } from './find-fixes';
import { outcomeOf } from './outcome';
import { candidatesFor } from './remedies';
import { formatGain } from './words';

vi.setConfig({ testTimeout: 120_000 });

/** A report, and a search for the fixes of one of its rows. */
async function reportOn(scenario: Scenario) {
  const plan = planOf(scenario);
  const ask = inThreadRunner(plan);
  const report = resultOf(await makeReport(plan, ask, { budgetEvents: 20_000 }));
  const fixesFor = async (part: string, fault: string) => {
    const failures = report.failures.filter((row) => row.part === part && row.fault === fault);
    return (await findFixes(kinds, { ...report, failures, load: null }, ask)).mends;
  };
  return { report, fixesFor };
}

function candidatesWhenSlow(scenario: Scenario, name: string) {
  const card = resultOf(cardOf(scenario, name) ?? `There is no ${name}.`);
  return candidatesFor({ kinds, scenario, card, isLost: false, needs: null, p99Ms: 200 });
}

it('takes the figures of a fix from a run at full size, which shows the burst that a copy hides @slow', async () => {
  // While the cache fails over, all 200 req/s go to a database that serves 100.
  const { report, fixesFor } = await reportOn(
    buildScenario('clients service cache database clients>api api>cache api>db', {
      'clients.ratePerSec': 200,
      'clients.writeRatio': 0,
      'clients.keys': 400,
      'api.workers': 200,
      'api.downstreamTimeoutMs': 100,
      'cache.capacity': 400,
      'cache.ttlMs': 3_600_000,
      'cache.startsWarm': true,
      'db.workers': 2,
      'db.queueCapacity': 10,
    }),
  );
  expect(report.scale.factor).toBe(2);
  const fixes = await fixesFor('cache', 'crash');
  expect(fixes.map(({ says }) => says)).toContain('Give cache a standby');
  for (const { says, scenario, run, incidents } of fixes) {
    const { seed, fromUs, toUs } = run;
    const trial = { seed, fromUs, toUs, limitUs: report.limitMs * 1000 };
    const plain = runFault(scenario, { action: 'crash', part: 'cache' }, trial);
    expect(incidents?.after.countStep, says).toBe(1);
    expect(run.harmed, says).toBe(plain.run.harmed);
    expect(run.harmed, says).toBeGreaterThan(0);
  }
});

it('reports from no copy that an asynchronous failover loses nothing', async () => {
  const { report } = await reportOn(
    buildScenario('clients service replica*2 clients>api api>db', {
      'clients.ratePerSec': 200,
      'clients.writeRatio': 0.01,
      'api.workers': 400,
      'db-replicas.workers': 64,
      'db-replicas.shipEveryMs': 20,
    }),
  );
  expect(report.scale.factor).toBe(2);
  const failovers = report.failures.filter((row) => /primary/.test(row.title) && row.fault !== 'slow');
  expect(failovers).toHaveLength(2);
  for (const { title, isFullSize, incident } of failovers)
    expect(isFullSize || incident.lostWrites[1] > 0, title).toBe(true);
});

const consumers = (count: number, partitions: number): Scenario =>
  buildScenario(`clients service topic worker*${count} clients>api api>news news>worker`, {
    'clients.ratePerSec': 36,
    'clients.writeRatio': 1,
    'clients.keySkew': 0,
    'news.partitions': partitions,
    'worker.workers': 1,
    'worker.serviceTimeMs': 40,
  });

it('adds as many consumers as take partitions from the busiest, and quotes the backlog', async () => {
  // A slow consumer does 5 messages a second. It gets 6 with two partitions, and 3 with one.
  const { fixesFor } = await reportOn(consumers(6, 12));
  const [fix] = await fixesFor('worker', 'slow');
  expect(fix.says).toBe('Run 12 instances of worker');
  expect(fix.before[0]).toBeGreaterThan(0.02);
  expect(formatGain(fix)).toMatch(/^[\d.]+ → 0 messages a second added to the backlog$/);
  for (const [count, partitions] of [
    [2, 3],
    [4, 12],
    [5, 32],
    [10, 100],
  ])
    for (const { says, scenario } of candidatesWhenSlow(consumers(count, partitions), 'worker'))
      if (says.startsWith('Run'))
        expect(Math.ceil(partitions / (cardOf(scenario, 'worker')?.count ?? 1)), says).toBeLessThan(
          Math.ceil(partitions / count),
        );
});

it('slows the consumer that has the most partitions', () => {
  // One of eleven has two. Slowed, a consumer does 3.6 messages a second. That one gets 6, and the others get 3.
  for (const seed of [1, 2, 3]) {
    const run = runFault(consumers(11, 12), { action: 'slow', part: 'worker', factor: 7 }, { seed });
    expect(outcomeOf([run]).incident.backlog?.growsPerSec).toBeGreaterThan(1);
  }
});

it.each(['database', 'replica*3', 'shard*2'])('tries a larger instance for a slow %s', (part) => {
  const drawn = buildScenario(`clients service ${part}`);
  const name = cardOf(drawn, drawn.nodes.at(-1)?.id ?? '')?.name ?? '';
  const workersOf = (one: Scenario) =>
    cardOf(one, name)?.members.map(({ params }) => Number(params?.workers));
  const larger = candidatesWhenSlow(drawn, name).filter(({ means }) => means === 'a larger instance');
  expect(larger.map(({ scenario }) => workersOf(scenario))).toEqual(
    [2, 4].map((size) => workersOf(drawn)?.map((workers) => size * workers)),
  );
});

it('does not blame the size of a pool for which no client waits', () => {
  const scenario = buildScenario(
    'clients balancer service*2 queue worker clients>lb lb>api api>jobs jobs>worker',
    {
      'clients.ratePerSec': 40,
      'clients.writeRatio': 1,
      'api.workers': 64,
      'worker.workers': 4,
      'worker.serviceTimeMs': 75,
    },
  );
  const run = runFault(scenario, { action: 'crash', part: 'api' });
  expect(run.run.share).toBeGreaterThan(0.01);
  expect(run.tried.pools.find(({ part }) => part === 'worker')?.utilisation).toBeGreaterThan(0.6);
  expect(findSizeEffect(run)).toBeNull();
});

it('quotes failed requests on both sides when a fix turns them into a backlog', async () => {
  const drawn = buildScenario('clients service partner clients>api', { 'clients.writeRatio': 0.2 });
  const { fixesFor } = await reportOn(tuned(drawn, { 'api.callsOnWrite': 'partner', 'api.workers': 64 }));
  const fixes = await fixesFor('partner', 'crash');
  const queue = resultOf(fixes.find(({ says }) => says.startsWith('Put a queue')) ?? 'No queue is offered.');
  expect(queue.incidents?.after.backlog?.growsPerSec).toBeGreaterThan(5);
  expect(queue.before[0]).toBeGreaterThan(0.15);
  expect(queue.after[1]).toBeLessThan(0.05);
});
