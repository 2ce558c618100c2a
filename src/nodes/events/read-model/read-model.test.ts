import { describe, expect, it } from 'vitest';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at, during } from '../../../kernel/testing/tiny';
import { findNonPlainData } from '../../../kernel/plain';
import type { Append } from '../../../patterns/event-sourcing/index';
import { runPlan, type Ask, type PlannedRun } from '../../testing/plan';

/** As in the tests of the bus: an event that is requested at 0 is saved by the read model at 35. */
function run(
  asks: readonly Ask[],
  params = {},
  inputs: NonNullable<Parameters<typeof runPlan>[2]>['inputs'] = [],
): PlannedRun {
  const store = { serviceTimeMs: 0, appendTimeMs: 10, serviceShape: 'constant', pastStreams: 0 };
  const nodes = {
    store: { kind: 'event-store', params: store },
    bus: { kind: 'event-bus', params: { store: 'store', ackTimeoutMs: 100 } },
    model: {
      kind: 'read-model',
      params: { bus: 'bus', saveTimeMs: 10, saveShape: 'constant', applyTimeMs: 0, ...params },
    },
  };
  const ran = runPlan(nodes, asks, { latencyMs: 5, untilMs: 3000, inputs });
  expect(conservationProblems(ran.sim)).toEqual([]);
  expect(findNonPlainData(ran.sim.world)).toEqual([]);
  return ran;
}

function append(atMs: number, expected: number): Ask {
  const event = { type: 'Deposited', schema: 3, data: { cents: 100, channel: 'app' } };
  const body: Append = { stream: 'a', expected, events: [event], command: atMs + 1, basedOn: expected };
  return { atMs, type: 'append', body };
}

const query = (atMs: number, atLeast = 0): Ask => ({
  atMs,
  type: 'query',
  to: 'model',
  body: { stream: 'a', atLeast },
});

/** Answers to questions: time, version, value. */
function answers({ told }: PlannedRun): unknown[] {
  return told.flatMap(({ atMs, answer }) =>
    answer?.value === undefined ? [] : [[atMs, answer.version, answer.value]],
  );
}

describe('read model', () => {
  it('answers with what it has, however late that is', () => {
    expect(answers(run([append(0, 0), query(20), query(40)]))).toEqual([
      [30, 0, 0],
      [50, 1, 100],
    ]);
  });

  it('[CQ6] lets a question wait for its version, and no other', () => {
    const asks = [append(0, 0), query(1, 1), query(2), append(100, 1), query(101, 2)];
    expect(answers(run(asks))).toEqual([
      [12, 0, 0],
      [40, 1, 100],
      [140, 2, 200],
    ]);
    expect(answers(run(asks, { ignoresVersion: true }))[0]).toEqual([11, 0, 0]);
  });

  it('forgets nothing that it has acknowledged, whenever it crashes; one that acknowledges first does', () => {
    const asks = [append(0, 0), append(100, 1), query(2000)];
    const end = (crashMs: number, params = {}): unknown =>
      answers(run(asks, params, [during(crashMs, crashMs + 50, 'crash', 'model')]))[0];
    for (let crashMs = 5; crashMs < 160; crashMs += 5) expect(end(crashMs)).toEqual([2010, 2, 200]);
    expect(end(30, { acknowledgesFirst: true })).toEqual([2010, 0, 0]);
  });

  it('is the same when it is built again, and answers with what it had before in the meantime', () => {
    const asks = [append(0, 0), append(100, 1), query(1005), query(2000)];
    const rebuild = [at(1000, 'do', 'model', 'rebuild')];
    expect(answers(run(asks, { saveTimeMs: 50 }, rebuild))).toEqual([
      [1015, 2, 200],
      [2010, 2, 200],
    ]);
    expect(answers(run(asks, { saveTimeMs: 50, keepsOld: false }, rebuild))).toEqual([
      [1015, 0, 0],
      [2010, 2, 200],
    ]);
  });

  it('begins anew even when the bus is away, and refuses to do it twice at once', () => {
    const asks = [append(0, 0), query(2500)];
    const away = [during(900, 1500, 'crash', 'bus'), at(1000, 'do', 'model', 'rebuild')];
    expect(answers(run(asks, {}, away))).toEqual([[2510, 1, 100]]);
    expect(() => run(asks, {}, [...away, at(1100, 'do', 'model', 'rebuild')])).toThrow(/already/);
    expect(() => run([], {}, [at(100, 'do', 'model', 'rebuild')])).toThrow(/no events/);
  });
});
