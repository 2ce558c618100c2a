import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { cohortsBetween } from '../../../kernel/metrics/request-cohorts';
import { lab as raft } from '../../../labs/raft/lab';
import { lab as replication } from '../../../labs/replication/lab';
import { part, runSystem, systemOf } from '../../../labs/testing/own-system';
import { experimentOf, inputsOf, runFor, type RunParts } from '../../../labs/testing/runs';
import type { Lab } from '../../../scenario/lab/types';
import type { Scenario } from '../../../scenario/system/types';
import { inThreadRunner, planOf, resultOf } from '../../testing/breaking';
import { findNoReturn, type NoReturnAnalysis } from './no-return';
import { describeNoReturn } from './no-return-words';

const BUSY = { timeout: 300_000 };
/** Fewer futures than the page has. */
const EFFORT = isLong ? {} : { budgetEvents: 600_000 };

function ofOutage(scenario: Scenario, inputs: string[], nowSec: number) {
  const plan = planOf(scenario, { inputs: inputsOf(inputs) });
  return findNoReturn(plan, { nowUs: nowSec * 1e6, promise: null }, inThreadRunner(plan), EFFORT);
}

async function ofInvariant(
  { scenario }: Lab,
  invariantId: string,
  { inputs = [], ...rest }: RunParts,
  nowSec: number,
  effort = {},
) {
  const plan = planOf(scenario, { ...rest, inputs: inputsOf(inputs), invariants: [invariantId] });
  return resultOf(
    await findNoReturn(plan, { nowUs: nowSec * 1e6, promise: invariantId }, inThreadRunner(plan), effort),
  );
}

/** A whole run from its start, as the page makes it. */
function holds(lab: Lab, invariantId: string, seconds: number, parts: RunParts): boolean {
  return runFor({ ...lab, invariants: [invariantId] }, seconds, parts).sim.world.invariants[0].brokenAtUs < 0;
}

function pointsOf({ curves }: NoReturnAnalysis, title: string) {
  return resultOf(
    curves.find(({ rescue }) => rescue.title === title)?.points ?? `No curve is called ${title}.`,
  );
}

describe('the point of no return', BUSY, () => {
  it('a storm has a first moment and no last one, and waiting has a price', async () => {
    const retries = { retry: true, retryAttempts: 2, retryBackoff: 'immediate' };
    const storm = systemOf(
      part('clients', 'traffic-source', { to: 'api', ratePerSec: 30, timeoutMs: 1000, ...retries }),
      part('api', 'service', {
        workers: 1,
        serviceTimeMs: 20,
        serviceShape: 'constant',
        queueCapacity: 10_000,
      }),
    );
    const stall = '4s..9s pause api';
    const found = resultOf(await ofOutage(storm, [stall], 15));
    const { says, adds } = describeNoReturn(found);
    expect(says).toMatch(
      /^Resuming api would have saved it until [45][.\d]* s\. A quick restart of api ends the outage from [89][.\d]* s on\.$/,
    );
    // All 30 requests of a second fail.
    expect(adds).toMatch(
      /^Each second of waiting costs about (2[5-9]|3[0-5]) failed requests\. It was bound to happen/,
    );
    for (const { atUs, isOwnWell } of pointsOf(found, 'a quick restart of api')) {
      const { session } = runSystem(storm, 30, [stall, `${atUs / 1000}ms..${atUs / 1000 + 90}ms crash api`]);
      expect(cohortsBetween(session.sim.world.metrics, 25e6, 27e6).givenUp === 0).toBe(isOwnWell);
    }
  });

  it('lost writes: healing helps until just before the crash, and a restart for a short time after it @slow', async () => {
    const invariant = 'primary-has-acknowledged-writes';
    const inputs = ['8s cut db1<->db2', '8s cut db1<->db3', '14s crash db1'];
    const { knobs } = experimentOf(replication, 'falls-back');
    const found = await ofInvariant(replication, invariant, { knobs, inputs }, 22, EFFORT);
    const { says, adds } = describeNoReturn(found);
    expect(says).toMatch(
      /^Healing the links would have saved it until 13\.\d s, restarting db1 from 14\.1 s until 15[.\d]* s\.$/,
    );
    expect(adds).toMatch(/^It was bound to happen/);
    for (const [title, act] of [
      ['healing the links', ['restore db1<->db2', 'restore db1<->db3']],
      ['restarting db1', ['restart db1']],
    ] as const) {
      for (const { atUs, isOwnWell } of pointsOf(found, title)) {
        const acts = act.map((words) => `${atUs / 1000}ms ${words}`);
        expect(
          holds(replication, invariant, found.trouble.endUs / 1e6, { knobs, inputs: [...inputs, ...acts] }),
        ).toBe(isOwnWell);
      }
    }
  });

  it('split votes are luck: at first as many futures end well as other seeds do, and at last none @slow', async () => {
    const invariant = 'raft-leader-in-time';
    const parts = {
      knobs: { 'servers.electionTimeoutMaxMs': 330 },
      inputs: ['0.1s do s1 forceTimeout', '5s crash s1'],
    };
    const held = Array.from({ length: 40 }, (_, seed) => holds(raft, invariant, 10, { ...parts, seed }));
    const found = await ofInvariant(raft, invariant, { ...parts, seed: held.indexOf(false) }, 10);
    // Two standard errors of the difference between 20 and 40 runs.
    expect(Math.abs(found.luck[0].well - held.filter(Boolean).length / 40)).toBeLessThan(0.28);
    expect(found.luck.some(({ isOwnWell }) => isOwnWell)).toBe(false);
    expect(Object.values(describeNoReturn(found)).join(' ')).toMatch(
      /continuations end well without help\. From [5-8][.\d]* s on, none does\./,
    );
  });

  const asking = (to: string) => part('clients', 'traffic-source', { to, ratePerSec: 4, timeoutMs: 1000 });

  it('takes a turned knob back', async () => {
    const system = systemOf(
      asking('api'),
      part('api', 'service', { serviceTimeMs: 10, serviceShape: 'constant' }),
    );
    const found = resultOf(await ofOutage(system, ['2s set api.serviceTimeMs 1500'], 6));
    expect(describeNoReturn(found).says).toBe(
      'Setting “Service time” of api back to 10 ms ends the outage at every moment tried, up to 7 s.',
    );
  });

  it('says so when the system recovers by itself, or when nothing went wrong', async () => {
    const system = systemOf(asking('api'), part('api', 'service', { serviceTimeMs: 10 }));
    expect(describeNoReturn(resultOf(await ofOutage(system, ['2s..6s crash api'], 5))).says).toMatch(
      /recovers by itself, after about \d+ failed/,
    );
    expect(await ofOutage(system, [], 5)).toMatch(/nothing to save/);
  });
});
