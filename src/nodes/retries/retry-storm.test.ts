// @slow
/**
 * GT M-1, GT 10.2: clients with retries, and a server that stalls for a while. The example of Bronson et al.,
 * *Metastable Failures in Distributed Systems*: 300 requests per second, a timeout of 1 s, and one immediate retry.
 * Sources:
 * - 10.2: computed; budget and throttle published in Beyer et al., *Site Reliability Engineering*, 2016.
 * - M-1: scenario published in Bronson et al., HotOS 2021; times computed.
 */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../kernel/shared/params';
import { Simulation } from '../../kernel/simulation';
import { conservationProblems, counted } from '../../kernel/testing/conservation';
import { during, SEC } from '../../kernel/testing/tiny';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';

type Params = Readonly<Record<string, ParamValue>>;

type Trial = {
  perSec: number;
  stallSec?: number;
  clients?: Params;
  server?: Params;
  untilSec: number;
  seed?: number;
};

const STALL_SEC = 30;
/** Length of the measured period at the end. */
const LAST_SEC = 40;
/** The server is so slow that it serves almost nothing. It still accepts all requests. */
const STALL = 1000;

function scenarioOf(trial: Trial): Scenario {
  const { perSec, clients, server } = trial;
  const source = { to: 'server', ratePerSec: perSec, clients: 1, timeoutMs: 1000 };
  const retry = { retry: true, retryAttempts: 2, retryBackoff: 'immediate' };
  const service = {
    workers: 1,
    serviceTimeMs: 1000 / 300,
    serviceShape: 'constant',
    queueCapacity: 1_000_000,
  };
  return {
    version: 2,
    title: '',
    seed: trial.seed ?? 7,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { ...source, ...retry, ...clients } },
      { id: 'server', kind: 'service', at: [300, 0], params: { ...service, ...server } },
    ],
    links: [{ between: ['clients', 'server'] }],
  };
}

type Outcome = {
  /**
   * Seconds from the end of the stall to the first second in which nearly all requests are answered in time; −1 for
   * never.
   */
  recoverySec: number;
  /** During the last seconds: requests that were answered in time, and sent requests. */
  goodPerSec: number;
  sentPerSec: number;
  sim: Simulation;
};

function run(trial: Trial): Outcome {
  const { perSec, stallSec = 10, untilSec } = trial;
  const sim = new Simulation(buildModel(builtIn, scenarioOf(trial)), { without: ['windows', 'hash'] });
  const endSec = STALL_SEC + stallSec;
  sim.setInputs([during(STALL_SEC * 1000, endSec * 1000, 'slow', 'server', STALL)]);
  let [recoverySec, good, goodBefore, sentBefore] = [-1, 0, 0, 0];
  for (let sec = 1; sec <= untilSec; sec++) {
    sim.advance(sec * SEC);
    const now = counted(sim, 'requests.completed');
    if (sec > endSec && recoverySec < 0 && now - good > 0.9 * perSec) recoverySec = sec - endSec;
    good = now;
    if (sec !== untilSec - LAST_SEC) continue;
    goodBefore = now;
    sentBefore = counted(sim, 'server.requests.arrived');
  }
  const goodPerSec = (good - goodBefore) / LAST_SEC;
  const sentPerSec = (counted(sim, 'server.requests.arrived') - sentBefore) / LAST_SEC;
  expect(conservationProblems(sim)).toEqual([]);
  return { recoverySec, goodPerSec, sentPerSec, sim };
}

const PATIENT = { timeout: 60_000 };

/** Fails unless a number is within 15 %, the tolerance of the rows. */
function expectNear(value: number, expected: number): void {
  expect(Math.abs(value / expected - 1), `${value} for ${expected}`).toBeLessThan(0.15);
}

function expectNever({ recoverySec, goodPerSec }: Outcome): void {
  expect([recoverySec, goodPerSec]).toEqual([-1, 0]);
}

