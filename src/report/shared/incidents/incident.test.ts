import { describe, expect, it } from 'vitest';
import { setParam } from '../../../builder/edits';
import { setCall } from '../../../builder/link-settings';
import { linkTo, made, tuned } from '../../../builder/testing/draw';
import { part, systemOf } from '../../../labs/testing/own-system';
import type { KnobValues } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Slo } from '../../../scenario/system/slo';
import type { Scenario } from '../../../scenario/system/types';
import { mean, outcomeOf } from '../fixes/outcome';
import type { Trial } from '../jobs';
import { buildScenario } from '../../testing/breaking';
import { runFault } from '../../testing/incidents';
import { severityOf, sharesBySecond } from './incident';
import { judgeBaseline } from './slo';
import { dataClauses, describeIncident, incidentCells } from './words';

/** 50 req/s at even intervals, all writes: 1,500 in the 30 s of a fault. */
const system = (steps: string, values: KnobValues = {}): Scenario =>
  buildScenario(`clients service ${steps} clients>api`, {
    'clients.ratePerSec': 50,
    'clients.arrivals': 'even',
    'clients.writeRatio': 1,
    'api.workers': 200,
    'api.serviceTimeMs': 2,
    ...values,
  });

const crash = (scenario: Scenario, part: string, change?: Partial<Trial>) =>
  outcomeOf([runFault(scenario, { action: 'crash', part }, change)]);
const optional = (scenario: Scenario, name: string): Scenario =>
  made(setCall(builtIn, scenario, linkTo(scenario, name), { optional: true, timeoutMs: 200 }));

const SINGLE = system('database api>db');
const REPLICATED = system('replica api>db');
const QUEUED = system('queue worker api>jobs jobs>worker');

