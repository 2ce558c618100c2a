/** A cache and a queue with a standby, as the builder sets them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { runSystem } from '../labs/testing/own-system';
import type { DatabaseState } from '../nodes/serving/database/index';
import { builtIn as kinds } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { cardsOf, hasStandby } from '../scenario/cards/cards';
import { check } from './check';
import { costOf } from './cost';
import { setParam } from './edits';
import { draw, made, throughMermaid, tuned } from './testing/draw';
import { drawings } from './testing/random';

type Run = ReturnType<typeof runSystem>;
const FAULTS = ['crash', 'kill', 'pause', 'isolate'];
const failed = ({ count }: Run, fromSec: number): number =>
  ['failed', 'rejected', 'timedOut'].reduce((sum, end) => sum + count(`requests.${end}`, fromSec), 0);

describe.each([
  ['beside', 'api>cache api>db'],
  ['before', 'api>cache cache>db'],
])('a cache with a standby, %s its database', (_, links) => {
  const single = tuned(draw(`clients service*3 cache database clients>api ${links}`), {
    'clients.keys': 200,
    'cache.startsWarm': true,
    'cache.ttlMs': 0,
  });
  const pair = made(setParam(kinds, single, 'cache', 'standby', true));

  it('[K-C17] costs a second server, which gets no request and holds the same', () => {
    const { count, mean } = runSystem(pair, 6, ['4s spike clients 0'], { 'cache.startsWarm': false });
    expect([costOf(pair) - costOf(single), check(kinds, pair).about]).toEqual([50, 'ready']);
    expect([count('cache2.requests.arrived'), mean('cache2.entries', 5)]).toEqual([
      0,
      mean('cache1.entries', 5),
    ]);
  });

  it.each(FAULTS)('stays warm after a %s, and the copy that returns has no old value', (fault) => {
    const run = runSystem(pair, 24, [`3s..12s ${fault} cache1`, '15s crash cache2']);
    // All keys fit, so only a write causes a miss: 5 in 100 requests, and those of the second without a primary.
    for (const [id, fromSec] of [
      ['cache2', 4],
      ['cache1', 16],
    ] as const)
      expect(
        run.count(`${id}.hits`, fromSec, fromSec + 4) / run.count(`${id}.lookups`, fromSec, fromSec + 4),
      ).toBeGreaterThan(0.85);
    expect([failed(run, 8) - failed(run, 15), failed(run, 20), run.count('staleReads')]).toEqual([0, 0, 0]);
  });

  it.each(FAULTS)('does not notice a %s of the standby', (fault) => {
    const run = runSystem(pair, 10, [`2s..6s ${fault} cache2`]);
    expect([failed(run, 0), run.count('cache2.lookups')]).toEqual([0, 0]);
  });

  it('survives Mermaid', () => {
    expect(
      cardsOf(throughMermaid(pair))
        .filter(hasStandby)
        .map(({ name }) => name),
    ).toEqual(['cache']);
  });

  it('does not let a primary that restarts at once empty the standby', () => {
    expect(runSystem(pair, 6, ['3s..3200ms kill cache1']).mean('cache1.entries', 5)).toBeGreaterThan(950);
  });
});

describe('a queue with a standby', () => {
  // 20 messages a second come, and 10 go: 50 wait after 5 s, and all 200 are done after about 20 s.
  const queues = (count: number): Scenario =>
    tuned(draw(`job queue*${count} worker job>jobs jobs>worker`), {
      'job.ratePerSec': 20,
      'job.timeoutMs': 500,
      'worker.workers': 1,
      'worker.serviceTimeMs': 100,
      'worker.serviceShape': 'constant',
      'jobs.standby': true,
    });
  const STOP = '10s spike job 0';

  it.each(FAULTS)('delivers its backlog after a %s, and repeats at most the message in flight', (fault) => {
    for (const when of ['5020ms', '5020ms..8s']) {
      const run = runSystem(queues(1), 25, [`${when} ${fault} jobs1`, STOP]);
      const accepted = run.count('jobs1.accepted') + run.count('jobs2.accepted');
      // The failover takes 1 s and up to two heartbeats.
      expect(accepted).toBeGreaterThanOrEqual(200 - 20 * 1.2);
      expect([0, 1]).toContain(run.count('worker.requests.completed') - accepted);
      expect([failed(run, 8), run.mean('jobs2.waiting', 24)]).toEqual([0, 0]);
    }
  });

  it('loses no accepted message, whatever fails for a time', async () => {
    const fault = fc
      .tuple(fc.nat(9000), fc.nat(4000), fc.constantFrom(...FAULTS, 'cut'), fc.constantFrom(1, 2, 3))
      .map(
        ([at, ms, is, n]) =>
          `${at + 1}ms..${at + ms + 2}ms ${is} jobs${n}${is === 'cut' ? `<->jobs${(n % 3) + 1}` : ''}`,
      );
    const stored = draw('database worker>db', queues(3));
    const holds = (faults: string[]): void => {
      const run = runSystem(stored, 50, [...faults, STOP]);
      const { log } = (run.session.sim.node('db').state as DatabaseState).durable;
      expect(new Set(log.items.map(({ value }) => value)).size).toBeGreaterThanOrEqual(
        run.count('requests.completed'),
      );
    };
    const numRuns = isLong ? 500 : 25;
    await fc.assert(fc.property(fc.noBias(fc.array(fault, { maxLength: 6 })), holds), { numRuns, seed: 1 });
  }, 600_000);
});

it('a standby takes over in random drawings, whoever calls it', async () => {
  const answered = (run: Run): number => 1 / (1 + failed(run, 13) / run.count('requests.completed', 13));
  const holds = (drawn: Scenario, fault: string): void => {
    const card = cardsOf(drawn).find(({ front }) => ['cache', 'queue'].includes(front.kind));
    fc.pre(card !== undefined);
    const scenario = made(setParam(kinds, drawn, card.name, 'standby', true));
    fc.pre(check(kinds, scenario).about === 'ready');
    const [primary] = cardsOf(scenario).filter(hasStandby)[0].members;
    expect(answered(runSystem(scenario, 18, [`3s ${fault} ${primary.id}`]))).toBeGreaterThan(0.95);
  };
  const numRuns = isLong ? 200 : 20;
  await fc.assert(fc.property(drawings, fc.constantFrom(...FAULTS), holds), { numRuns, seed: 1 });
}, 600_000);
