/**
 * The batch job on real servers behind a real balancer, against the law of its speed-up.
 * Source of 2.7: computed; formula published in N. Gunther, *Guerrilla Capacity Planning*, 2007.
 */
import { describe, expect, it } from 'vitest';
import { Simulation } from '../../../kernel/simulation';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import { parseInput } from '../../../scenario/text/read-input';
import type { Scenario } from '../../../scenario/system/types';
import type { BatchJobState } from './state';

const BUSY = { timeout: 60_000 };

/** An hour of work, so that rounding to microseconds is lost in the digits. */
const WORK_SEC = 3_600;

/** The speedup of a job on this many servers. */
function speedUpOf(count: number, serialRatio: number, exchangeRatio: number, inputs: string[] = []): number {
  const servers = Array.from({ length: count }, (_, i) => `s${i + 1}`);
  const scenario: Scenario = {
    version: 2,
    title: 'A job',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'job',
        kind: 'batch-job',
        at: [0, 0],
        params: { to: 'lb', workSec: WORK_SEC, serialRatio, exchangeRatio, partTimeoutSec: 36_000 },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [0, 0],
        params: { servers: 'servers', probes: false, probeIntervalMs: 600_000 },
      },
      ...servers.map((id) => ({ id, kind: 'session-server', group: 'servers', at: [0, 0] as const })),
    ],
    links: [{ between: ['job', 'lb'] }, ...servers.map((id) => ({ between: ['lb', id] as const }))],
  };
  const sim = new Simulation(buildModel(builtIn, scenario), { without: ['windows', 'hash', 'invariants'] });
  sim.setInputs(
    ['1s do job run', ...inputs].map((words, i) => {
      const parsed = parseInput(words, String(i));
      if (!parsed.ok) throw new Error(parsed.problem);
      return parsed.value;
    }),
  );
  const { systems } = nodeOf(sim.world, 'job')?.state as BatchJobState;
  for (let sec = 60; sec < 2 * WORK_SEC && systems[0].done === null; sec += 60) sim.advance(sec * US_PER_S);
  return systems[0].done?.speedUp ?? 0;
}

describe('GT 2.7: the universal scalability law, exactly', BUSY, () => {
  it.each([
    [0.05, 1e-4, 8, 5.9014],
    [0.05, 1e-4, 32, 12.0791],
    [0.05, 1e-4, 64, 14.056],
    [0.02, 5e-4, 16, 11.2676],
    [0.02, 5e-4, 32, 15.1229],
    [0.02, 5e-4, 64, 14.9673],
  ])('serial %f, exchange %f: %i servers are %f times as fast', (serial, exchange, count, truth) => {
    expect(speedUpOf(count, serial, exchange)).toBeCloseTo(truth, 4);
  });

  it.each([
    [2, 1.9048],
    [8, 5.9259],
    [64, 15.4217],
  ])('without exchange it is Amdahl’s: %i servers are %f times as fast', (count, truth) => {
    expect(speedUpOf(count, 0.05, 0)).toBeCloseTo(truth, 4);
  });

  it('every digit, for every number of servers up to eight', () => {
    for (let n = 1; n <= 8; n++) {
      const law = n / (1 + 0.1 * (n - 1) + 0.05 * n * (n - 1));
      expect(Math.abs(speedUpOf(n, 0.1, 0.05) / law - 1)).toBeLessThan(1e-9);
    }
  });

  it('holds only where nothing else gets in the way', () => {
    expect(speedUpOf(4, 0.1, 0.05, ['2s slow s3 2'])).toBeLessThan(2);
  });
});
