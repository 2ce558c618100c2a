import { describe, expect, it } from 'vitest';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at, during } from '../../../kernel/testing/tiny';
import { runPlan, type Ask } from '../../testing/plan';
import type { LockServiceState } from './state';

const service = (params = {}) => ({
  locks: { kind: 'lock-service', params: { serviceTimeMs: 0, serviceShape: 'constant', ...params } },
});

function ask(atMs: number, type: string, owner: string, ttlMs = 1000): Ask {
  return { atMs, type, body: { lock: 'a', owner, ttlMs } };
}

/** The answer to each owner: its token, 0 for a refusal. */
function tokens({ told }: ReturnType<typeof runPlan>): unknown[] {
  return told.map(({ answer }) => answer?.token);
}

describe('a lock service', () => {
  it('grants, refuses, renews and frees, each answer with who has the lock', () => {
    const run = runPlan(service(), [
      ask(0, 'acquire', 'c1#1'),
      ask(500, 'acquire', 'c2#1'),
      ask(900, 'renew', 'c1#1'),
      ask(1800, 'acquire', 'c2#1'),
      ask(1850, 'unlock', 'c1#1'),
      ask(1860, 'acquire', 'c2#1'),
    ]);
    expect(tokens(run)).toEqual([1, 0, 1, 0, undefined, 2]);
    expect(run.told[1].answer).toMatchObject({ granted: false, owner: 'c1#1' });
    expect([run.count('locks.granted'), run.count('locks.denied')]).toEqual([2, 2]);
    expect(conservationProblems(run.sim)).toEqual([]);
  });

  it('lets a lock run out by itself, by its own clock', () => {
    const asks = [ask(0, 'acquire', 'c1#1'), ask(700, 'acquire', 'c2#1')];
    const usual = runPlan(service(), asks);
    expect([tokens(usual), usual.count('locks.ranOut')]).toEqual([[1, 0], 1]);
    expect(tokens(runPlan(service(), asks, { inputs: [at(500, 'skew', 'locks', 400_000)] }))).toEqual([1, 2]);
    expect(tokens(runPlan(service(), asks, { inputs: [at(0, 'drift', 'locks', 1.5)] }))).toEqual([1, 2]);
  });

  it('knows its locks and its last token after a crash, unless it keeps them in memory only', () => {
    const asks = [ask(0, 'acquire', 'c1#1'), ask(500, 'acquire', 'c2#1'), ask(1500, 'acquire', 'c2#2')];
    const inputs = [during(100, 200, 'crash', 'locks')];
    expect(tokens(runPlan(service(), asks, { inputs }))).toEqual([1, 0, 2]);
    expect(tokens(runPlan(service({ forgets: true }), asks, { inputs }))).toEqual([1, 1, 2]);
  });

  it('frees everything when an operator says so', () => {
    const run = runPlan(service(), [ask(0, 'acquire', 'c1#1'), ask(500, 'acquire', 'c2#1')], {
      inputs: [at(100, 'do', 'locks', 'expire')],
      untilMs: 600,
    });
    expect(tokens(run)).toEqual([1, 2]);
    expect((run.state('locks') as LockServiceState).durable.locks.get('a')?.owner).toBe('c2#1');
  });
});
