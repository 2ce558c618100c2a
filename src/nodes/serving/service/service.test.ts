/** Tests a service that calls another one before it answers. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { viewOfSummary } from '../../../run/cards/summaries';
import { inputsOf } from '../../../labs/testing/runs';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { runViewOf } from '../../../run/metrics/view';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';

const scenario: Scenario = {
  version: 2,
  title: 'Front and back',
  seed: 1,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'front', ratePerSec: 100 } },
    {
      id: 'front',
      kind: 'service',
      at: [1, 0],
      params: { workers: 100, serviceTimeMs: 5, serviceShape: 'constant', downstream: 'back' },
    },
    { id: 'back', kind: 'service', at: [2, 0], params: { workers: 100, serviceTimeMs: 10 } },
  ],
  links: [{ between: ['clients', 'front'] }, { between: ['front', 'back'], latencyMs: 20 }],
};

/** Ten seconds with these parameters. */
function run(knobs: Readonly<Record<string, ParamValue>>, inputs: readonly string[] = []): Session {
  const session = new Session(
    builtIn,
    { scenario, knobs, seed: 1, invariants: [], log: createLog(inputsOf(inputs)) },
    { clockMs: () => 0 },
  );
  session.advance(10 * US_PER_S);
  return session;
}

describe('calls of a service', () => {
  it('are made for every request, or for the share that needs them', () => {
    const [all, some, none] = [1, 0.6, 0].map((ratio) => {
      const view = runViewOf(run({ 'front.downstreamRatio': ratio, 'links.latencyMs': 0 }));
      const served = view.count('front.requests.completed');
      expect(served).toBeGreaterThan(900);
      return view.count('back.requests.completed') / served;
    });
    expect([all, none]).toEqual([1, 0]);
    // Four standard errors of a share of some 1,000 requests.
    expect(Math.abs(some - 0.6)).toBeLessThan(4 * Math.sqrt((0.6 * 0.4) / 1000));
  });

  it('that the breaker refuses end at once, and their time is told apart', () => {
    const view = runViewOf(run({ 'front.breaker': true, 'back.failureRatio': 1 }));
    expect(view.count('front.refusedByBreaker')).toBe(view.count('front.requests.rejected'));
    // The service's own 5 ms, without the 40 ms on the links.
    expect(view.quantile('front.refusedTimeMs', 0)).toBe(5);
    expect(view.quantile('front.refusedTimeMs', 1)).toBe(5);
    expect(view.quantile('front.downstreamTimeMs', 0)).toBeGreaterThan(39);
  });
});

describe('limits of a service', () => {
  it('are shown from the start, and no longer than they hold', () => {
    const limits = { 'front.connections': 50, 'front.adaptive': true };
    const off = ['5s set front.connections 0', '5s set front.adaptive false'];
    const view = runViewOf(run(limits, off));
    expect(view.mean('front.concurrencyLimit', 0, 0.1)).toBeGreaterThan(1);
    for (const metric of ['front.connectionsTaken', 'front.concurrencyLimit']) {
      expect(view.mean(metric, 1, 5), metric).toBeGreaterThan(1);
      expect(view.mean(metric, 5, 10), metric).toBe(0);
    }
  });
});

describe('the face of a service', () => {
  const summaryOf = (knobs: Readonly<Record<string, ParamValue>>) => {
    const { sim, playheadUs } = run(knobs);
    const back = nodeOf(sim.world, 'back');
    return back ? viewOfSummary(sim, back, playheadUs) : null;
  };

  it.each([
    [{}, null],
    [{ 'back.failureRatio': 1 }, 'fails'],
    [{ 'back.failureRatio': 0.3 }, 'fails 30 %'],
    [{ 'back.failureRatio': 0.001 }, 'fails 1 %'],
    [{ 'back.hangRatio': 1, 'back.failureRatio': 0.3 }, 'hangs'],
  ])('shows what it was told to suffer from: %j', (knobs, text) => {
    expect(summaryOf(knobs)?.chip?.text ?? null).toBe(text);
  });

  it('draws a place taken for each request that waits, and counts those beyond', () => {
    const slow = { 'back.workers': 1, 'back.serviceTimeMs': 5000, 'back.queueCapacity': 500 };
    const slots = summaryOf(slow)?.slots;
    const waiting = Number(/^queue (\d+) of 500$/.exec(slots?.label ?? '')?.[1]);
    expect(waiting).toBeGreaterThan(12);
    expect(slots?.tones.filter((tone) => tone !== 'muted').length).toBe(12);
    expect(slots?.hidden).toBe(waiting - 12);
  });
});
