import { describe, expect, it } from 'vitest';
import { criticalPath } from './critical-path';
import type { Hop } from './hop';

function hop(from: string, to: string, times: (number | null)[], more: Partial<Hop> = {}): Hop {
  const [sentUs, arrivedUs, answeredUs, endedUs] = times;
  const fixed = { depth: 0, type: 'read', critical: [], message: { link: 0, number: 0 } };
  const usual = { parent: -1, call: 1, attempt: 1, deadlineUs: 0, end: 'completed' as const, spans: [] };
  return { ...fixed, ...usual, from, to, sentUs: sentUs ?? 0, arrivedUs, answeredUs, endedUs, ...more };
}

const span = (name: string, fromUs: number, toUs: number) => ({ name, fromUs, toUs });

function pathOf(hops: Hop[], toUs: number, hasSucceeded = true): string {
  return criticalPath(hops, { node: 'c', hop: null, fromUs: 0, toUs, hasSucceeded })
    .map((part) => `${part.kind} ${part.node} ${part.toUs - part.fromUs}`)
    .join(', ');
}

describe('the critical path', () => {
  it('splits the time at a node by its spans, and calls the rest waiting', () => {
    const spans = [span('waiting', 10, 40), span('serving', 40, 60)];
    expect(pathOf([hop('c', 's', [0, 10, 65, 75], { spans })], 75)).toBe(
      'network s 10, queueing s 30, work s 20, waiting s 5, network c 10',
    );
  });

  it('follows the last of parallel calls that the response waited for', () => {
    const hops = [
      hop('c', 'q', [0, 10, 50, 60]),
      hop('q', 'a', [10, 15, 15, 20], { parent: 0 }),
      hop('q', 'b', [10, 30, 30, 50], { parent: 0, call: 2 }),
      hop('q', 'd', [10, 50, 50, 90], { parent: 0, call: 3 }),
    ];
    expect(pathOf(hops, 60)).toBe('network q 10, network b 20, network q 20, network c 10');
  });

  it('counts the wait for a lost attempt and the backoff as retrying', () => {
    const hops = [
      hop('c', 's', [0, null, null, 100], { deadlineUs: 100, end: 'timedOut', lostUs: 10 }),
      hop('c', 's', [130, 140, 140, 150], { attempt: 2 }),
    ];
    expect(pathOf(hops, 150)).toBe('network s 10, retrying c 90, retrying c 30, network s 10, network c 10');
  });

  it('shows where a request was when it timed out', () => {
    const hops = [
      hop('c', 'lb', [0, 10, 310, 320], { deadlineUs: 100 }),
      hop('lb', 's', [10, 20, 300, 310], { parent: 0, spans: [span('waiting', 20, 300)] }),
    ];
    expect(pathOf(hops, 100, false)).toBe('network lb 10, network s 10, queueing s 80');
  });
});
