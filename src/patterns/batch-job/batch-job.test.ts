// @quick
import { describe, expect, it } from 'vitest';
import { bestServers, phasesOf, speedUp } from './index';

const job = { workMs: 1000, serialRatio: 0.1, exchangeRatio: 0.05 };

describe('phases of a job', () => {
  it('[BJ1] [BJ2] [BJ3] one part alone, equal parts for all, and rounds of exchange', () => {
    expect(phasesOf(job, 3)).toEqual([
      { name: 'alone', parts: 1, workMs: 100 },
      { name: 'in parallel', parts: 3, workMs: 300 },
      { name: 'exchange', parts: 3, workMs: 50 },
      { name: 'exchange', parts: 3, workMs: 50 },
    ]);
    expect(phasesOf(job, 1).map(({ workMs }) => workMs)).toEqual([100, 900]);
    expect(phasesOf({ ...job, serialRatio: 0, exchangeRatio: 0 }, 4)).toEqual([
      { name: 'in parallel', parts: 4, workMs: 250 },
    ]);
  });

  it('[BJ4] one after the other they take what the law says', () => {
    for (const servers of [1, 2, 5, 8, 40]) {
      const tookMs = phasesOf(job, servers).reduce((sum, { workMs }) => sum + workMs, 0);
      expect(job.workMs / tookMs).toBeCloseTo(speedUp(servers, job), 9);
    }
  });
});

describe('GT 2.7: the universal scalability law', () => {
  const shares = (serialRatio: number, exchangeRatio: number) => ({ serialRatio, exchangeRatio });

  it.each([
    [0.05, 1e-4, 97.47, 14.4106],
    [0.02, 5e-4, 44.27, 15.6809],
    [0.1, 1e-3, 30, 6.2893],
  ])('[BJ5] a = %f, b = %f: fastest with %f servers', (a, b, servers, most) => {
    expect(bestServers(shares(a, b))).toBeCloseTo(servers, 2);
    expect(speedUp(bestServers(shares(a, b)), shares(a, b))).toBeCloseTo(most, 4);
  });
});