describe('an incident', () => {
  it('tells a failover from an outage', () => {
    const [outage, failover] = [crash(SINGLE, 'db'), crash(REPLICATED, 'db')];
    expect(outage.incident).toMatchObject({ outcome: 'lasts', requests: [1500, 1500], remains: [1, 1] });
    expect(describeIncident(outage.incident)).toBe(
      'All requests are failed or slow, with no recovery in 30 s.',
    );
    // The lease of 2 s ends, the witness asks for up to 0.4 s, and the new primary warms up for 0.4 s.
    const sec = failover.incident.durationSec?.[0] ?? 0;
    expect(sec).toBeGreaterThan(1.6);
    expect(sec).toBeLessThan(3.5);
    expect(Math.abs(failover.incident.requests[0] - 50 * sec)).toBeLessThan(10);
    expect(incidentCells(failover)).toMatchObject({ lasts: `${sec} s`, remains: '–' });
    expect(severityOf(outage.incident)).toBeGreaterThan(severityOf(failover.incident));
  });

  it('gives a share for each second, and their mean is the share of the run', () => {
    for (const scenario of [SINGLE, REPLICATED, QUEUED])
      for (const change of [{}, { endsWhenSettled: true } as const]) {
        const tried = runFault(scenario, { action: 'crash', part: 'api' }, change);
        expect(sharesBySecond(tried)).toEqual(Array(30).fill(1));
      }
    const failover = runFault(REPLICATED, { action: 'crash', part: 'db' }, { endsWhenSettled: true });
    const shares = sharesBySecond(failover);
    expect([shares[0], ...shares.slice(4)]).toEqual([1, ...Array<number>(26).fill(0)]);
    expect(mean(shares)).toBeCloseTo(failover.run.share, 2);
  });

  it('counts the writes that asynchronous replicas lack, and none with semi-synchronous ones', () => {
    const lostAt = (scenario: Scenario): number[] =>
      [3_300_000, 3_350_000, 3_400_000, 3_450_000].map(
        (fromUs) => crash(scenario, 'db', { fromUs, toUs: fromUs + 5_000_000 }).incident.lostWrites[0],
      );
    // A batch of 10 writes leaves every 200 ms, so a crash loses 5 on average.
    const batched = tuned(REPLICATED, { 'db-replicas.shipEveryMs': 200 });
    const lost = lostAt(batched);
    expect(Math.abs(mean(lost) - 5), lost.join()).toBeLessThan(2);
    expect(lostAt(tuned(batched, { 'db-replicas.waitsFor': 'some' }))).toEqual([0, 0, 0, 0]);
  });

  it('counts the events of an optional publish as lost, but not a skipped call that stores nothing', () => {
    const { outcome, lostWrites, keepsLosing } = crash(optional(QUEUED, 'jobs'), 'jobs').incident;
    expect([outcome, keepsLosing]).toEqual(['none', true]);
    expect(Math.abs(lostWrites[0] - 1500)).toBeLessThan(20);
    const stateless = optional(system('service api>api-b'), 'api-b');
    expect(crash(stateless, 'api-b').incident).toMatchObject({ outcome: 'none', lostWrites: [0, 0] });
  });

  it.each([
    ['partner api>partner', 'partner', false],
    ['service partner api>api-b api-b>partner', 'api-b', false],
    ['service database api>api-b api-b>db', 'api-b', true],
    ['service key-value*3 api>api-b api-b>store', 'api-b', true],
    ['topic push api>news news>push', 'news', true],
  ])('loses writes in a skipped call only if it leads to storage: %s', (steps, callee, loses) => {
    const { incident } = crash(optional(system(steps), callee), callee, { toUs: 6_300_000 });
    expect([incident.lostWrites[1] > 0, incident.keepsLosing]).toEqual([loses, loses]);
  });

  it('counts the messages of a queue as lost only when they were in memory', () => {
    // The worker takes 10 of 50 a second, so 40 × 3.3 wait at the crash.
    const lagging = tuned(QUEUED, { 'worker.workers': 1, 'worker.serviceTimeMs': 100 });
    const short = { toUs: 8_300_000 };
    expect(crash(lagging, 'jobs', short).incident.lostWrites).toEqual([0, 0]);
    const { lostWrites } = crash(tuned(lagging, { 'jobs.memoryOnly': true }), 'jobs', short).incident;
    expect(Math.abs(lostWrites[0] - 132)).toBeLessThan(20);
  });

  it('counts the writes that a write-behind cache had not flushed', () => {
    const writes = { ratePerSec: 50, arrivals: 'even', writeRatio: 1, keys: 100_000, keySkew: 0 };
    const behind = systemOf(
      part('clients', 'traffic-source', { ...writes, to: 'app' }),
      part('app', 'application', { strategy: 'writeBehind', cache: 'cache', database: 'db' }),
      part('cache', 'cache', { database: 'db', flushIntervalMs: 10_000 }),
      part('db', 'database'),
    );
    // Nothing is flushed in the 3.3 s before the crash.
    const { lostWrites } = crash(behind, 'cache', { toUs: 8_300_000 }).incident;
    expect(Math.abs(lostWrites[0] - 165)).toBeLessThan(10);
  });

  it.each([false, true])('counts each message of a topic once, as backlog (standby: %s)', (standby) => {
    // The subscription of a service is durable, so the buffer drops nothing.
    const topic = system('topic worker api>news news>worker', { 'news.buffer': 10 });
    const scenario = made(setParam(builtIn, topic, 'news', 'standby', standby));
    const { lostWrites, backlog } = crash(scenario, 'worker').incident;
    expect(lostWrites).toEqual([0, 0]);
    expect(backlog?.growsPerSec).toBeCloseTo(50, 0);
    expect(backlog?.share).toBeCloseTo(1, 1);
    expect(crash(scenario, 'news').incident).toMatchObject({
      outcome: standby ? 'recovers' : 'lasts',
      lostWrites: [0, 0],
      backlog: null,
    });
  });

  it('does not vanish when only one seed shows it, or when the SLO is lenient', () => {
    const blip = runFault(REPLICATED, { action: 'crash', part: 'db' });
    const calm = runFault(REPLICATED, { action: 'slow', part: 'api', factor: 1.5 });
    expect(outcomeOf([calm]).incident.outcome).toBe('none');
    expect(outcomeOf([calm, blip, calm]).incident).toMatchObject({
      outcome: 'recovers',
      durationSec: outcomeOf([blip]).incident.durationSec,
    });
    // Only the writes need the queue.
    const lenient = {
      ...tuned(QUEUED, { 'clients.writeRatio': 0.2 }),
      slo: { successPercent: 50, latencyMs: 800 },
    };
    const { incident, slo } = crash(lenient, 'jobs');
    expect([incident.outcome, slo?.passes]).toEqual(['lasts', false]);
  });

  it('rounds the lost writes of a scaled-down copy', () => {
    const { incident } = crash(SINGLE, 'db', { toUs: 4_300_000 });
    const clauses = (low: number, countStep: number) =>
      dataClauses({ ...incident, lostWrites: [low, 256], countStep });
    expect([...clauses(0, 128), ...clauses(128, 128), ...clauses(128, 1)]).toEqual(
      ['up to about 300', 'about 100–300', '128–256'].map((count) => `${count} acknowledged writes are lost`),
    );
  });

  it('measures the backlog behind a dead consumer', () => {
    const { outcome, backlog } = crash(QUEUED, 'worker').incident;
    expect(outcome).toBe('none');
    expect(backlog?.growsPerSec).toBeCloseTo(50, 0);
    expect(Math.abs((backlog?.messages[0] ?? 0) - 1500)).toBeLessThan(20);
  });
});

