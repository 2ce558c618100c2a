/** Tests which requests a service accepts when it does not have room for all. */
import { describe, expect, it } from 'vitest';
import type { ParamValues } from '../../../kernel/shared/params';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { runPlan, type Ask } from '../../testing/plan';
import type { ServiceState } from './state';

const RANK = { l: 'low', n: 'normal', h: 'high' } as const;

/**
 * One thread, 100 ms per request, and two places in the queue. The requests have these priorities and arrive one per
 * millisecond.
 */
function run(priorities: string, params: ParamValues = {}): string {
  const asks = Array.from(priorities, (letter, atMs): Ask => ({
    atMs,
    type: 'read',
    body: { priority: RANK[letter as keyof typeof RANK] },
  }));
  const api = {
    workers: 1,
    queueCapacity: 2,
    serviceTimeMs: 100,
    serviceShape: 'constant',
    sheds: true,
    ...params,
  };
  const { told, sim } = runPlan({ api: { kind: 'service', params: api } }, asks);
  expect(conservationProblems(sim)).toEqual([]);
  const order = [...told].filter(({ status }) => status === 'completed').sort((a, b) => a.atMs - b.atMs);
  return order.map(({ ask }) => `${priorities[ask]}${ask}`).join(' ');
}

describe('a service that sheds by priority', () => {
  it.each([
    // Equal requests are served in the order of their arrival. A request that is being served stays.
    ['llll', 'l0 l1 l2'],
    ['lllh', 'l0 h3 l1'],
    ['llnhh', 'l0 h3 h4'],
    ['lhhlh', 'l0 h1 h2'],
    ['lnl', 'l0 n1 l2'],
    ['lln', 'l0 n2 l1'],
  ])('of %s serves %s', (priorities, served) => {
    expect(run(priorities)).toBe(served);
  });

  it('serves the newest of equals first where the queue is a stack', () => {
    expect(run('llllh', { discipline: 'lifo' })).toBe('l0 h4 l2');
  });

  it('blindly, refuses whoever comes to a full house', () => {
    expect(run('lllh', { shedsBlindly: true })).toBe('l0 l1 l2');
  });

  it('does nothing of it unless told', () => {
    expect(run('llhh', { sheds: false })).toBe('l0 l1 h2');
  });
});

describe('a limit that adapts', () => {
  const steady = Array.from({ length: 1500 }, (_, n): Ask => ({ atMs: n * 20, type: 'read' }));
  const slow = { workers: 2, queueCapacity: 1000, serviceTimeMs: 100, serviceShape: 'constant' };

  /**
   * Mean response time in ms after the warm-up, with 50 requests per second for two workers with a capacity of 20.
   */
  function answered(params: ParamValues): { meanMs: number; count: number; limit: number } {
    const { told, state } = runPlan({ api: { kind: 'service', params: { ...slow, ...params } } }, steady, {
      untilMs: 30_000,
    });
    const times = told
      .filter(({ status, atMs }) => status === 'completed' && atMs > 10_000)
      .map(({ ask, atMs }) => atMs - steady[ask].atMs);
    const { limit } = state('api') as ServiceState;
    return {
      meanMs: times.reduce((sum, ms) => sum + ms, 0) / times.length,
      count: times.length,
      limit: limit?.value ?? Infinity,
    };
  }

  it.each(['gradient', 'aimd'])('keeps the wait short and the workers busy: %s', (adaptiveBy) => {
    const own = answered({ adaptive: true, adaptiveBy, adaptiveSlowMs: 300, adaptiveLeast: 1 });
    expect(own.count).toBeGreaterThan(395);
    expect(own.meanMs).toBeLessThan(400);
    expect(own.limit).toBeLessThan(10);
    expect(answered({}).meanMs).toBeGreaterThan(5000);
  });
});