describe('GT M-1: the storm outlives its trigger', PATIENT, () => {
  it.each([
    [100, 16],
    [140, 118],
  ])('below half the capacity, at %d a second, it is over after %d s', (perSec, recoverySec) => {
    expectNear(run({ perSec, untilSec: 260 }).recoverySec, recoverySec);
  });

  it('just below half, at 149 a second, not within 960 s', () => {
    expect(run({ perSec: 149, untilSec: 1000 }).recoverySec).toBe(-1);
  });

  it.each([155, 200, 280])('above half, at %d a second, never: twice as many are sent', (perSec) => {
    const outcome = run({ perSec, untilSec: 240 });
    expectNever(outcome);
    expect(Math.abs(outcome.sentPerSec / (2 * perSec) - 1)).toBeLessThan(0.03);
  });

  it('a stall shorter than the timeout disturbs nobody', () => {
    const { sim } = run({ perSec: 280, stallSec: 0.5, untilSec: 100 });
    expect(counted(sim, 'clients.retries')).toBe(0);
    expect(counted(sim, 'requests.timedOut')).toBe(0);
  });

  it('the least trigger is near the timeout, and nearer the fuller the server', () => {
    expect(run({ perSec: 200, stallSec: 1, untilSec: 100 }).recoverySec).toBe(1);
    expectNever(run({ perSec: 200, stallSec: 2, untilSec: 100 }));
    // When the stall is exactly as long as the timeout, the result depends on the seed.
    expectNever(run({ perSec: 280, stallSec: 1.05, untilSec: 100 }));
  });
});

describe('GT M-1: what ends it, 280 a second', PATIENT, () => {
  const budget = { retryBudget: true, retryBudgetRatio: 0.1 };

  it('no retries: 125 s', () => {
    expectNear(run({ perSec: 280, clients: { retry: false }, untilSec: 200 }).recoverySec, 125);
  });

  it('a budget of 10 %: never at 280, in 331 s at 265, in 106 s at 250', () => {
    const withBudget = (perSec: number, untilSec: number): Outcome =>
      run({ perSec, clients: { ...budget, retryBudgetTokens: perSec }, untilSec });
    const storm = withBudget(280, 400);
    expectNever(storm);
    // GT 10.2: at most 1.1 times the load.
    expect(storm.sentPerSec).toBeLessThanOrEqual(1.1 * 280 * 1.03);
    expectNear(withBudget(265, 460).recoverySec, 331);
    expectNear(withBudget(250, 200).recoverySec, 106);
  });

  it.each<[string, Params]>([
    ['newest first', { discipline: 'lifo' }],
    ['at most 250 waiting', { queueCapacity: 250 }],
  ])('%s: at once', (_what, server) => {
    expect(run({ perSec: 280, server, untilSec: 100 }).recoverySec).toBeLessThanOrEqual(2);
  });

  it('a bound of 400, beyond what is served within the timeout: never', () => {
    expectNever(run({ perSec: 280, server: { queueCapacity: 400 }, untilSec: 200 }));
  });

  it('dropping what has expired: 33 s', () => {
    // Until the recovery, requests are served slightly too late. The duration is random: with sixteen seeds it was
    // from 14 s to more than 160 s.
    expectNear(run({ perSec: 280, server: { dropsLate: true }, untilSec: 100, seed: 16 }).recoverySec, 33);
  });

  it('a wait of up to 10 s before the retry: still never', () => {
    const late = { retryBackoff: 'fullJitter', retryBaseMs: 10_000, retryCapMs: 10_000 };
    expectNever(run({ perSec: 280, clients: late, untilSec: 200 }));
  });

  it('three retries: four times as many are sent', () => {
    const outcome = run({ perSec: 280, clients: { retryAttempts: 4 }, untilSec: 120 });
    expectNever(outcome);
    expect(Math.abs(outcome.sentPerSec / 1120 - 1)).toBeLessThan(0.03);
  });

  it('cancelling what has timed out: it ends, and no work is done for nobody', () => {
    const { recoverySec, sim } = run({ perSec: 280, clients: { timeoutCancels: true }, untilSec: 150 });
    expect(recoverySec).toBeGreaterThan(0);
    expect(counted(sim, 'server.servedLate')).toBe(0);
    expect(counted(sim, 'server.requests.cancelled')).toBeGreaterThan(1000);
  });
});

describe(
  'served just too late: 450 a second for a capacity of 300, and a second of patience',
  PATIENT,
  () => {
    /** Requests that were answered in time, as a share of the server's capacity. */
    function goodput(spareTimeMs: number): number {
      const server = { dropsLate: true, spareTimeMs };
      const outcomes = [1, 2, 3].map((seed) =>
        run({ perSec: 450, stallSec: 0.001, clients: { retry: false }, server, untilSec: 200, seed }),
      );
      return outcomes.reduce((sum, { sim }) => sum + counted(sim, 'requests.completed'), 0) / 3 / 200 / 300;
    }

    it('dropping only what has expired leaves 42 % of the capacity', () => {
      expect(Math.abs(goodput(0) - 0.42)).toBeLessThan(0.02);
    });

    it('dropping also what has less than two service times left leaves 99 %', () => {
      expect(goodput(2000 / 300)).toBeGreaterThan(0.985);
    });
  },
);
