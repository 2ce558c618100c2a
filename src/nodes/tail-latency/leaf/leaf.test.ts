import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { entriesOf } from '../../../kernel/testing/tiny';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { runPlan, type Ask } from '../../testing/plan';

const params = (more: Readonly<Record<string, ParamValue>> = {}) => ({
  serviceTimeMs: 10,
  serviceShape: 'constant',
  ...more,
});
const ask = (atMs: number, body: Ask['body'] = {}, to?: string): Ask => ({ atMs, type: 'read', body, to });

describe('a leaf', () => {
  it('serves in order, so long as the work is, and hiccups', () => {
    const steady = runPlan({ l: { kind: 'leaf', params: params() } }, [ask(0), ask(1), ask(50, { work: 3 })]);
    expect(steady.told.map(({ atMs, status }) => `${atMs} ${status}`)).toEqual([
      '10 completed',
      '20 completed',
      '80 completed',
    ]);
    const slow = { slowRatio: 1, slowMs: 700 };
    const hiccups = runPlan({ l: { kind: 'leaf', params: params(slow) } }, [ask(0)]);
    expect(hiccups.told).toMatchObject([{ atMs: 700, status: 'completed' }]);
  });

  it('refuses what finds no place', () => {
    const { told } = runPlan({ l: { kind: 'leaf', params: params({ queueCapacity: 1 }) } }, [
      ask(0),
      ask(1),
      ask(2),
    ]);
    expect(told.map(({ status }) => status)).toEqual(['rejected', 'completed', 'completed']);
  });
});

describe('[TT8] tied leaves', () => {
  const leaves = { l: { kind: 'leaf', params: params() }, m: { kind: 'leaf', params: params() } };
  /** The caller numbers its calls from 1: this one is told to be the first copy of its own number. */
  const served = (run: ReturnType<typeof runPlan>, id: string): number =>
    run.count(`${id}.requests.completed`);

  it('the one that begins tells the other, whether the copy waits there or is still to come', () => {
    // Two calls of a caller are two copies here: the note names the call, so the second must have the same number.
    const run = runPlan(leaves, [ask(0, {}, 'm'), ask(1, { tied: ['l', 'm'] })], { latencyMs: 1 });
    expect([served(run, 'l'), served(run, 'm')]).toEqual([1, 1]);
    const notes = entriesOf(run.sim, 'send').filter(
      ({ subject }) => (subject as { type: string }).type === 'begun',
    );
    expect(notes.map(({ subject }) => (subject as { body: unknown }).body)).toEqual([
      { from: 'caller', call: 2, attempt: 2 },
    ]);
    expect(conservationProblems(run.sim)).toEqual([]);
  });

  it('a fan-out beside a leaf requests nothing when the leaf tells that it has started', () => {
    const fanOut = { kind: 'fan-out', params: { leaves: 'm', replicas: 1, parts: 1 } };
    const run = runPlan({ ...leaves, f: fanOut }, [ask(0, { tied: ['l', 'f'] })], { latencyMs: 1 });
    expect([served(run, 'l'), run.count('f.asked')]).toEqual([1, 0]);
  });
});
