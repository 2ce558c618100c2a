/** Tests a single service with health endpoints. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { at, during } from '../../../kernel/testing/tiny';
import { read, runPlan, type Ask, type Nodes } from '../../testing/plan';

const ready = (atMs: number): Ask => ({ atMs, type: 'ready' });
const live = (atMs: number): Ask => ({ atMs, type: 'live' });

const nodes = (params: Readonly<Record<string, ParamValue>> = {}): Nodes => ({
  s: {
    kind: 'checked-service',
    params: { serviceTimeMs: 10, serviceShape: 'constant', needs: 'db', uses: 'recs', ...params },
  },
  db: { kind: 'database', params: { serviceTimeMs: 5, serviceShape: 'constant' } },
  recs: { kind: 'service', params: { serviceTimeMs: 20, serviceShape: 'constant' } },
});

const ends = ({ told }: ReturnType<typeof runPlan>) => told.map(({ atMs, status }) => `${atMs} ${status}`);

describe('requests', () => {
  it('are answered when all it depends on has answered', () => {
    // 10 ms of its own work, and the longer one of 5 and 20 ms.
    expect(ends(runPlan(nodes(), [read(100, 1)]))).toEqual(['130 completed']);
  });

  it('are poorer without what it uses, and fail without what it needs', () => {
    const down = (id: string) => runPlan(nodes(), [read(100, 1)], { inputs: [at(50, 'crash', id)] });
    expect(ends(down('recs'))).toEqual(['710 degraded']);
    expect(ends(down('db'))).toEqual(['710 failed']);
  });

  it('that hang are never answered, and health checks do not hang', () => {
    const run = runPlan(nodes({ hangRatio: 1 }), [read(100, 1), ready(200)]);
    expect(run.told.map(({ ask, status }) => [ask, status])).toEqual([[1, 'completed']]);
    expect(run.count('s.hung')).toBe(1);
  });
});

describe('health endpoints', () => {
  it('say how it is, with the list of checks', () => {
    const { told } = runPlan(nodes(), [ready(100), live(100)]);
    expect(told).toEqual([
      { ask: 1, atMs: 100, status: 'completed', answer: { code: 200, status: 'healthy', checks: {} } },
      {
        ask: 0,
        atMs: 120,
        status: 'completed',
        answer: {
          code: 200,
          status: 'healthy',
          checks: { db: 'up after 5 ms, critical', recs: 'up after 20 ms' },
        },
      },
    ]);
  });

  it.each([
    ['ready', 'db', {}, 'failed', 503],
    ['ready', 'recs', {}, 'completed', 200],
    ['ready', 'recs', { allCritical: true }, 'failed', 503],
    ['live', 'db', {}, 'completed', 200],
    ['live', 'db', { deepLiveness: true }, 'failed', 503],
    ['live', 'recs', { deepLiveness: true }, 'completed', 200],
  ])('%s without %s, %j: %s', (type, down, params, status, code) => {
    const { told } = runPlan(nodes(params), [{ atMs: 100, type }], { inputs: [at(50, 'crash', down)] });
    expect(told).toMatchObject([{ status, answer: { code } }]);
  });

  it('answer beside the work, or in line with it', () => {
    const busy = [read(100, 1), read(100, 2), read(100, 3), live(100)];
    const slow = { serviceTimeMs: 1000, workers: 1 };
    const endOf = (probesQueue: boolean) =>
      runPlan(nodes({ ...slow, probesQueue }), busy).told.find(({ ask }) => ask === 3)?.atMs;
    expect([endOf(false), endOf(true)]).toEqual([100, 3100]);
  });

  it('answer a balancer that probes by itself', () => {
    const { told } = runPlan(nodes(), [{ atMs: 100, type: 'probe' }]);
    expect(told[0].answer).toMatchObject({ code: 200, load: 0, weight: 1, draining: false });
  });
});

describe('the process', () => {
  it('runs at the beginning, and takes its time after a restart', () => {
    const asks = [ready(100), ready(1900), ready(2900), ready(3100)];
    const run = runPlan(nodes({ startMs: 2000 }), asks, { inputs: [during(500, 1000, 'crash', 's')] });
    expect(run.told.map(({ status }) => status)).toEqual(['completed', 'rejected', 'rejected', 'completed']);
  });

  it('that is stuck answers nothing until it is started anew', () => {
    const asks = [live(900), live(1100), read(1200, 1), live(5000)];
    const inputs = [at(1000, 'do', 's', 'deadlock'), during(2000, 2001, 'crash', 's')];
    expect(runPlan(nodes(), asks, { inputs }).told.map(({ ask }) => ask)).toEqual([0, 3]);
  });
});