describe('the SLO', () => {
  const slo: Slo = { successPercent: 99, latencyMs: 800 };
  const verdict = (scenario: Scenario, part: string, more: Partial<Slo> = {}) =>
    crash({ ...scenario, slo: { ...slo, ...more } }, part).slo;

  it('is passed by a failover that ends in time, and missed by a later one and by an outage', () => {
    expect(verdict(REPLICATED, 'db')).toMatchObject({ passes: true, success: 1, isCertain: true });
    expect(verdict(REPLICATED, 'db', { recoverySec: 1 })).toMatchObject({ passes: false });
    expect(verdict(SINGLE, 'db')?.reason).toBe('From 10 s after the failure, 0 % succeed within 800 ms.');
  });

  it('is judged for 20 s after a recovery time beyond the usual window', () => {
    const slow = tuned(REPLICATED, { 'db-witness.leaseMs': 40_000, 'clients.ratePerSec': 10 });
    expect(verdict(slow, 'db', { recoverySec: 30 })?.passes).toBe(false);
    expect(verdict(slow, 'db', { recoverySec: 45 })?.passes).toBe(true);
  });

  it('is not passed by a run that was cut short', () => {
    const whole = runFault({ ...REPLICATED, slo }, { action: 'crash', part: 'db' });
    const cut = runFault({ ...REPLICATED, slo }, { action: 'crash', part: 'db' }, { mostEvents: 1000 });
    expect(outcomeOf([whole, { ...cut, baseline: whole.baseline }]).slo).toMatchObject({
      passes: false,
      isCertain: false,
    });
  });

  it('says when the requests are too few to tell', () => {
    const { passes, isCertain, isNearEdge, reason } =
      verdict(REPLICATED, 'db', { successPercent: 99.99 }) ?? {};
    expect([passes, isCertain, isNearEdge]).toEqual([true, false, true]);
    expect(reason).toMatch(/1,000 requests are too few to tell that from 99\.99 %\.$/);
  });

  it('is missed while writes are dropped or pile up, though every request succeeds', () => {
    expect(verdict(QUEUED, 'worker')).toMatchObject({ passes: false, success: 1 });
    expect(verdict(optional(QUEUED, 'jobs'), 'jobs')?.reason).toMatch(/writes keep being lost/);
  });

  it('keeps its own latency under another limit, also in the baseline', () => {
    // No answer is faster than the 40 ms round trip.
    const { baseline } = runFault(
      { ...SINGLE, slo: { ...slo, latencyMs: 10 } },
      { action: 'crash', part: 'db' },
    );
    expect(baseline.harmed).toBe(0);
    expect(judgeBaseline([baseline])).toMatchObject({ passes: false, success: 0 });
  });
});

describe('a run that may end early', () => {
  const fast = { 'clients.ratePerSec': 400, 'clients.writeRatio': 0.2, 'api.workers': 1000 };
  const both = (scenario: Scenario, part: string) =>
    [{}, { endsWhenSettled: true } as const].map((change) =>
      runFault(scenario, { action: 'crash', part }, change),
    );

  it('agrees with the whole run', () => {
    const [whole, early] = both(tuned(REPLICATED, { ...fast, 'db-replicas.workers': 64 }), 'db');
    expect(early.tried.events).toBeLessThan(0.6 * whole.tried.events);
    expect(early.run).toMatchObject({
      toUs: whole.run.toUs,
      harmed: whole.run.harmed,
      asked: whole.run.asked,
    });
    expect(outcomeOf([early]).incident).toEqual({ ...outcomeOf([whole]).incident, isExtrapolated: true });
  });

  it('extrapolates none of the requests of a failover', () => {
    const slo = { successPercent: 99.9, latencyMs: 800 };
    const rareWrites = tuned(REPLICATED, { ...fast, 'clients.writeRatio': 0.02, 'db-replicas.workers': 64 });
    for (const seed of [1, 2, 3]) {
      const change = { seed, endsWhenSettled: true } as const;
      const run = runFault({ ...rareWrites, slo }, { action: 'kill', part: 'db' }, change);
      expect(run.tried.settledAtUs).not.toBeNull();
      expect(outcomeOf([run]).slo).toMatchObject({ passes: true, success: 1 });
    }
  });

  it('waits for a late failover', () => {
    const late = tuned(REPLICATED, { ...fast, 'db-replicas.workers': 64, 'db-witness.leaseMs': 15_000 });
    const { incident } = crash(late, 'db', { endsWhenSettled: true });
    expect(incident.durationSec?.[0]).toBeGreaterThan(14);
  });

  it('waits for a queue that is still filling', () => {
    // 80 messages a second fill it after 20 s, and then the writes fail.
    const filling = tuned(QUEUED, { ...fast, 'jobs.capacity': 1600 });
    const { incident } = crash(filling, 'worker', { endsWhenSettled: true });
    expect(incident.outcome).toBe('lasts');
    expect(incident.remains[0]).toBeCloseTo(0.2, 1);
  });
});
