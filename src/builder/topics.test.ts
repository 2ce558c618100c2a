/** A topic with partitions, a narrow window or a standby: runs against what can be worked out on paper. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { textOf } from '../run/shared/narration-parts';
import { describeOngoingFailures } from '../run/why/without-fault/index';
import { builtIn as kinds } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { check } from './check';
import { loadsOf } from './load';
import { draw, tuned } from './testing/draw';
import { drawingWarnings } from './warnings';

type Run = ReturnType<typeof runSystem>;

/** Writes go through `api` to the topic `news`, which the group `worker` reads. */
function pipeline(members: number, values: Parameters<typeof tuned>[1]): Scenario {
  return tuned(draw(`clients service topic worker*${members} clients>api api>news news>worker`), {
    'clients.writeRatio': 1,
    'clients.keySkew': 0,
    'api.workers': 200,
    'api.serviceTimeMs': 1,
    ...values,
  });
}

const processedBy = ({ count }: Run, members: number, fromSec = 0): number[] =>
  Array.from({ length: members }, (_, i) => count(`worker${i + 1}.requests.completed`, fromSec));
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const explained = ({ session }: Run): string =>
  textOf(describeOngoingFailures(session, session.playheadUs) ?? []);

describe('a topic with partitions', () => {
  it('[PS10] leaves the instances beyond them idle, and the builder warns of that', () => {
    const system = pipeline(5, { 'news.partitions': 3 });
    expect(processedBy(runSystem(system, 3), 5).filter((count) => count > 0)).toHaveLength(3);
    expect(check(kinds, system).says).toBe(
      '{news} has 3 partitions, so 2 of the 5 instances of {worker} would get none of its messages.',
    );
  });

  it('[PS10] gives all messages of a key to one instance, and all messages to each group', () => {
    const begun = pipeline(3, { 'news.partitions': 6, 'clients.keys': 1 });
    const run = runSystem(draw('push news>push', begun), 4, ['3s spike clients 0']);
    const published = run.count('news.published');
    expect(processedBy(run, 3).toSorted((a, b) => a - b)).toEqual([0, 0, published]);
    expect(run.count('push.requests.completed')).toBe(published);
  });

  it('[PS10] moves the partitions of a dead instance after the session timeout, and loses nothing', () => {
    const run = runSystem(pipeline(3, { 'news.partitions': 3 }), 8, [
      '2s crash worker1',
      '7s spike clients 0',
    ]);
    // Its last sign of life came up to 0.5 s before the crash, so its session ends from 3.5 to 4.2 s.
    expect(run.mean('news.waiting', 3.3, 3.5)).toBeGreaterThan(10);
    expect(run.mean('news.waiting', 5, 7)).toBeLessThan(1);
    expect(run.count('news.delivered')).toBe(run.count('news.published'));
  });

  it('falls behind when the arithmetic says so, and the run names the same cause', async () => {
    const sizes = fc.record({
      members: fc.integer({ min: 2, max: 5 }),
      partitions: fc.integer({ min: 0, max: 7 }),
      window: fc.constantFrom(2, 8, 64),
      keySkew: fc.constantFrom(0, 0.8, 1.2),
    });
    await fc.assert(
      fc.property(sizes, ({ members, partitions, window, keySkew }) => {
        const system = pipeline(members, {
          'news.partitions': partitions,
          'news.window': window,
          'clients.keySkew': keySkew,
          'worker.serviceTimeMs': 60,
        });
        const load = loadsOf(kinds, system).find(({ name }) => name === 'worker');
        const at = (factor: number): Scenario =>
          tuned(system, { 'clients.ratePerSec': Math.round((factor * 60) / (load?.share ?? NaN)) });
        const [below, above] = [at(0.75), at(1.4)];
        const isWarned = (one: Scenario): boolean =>
          drawingWarnings(kinds, one).some((says) => /^worker would (fall behind|be overloaded)/.test(says));
        expect([isWarned(below), isWarned(above)]).toEqual([false, true]);
        expect(explained(runSystem(below, 6))).toBe('');
        const says = explained(runSystem(above, 6));
        expect(says).toMatch(/^The backlog of news grows by [\d,.]+ messages a second: /);
        if (window === 2) expect(says).toContain('news.window');
        else if (window === 64 && partitions > 0 && partitions < members)
          expect(says).toContain(`only ${partitions} of the ${members} instances`);
      }),
      { numRuns: 6, seed: 1 },
    );
  });

  it('carries 10,000 messages a second with 100,000 keys', () => {
    const system = pipeline(4, {
      'clients.ratePerSec': 10_000,
      'clients.keys': 100_000,
      'news.partitions': 12,
      'news.window': 64,
      'worker.workers': 32,
    });
    const run = runSystem(system, 1);
    expect(drawingWarnings(kinds, system)).toEqual([]);
    expect(sum(processedBy(run, 4, 0.5))).toBeGreaterThan(4_750);
    expect(run.mean('news.waiting', 0.5)).toBeLessThan(5);
  });
});

describe('a topic with a standby', () => {
  const pair = pipeline(2, { 'news.partitions': 4, 'news.standby': true });
  const acknowledged = ({ count }: Run): number => count('news1.published') + count('news2.published');

  it('delivers each message once, whichever of the two a producer reaches', () => {
    const run = runSystem(pair, 4, ['3s spike clients 0']);
    expect([check(kinds, pair).about, run.count('news2.pushed')]).toEqual(['ready', 0]);
    expect(sum(processedBy(run, 2))).toBe(run.count('requests.completed'));
  });

  it.each(['crash', 'kill', 'pause', 'isolate'])(
    'survives a %s of each in turn, with its backlog',
    (fault) => {
      const inputs = [
        '1s..3s pause worker1',
        '1s..3s pause worker2',
        `2s..6s ${fault} news1`,
        `8s ${fault} news2`,
        '12s spike clients 0',
      ];
      const run = runSystem(pair, 14, inputs);
      expect(run.mean('news1.waiting', 1.8, 2)).toBeGreaterThan(20);
      expect(run.count('errorsPerSec', 5, 8) + run.count('errorsPerSec', 11)).toBe(0);
      expect(run.count('news1.delivered') + run.count('news2.delivered')).toBeGreaterThanOrEqual(
        acknowledged(run) - run.count('news1.lost'),
      );
      expect(run.mean('news1.held', 13)).toBe(0);
    },
  );

  it('counts as lost what a primary accepted while it reached neither its standby nor its consumers', () => {
    const run = runSystem(pair, 9, ['2s..6s partition clients,api,news1 | news2,worker1,worker2']);
    expect(run.count('news1.lost')).toBeGreaterThan(0.9 * run.count('news1.published', 2, 6));
    expect(run.count('news1.lost')).toBeLessThanOrEqual(run.count('news1.published', 1.9, 6.3));
  });
});
