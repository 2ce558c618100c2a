// @quick
import { describe, expect, it } from 'vitest';
import type { Input } from '../shared/input';
import { PROBE } from '../calls/probe';
import { call, runCalls, scriptedPolicy, type Task } from '../testing/calling';
import { conservationProblems } from '../testing/conservation';
import { at, during, mesh, MS, plannedKind, tinyKind, tinyRun, type PlannedAction } from '../testing/tiny';

const callAt = (ms: number, task: Task = { ends: 'completed', tookMs: 50 }): PlannedAction => [
  ms,
  (ctx) => call(ctx, task),
];

/** Each way takes 1 ms. A call without policies and one with them must end alike. */
function outcomesOf(plan: readonly PlannedAction[], ...inputs: Input[]): string[] {
  const bare = runCalls(plan, () => [], { inputs });
  expect(runCalls(plan, (notes) => [scriptedPolicy('timeout', notes)], { inputs }).outcomes).toEqual(
    bare.outcomes,
  );
  expect(conservationProblems(bare.sim)).toEqual([]);
  return bare.outcomes;
}

describe('a killed process', () => {
  it('[K-L12] resets an open call after the delay of the link, where a crash leaves it open', () => {
    expect(outcomesOf([callAt(10)], at(20, 'kill', 'b'))).toEqual(['21 failed by reset after 1 in 11']);
    expect(outcomesOf([callAt(10)], at(20, 'crash', 'b'))).toEqual([]);
  });

  it('[K-L12] resets the calls that wait at a paused process', () => {
    const inputs = [at(5, 'pause', 'b'), at(20, 'kill', 'b')];
    expect(outcomesOf([callAt(10)], ...inputs)).toEqual(['21 failed by reset after 1 in 11']);
  });

  it('[K-L12] does not take back an answer that is in flight', () => {
    const inputs = [during(0, 62, 'latency', 'b->a', 20 * MS), at(65, 'kill', 'b')];
    expect(outcomesOf([callAt(10)], ...inputs)).toEqual(['82 completed after 1 in 72']);
  });

  it('[K-L13] refuses a new call, and resets one that was on its way', () => {
    expect(outcomesOf([callAt(10), callAt(30)], at(10.5, 'kill', 'b'))).toEqual([
      '12 failed by reset after 1 in 2',
      '32 failed by refused after 1 in 2',
    ]);
  });

  it('[K-L14] is not heard across a cut, and is heard later over a slow link', () => {
    const kill = at(20, 'kill', 'b');
    expect(outcomesOf([callAt(10), callAt(30)], at(15, 'cut', 'b->a'), kill)).toEqual([]);
    expect(outcomesOf([callAt(30)], at(15, 'cut', 'a->b'), kill)).toEqual([]);
    expect(outcomesOf([callAt(10)], at(15, 'latency', 'b->a', 7 * MS), kill)).toEqual([
      '28 failed by reset after 1 in 18',
    ]);
  });

  it('[K-L14] is silent while its machine has crashed', () => {
    const inputs = [at(5, 'kill', 'b'), during(8, 20, 'crash', 'b')];
    expect(outcomesOf([callAt(10), callAt(30)], ...inputs)).toEqual(['32 failed by refused after 1 in 2']);
  });

  it.each([during(5, 20, 'kill', 'b'), at(20, 'restart', 'b'), at(20, 'heal')])(
    '[K-F3] serves again after $action, and a later crash is silent',
    (end) => {
      const inputs = [...(end.action === 'kill' ? [] : [at(5, 'kill', 'b')]), end, at(100, 'crash', 'b')];
      expect(outcomesOf([callAt(30), callAt(110)], ...inputs)).toEqual(['82 completed after 1 in 52']);
    },
  );

  it('[K-L12] [K-L13] closes its own connections, fails probes, and answers no note', () => {
    const heard: string[] = [];
    const a = plannedKind(
      [
        [
          10,
          (ctx) => {
            ctx.send('b', 'ping');
            ctx.call('b', PROBE, null, { control: true });
          },
        ],
      ],
      {
        onMessage: (ctx, _state, { type }) => heard.push(`${ctx.nowUs / MS} ${type}`),
        onOutcome: (ctx, _state, { type, by }) => heard.push(`${ctx.nowUs / MS} ${type} ${by}`),
      },
    );
    const b = tinyKind({
      onKill: (ctx) => {
        ctx.send('a', 'closed');
      },
    });
    const { sim } = tinyRun(
      { nodes: { a, b }, links: mesh(['a', 'b'], { latencyMs: 0 }) },
      [at(5, 'kill', 'b')],
      50,
    );
    // Without latency the refusal takes a millisecond, so that time goes on.
    expect(heard).toEqual(['5 closed', '11 probe refused']);
    expect(sim.world.links.map(({ sent }) => sent)).toEqual([2, 2]);
  });
});
