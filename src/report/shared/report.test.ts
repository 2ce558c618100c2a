import { beforeAll, describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { cohortsBetween } from '../../kernel/metrics/request-cohorts';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { part, runSystem, systemOf, team } from '../../labs/testing/own-system';
import type { KnobValues } from '../../scenario/model/build';
import type { Scenario } from '../../scenario/system/types';
import { inThreadRunner, planOf, resultOf } from '../testing/breaking';
import type { Failure, Report } from './findings';
import type { RunJob } from './jobs';
import { makeReport, type ReportOptions } from './report';
import { baselineWarning, faultTitle, NO_REPORT, formatPercentRange } from './report-words';

const BUSY = { timeout: 300_000 };

const clients = (params: KnobValues = {}) =>
  part('clients', 'traffic-source', { to: 'api', ratePerSec: 20, timeoutMs: 1000, ...params });
const work = (workers: number, serviceTimeMs: number) => ({
  workers,
  serviceTimeMs,
  serviceShape: 'constant',
});

function ask(scenario: Scenario, options: ReportOptions = {}, threads = 1) {
  const plan = planOf(scenario);
  return makeReport(plan, inThreadRunner(plan, threads), { budgetEvents: 20_000, ...options });
}

function row({ failures }: Report, title: string): Failure {
  return resultOf(failures.find((one) => one.title === title) ?? `No row is called ${title}.`);
}

describe('a shop whose writes call a bank', () => {
  // The bank does 25 writes a second, and gets 10.
  const shop = systemOf(
    clients({ writeRatio: 0.5 }),
    part('api', 'service', { ...work(4, 2), callsOnWrite: 'bank', events: 'mails' }),
    part('bank', 'service', work(1, 40)),
    part('mails', 'queue'),
    part('mailer', 'service', { ...work(8, 5), takesFrom: 'mails' }),
  );
  const progress: number[] = [];
  let report: Report;
  beforeAll(async () => {
    report = resultOf(
      await ask(shop, { limitMs: 1000, budgetEvents: 120_000, onProgress: (done) => progress.push(done) }),
    );
  }, BUSY.timeout);

  it('leads with harm to requests that do not need the part', () => {
    expect(report.says).toMatch(
      /^The weakest component is (bank|mails): when it .* of reads are failed or slow, though they do not depend on it\.$/,
    );
    // A write calls both, so the silence of either holds all workers of api.
    for (const name of ['bank', 'mails'])
      expect(row(report, `${name} crashes silently`).spreads?.harmed[0]).toBeGreaterThan(0.9);
    expect(row(report, 'api crashes silently')).toMatchObject({ harmed: [1, 1], spreads: null });
  });

  it('says why a smaller number is first, and what else stops everything', () => {
    expect(report.adds.join(' ')).toMatch(/listed first.* Losing .*api can affect .* requests\.$/);
  });

  it('tells silence from refusal', () => {
    expect(row(report, 'bank crashes silently').spreads?.to).toBe('reads');
    expect(row(report, 'bank refuses connections')).toMatchObject({ harms: true, spreads: null });
  });

  it('names harm that no request shows', () => {
    const { harms: impacts, also } = row(report, 'mailer crashes silently');
    expect([impacts, also]).toEqual([false, expect.stringMatching(/^\d+ jobs are queued$/)]);
  });

  it('finds the slowness and the load at which the bank is full, and does not blame its caller', () => {
    expect(report.slowness[0]).toMatchObject({ part: 'bank', factor: 3 });
    expect(report.load).toMatchObject({ tips: true, full: ['bank'], isClosedLoop: false });
    for (const perSec of report.load?.perSec ?? []) expect(Math.abs(perSec / 50 - 1)).toBeLessThan(0.2);
  });

  it('gives each row a run in which the kernel counts the same', BUSY, () => {
    for (const { run } of [...report.failures, ...report.slowness, ...(report.load ? [report.load] : [])]) {
      const { session } = runSystem({ ...shop, seed: run.seed }, run.toUs / 1e6 + 2, run.inputs);
      const { metrics } = session.sim.world;
      // The limit is the timeout of the clients, so a harmed request is a failed one.
      expect(cohortsBetween(metrics, run.fromUs, run.toUs)).toMatchObject({
        asked: run.asked,
        givenUp: run.harmed,
      });
      expect(cohortsBetween(metrics, run.fromUs, run.wrongAtUs - 100_000).givenUp).toBe(0);
    }
  });

  it('reports its progress', () => {
    expect(progress).toEqual(progress.toSorted((a, b) => a - b));
    expect(progress.at(-1)).toBeGreaterThan(0.8);
  });
});

describe('other systems', BUSY, () => {
  it('takes one member of a group and a whole zone, the same with any number of threads', async () => {
    // Each serves 12.5 of the 20 req/s, so two are enough and one is not.
    const servers = team('api', 3, 'service', work(1, 80)).map((node, i) => ({
      ...node,
      zone: i < 2 ? 'east' : 'west',
    }));
    const system = systemOf(clients(), servers);
    const report = resultOf(await ask(system));
    expect(report.weakest).toBe('east');
    expect(row(report, 'zone east goes down').run.inputs).toEqual([
      expect.stringMatching(/ crash api1$/),
      expect.stringMatching(/ crash api2$/),
    ]);
    expect(row(report, '1 of 3 servers of api crashes silently').run.inputs).toHaveLength(1);
    expect(await ask(system, {}, 3)).toEqual(report);
  });

  it('names all parts whose loss stops everything, in the order of their numbers', async () => {
    const api = part('api', 'service', { ...work(4, 2), downstream: 'back' });
    const { says, failures } = resultOf(
      await ask(systemOf(clients(), api, part('back', 'service', work(4, 2)))),
    );
    expect(says).toMatch(
      /^The worst single points of failure are (api and back|back and api): .* can affect all requests\.$/,
    );
    const sizes = failures
      .filter(({ harms: impacts }) => impacts)
      .map(({ harmed: [low, high] }) => low + high);
    expect(sizes).toEqual(sizes.toSorted((a, b) => b - a));
  });

  it('counts late answers, and what the waiting users of a closed loop cannot send', async () => {
    const users = clients({ mode: 'closed', users: 2, thinkTimeMs: 100, timeoutMs: 0 });
    const report = resultOf(await ask(systemOf(users, part('api', 'service', work(2, 100)))));
    expect(report.limitMs).toBe(200);
    expect(row(report, 'api is 5 times slower').harmed).toEqual([1, 1]);
    expect(row(report, 'api crashes silently').run.unsent).toBeGreaterThan(100);
    // More load means more users, so a closed loop saturates its server too.
    expect(report.load).toMatchObject({ tips: true, full: ['api'] });
  });

  it('does not blame a part for what fails anyway', async () => {
    const api = part('api', 'service', { ...work(1, 100), queueCapacity: 1 });
    const report = resultOf(await ask(systemOf(clients(), api, part('idle', 'service'))));
    expect(baselineWarning(report)).toMatch(/^Even without a failure, [45]\d/);
    expect(row(report, 'idle crashes silently').harms).toBe(false);
  });

  it('says in one sentence why there is no report', async () => {
    const api = part('api', 'service');
    expect(await ask(systemOf(api))).toBe(NO_REPORT.noClients);
    expect(await ask(systemOf(clients({ ratePerSec: 0 }), api))).toBe(NO_REPORT.noRequests);
    expect(await ask(systemOf(clients({ to: '' })))).toBe(NO_REPORT.noParts);
    expect(await ask(systemOf(clients({ to: '' }), api))).toBe(NO_REPORT.noAnswers);
  });

  it('does not repeat the name of a group that is called like its members', () => {
    const group = {
      name: 'servers',
      isZone: false,
      nodes: [],
      members: 4,
      unit: 'servers',
      hasPrimary: false,
    };
    const servers = { ...group, canSlow: true, calls: [], notNeededBy: [], depth: 1 };
    expect(faultTitle(servers, { action: 'crash', part: 'servers' }, false)).toBe(
      '1 of 4 servers crashes silently',
    );
  });

  it('says 100 % only of all', () => {
    expect([formatPercentRange([0.998, 1]), formatPercentRange([0.301, 0.304])]).toEqual([
      '99–100 %',
      '30 %',
    ]);
  });
});

it.each(testedLabs.map(({ id }) => id))('%s gets a report @slow', BUSY, async (id) => {
  const { scenario, invariants } = (await openLab(id)).lab;
  const plan = planOf(scenario, isLong ? { invariants } : {});
  const whole = inThreadRunner(plan);
  // In CI each run is short, perhaps too short to show a recovery, and the budget allows one seed.
  const asking: RunJob = (job) =>
    whole(!isLong && job.does === 'trial' ? { ...job, toUs: Math.min(job.toUs, job.fromUs + 3e6) } : job);
  const report = resultOf(await makeReport(plan, asking, isLong ? {} : { limitMs: 2000, budgetEvents: 1 }));
  expect(report.coverage).toMatchObject({ untried: [], isComplete: true });
  expect(report.says).toMatch(
    /^(The weakest component is|The worst single points of failure are|No single failure|There is no all-clear)/,
  );
  expect(report.calm.harmed[0]).toBeLessThan(0.5);
  for (const { harmed: impacted, run } of report.failures) {
    expect(run.inputs).toHaveLength(1);
    expect(impacted[1]).toBeLessThanOrEqual(1);
  }
});
