import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { at, entriesOf } from '../../../kernel/testing/tiny';
import type { Message } from '../../../kernel/network/message';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { runPlan, type Ask, type Nodes } from '../../testing/plan';

type Params = Readonly<Record<string, ParamValue>>;

/** A root before leaves that take so many milliseconds each. Every link takes one. */
function run(root: Params, tookMs: readonly number[], inputs: Parameters<typeof runPlan>[2] = {}, asks = 1) {
  const leaves = tookMs.map((serviceTimeMs, i) => [
    `l${i + 1}`,
    { kind: 'leaf', params: { serviceTimeMs, serviceShape: 'constant' }, group: 'leaves' },
  ]);
  const nodes: Nodes = {
    root: { kind: 'fan-out', params: { leaves: 'leaves', replicas: 1, parts: tookMs.length, ...root } },
    ...(Object.fromEntries(leaves) as Nodes),
  };
  const plan = Array.from({ length: asks }, (_, i): Ask => ({ atMs: 1000 * i, type: 'read' }));
  const ran = runPlan(nodes, plan, { latencyMs: 1, ...inputs });
  expect(conservationProblems(ran.sim)).toEqual([]);
  return ran;
}

const cancelled = ({ sim }: ReturnType<typeof run>): string[] =>
  entriesOf(sim, 'send').flatMap(({ atUs, subject }) => {
    const { type, to } = subject as Message;
    return type === 'cancel' ? [`${atUs / 1000} ${to}`] : [];
  });

describe('a fan-out', () => {
  it('[TT6] answers with the slowest part', () => {
    const { told } = run({}, [10, 40, 20]);
    expect(told).toMatchObject([{ atMs: 44, status: 'completed', answer: { parts: 3, of: 3 } }]);
  });

  it('[TT6] or with so many as are good enough, and takes the rest back', () => {
    const ran = run({ goodEnough: true, enough: 2 }, [10, 40, 20]);
    expect(ran.told).toMatchObject([{ atMs: 24, status: 'degraded', answer: { parts: 2, of: 3 } }]);
    expect(cancelled(ran)).toEqual(['23 l2']);
    expect(ran.count('l2.requests.cancelled')).toBe(1);
    const kept = run({ goodEnough: true, enough: 2, cancels: false }, [10, 40, 20]);
    expect(cancelled(kept)).toEqual([]);
    expect(kept.count('l2.requests.completed')).toBe(1);
  });

  it.each([
    [[10, 20, 25], 29, 'completed'],
    [[10, 20, 90], 32, 'degraded'],
    [[10, 50, 90], 54, 'degraded'],
  ])('[TT9] with a deadline of 30 ms, answers parts of %j ms after %i ms', (tookMs, atMs, status) => {
    const { told } = run({ goodEnough: true, enough: 2, deadlineMs: 30 }, tookMs);
    expect(told).toMatchObject([{ atMs, status }]);
  });

  it('[TT7] knows at once when too few can come', () => {
    const dead = { inputs: [at(0, 'crash', 'l1')] };
    const all = run({ partTimeoutMs: 100 }, [10, 400], dead);
    expect(all.told).toMatchObject([{ atMs: 102, status: 'timedOut' }]);
    const enough = run({ partTimeoutMs: 100, goodEnough: true, enough: 1 }, [10, 50], dead);
    expect(enough.told).toMatchObject([{ atMs: 54, status: 'degraded' }]);
  });

  it('goes round when there are more parts than leaves', () => {
    const ran = run({ parts: 7 }, [1, 1, 1]);
    expect(['l1', 'l2', 'l3'].map((id) => ran.count(`${id}.requests.completed`))).toEqual([3, 2, 2]);
  });
});

describe('[TT1] hedged', () => {
  const pair = { parts: 1, replicas: 2, hedge: true, hedgeDelayMs: 30 };

  it('a part that is late is asked of the other leaf, and the first answer counts, once', () => {
    const ran = run(pair, [100, 10], {}, 12);
    const [slow, quick] = ['l1', 'l2'].map((id) => ran.count(`${id}.requests.arrived`));
    expect(quick).toBe(12);
    expect(slow).toBe(ran.count('root.copies'));
    expect(ran.count('l2.duplicates')).toBe(slow);
    expect(slow).toBeGreaterThan(2);
    expect(slow).toBeLessThan(10);
    expect(new Set(ran.told.map(({ atMs }) => atMs % 1000))).toEqual(new Set([14, 44]));
    expect(ran.count('l1.requests.cancelled')).toBe(slow);
    expect(ran.count('root.requests.completed')).toBe(12);
  });

  it('without cancelling both do all of it, and there is still one answer', () => {
    const ran = run({ ...pair, cancels: false }, [100, 10], {}, 12);
    expect(ran.count('l1.requests.completed')).toBe(ran.count('root.copies'));
    expect(ran.told).toHaveLength(12);
  });

  it('[TT8] tied leaves share the work and do nothing twice', () => {
    const tied = { ...pair, parts: 4, tied: true, hedgeDelayMs: 2 };
    const ran = run(tied, [20, 27], {}, 6);
    expect(ran.count('root.copies')).toBe(24);
    const done = ['l1', 'l2'].map((id) => ran.count(`${id}.requests.completed`));
    expect(done[0] + done[1]).toBe(24);
    expect(ran.count('l1.spared') + ran.count('l2.spared')).toBe(24);
    expect(ran.count('l1.duplicates') + ran.count('l2.duplicates')).toBe(0);
    // The quicker leaf does two or three of the four parts, wherever they were asked first.
    for (const { atMs } of ran.told) expect(atMs % 1000).toBeLessThan(66);
  });

  it('[TT8] tied leaves that start at the same time count one duplicate', () => {
    const ran = run({ ...pair, tied: true, hedgeDelayMs: 0.5 }, [20, 27], {}, 6);
    expect(ran.count('l1.duplicates') + ran.count('l2.duplicates')).toBe(6);
  });

  it('through a balancer the copy goes to another server', () => {
    const server = (serviceTimeMs: number) => ({
      kind: 'service',
      params: { serviceTimeMs, serviceShape: 'constant' },
      group: 'servers',
    });
    const nodes: Nodes = {
      root: { kind: 'fan-out', params: { leaves: 'lb', parts: 1, hedge: true, hedgeDelayMs: 30 } },
      lb: { kind: 'balancer', params: { servers: 'servers' } },
      s1: server(200),
      s2: server(10),
    };
    const { told, count } = runPlan(nodes, [{ atMs: 0, type: 'read' }], { latencyMs: 1, untilMs: 900 });
    expect([count('s1.requests.cancelled'), count('s2.requests.completed')]).toEqual([1, 1]);
    expect(told).toMatchObject([{ atMs: 46, status: 'completed' }]);
  });
});
