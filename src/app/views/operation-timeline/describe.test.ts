import { describe, expect, it } from 'vitest';
import type { OperationView } from '../../../protocol/messages';
import { adjacentOperation, describeOperation, shortLabel } from './describe';

const read: OperationView = {
  client: 'c1/2',
  node: 'c1',
  kind: 'read',
  key: 3,
  values: [7],
  outcome: 'ok',
  invokedUs: 1_000_000,
  endedUs: 1_200_000,
  request: 9,
  effectUs: 1_100_000,
  place: 4,
  failing: false,
  misfit: false,
};

describe('an operation in words', () => {
  it('says what fits into its bar', () => {
    expect(shortLabel(read)).toBe('r 7');
    expect(shortLabel({ ...read, values: [7, 8] })).toBe('r 7|8');
    expect(shortLabel({ ...read, values: [] })).toBe('r –');
    expect(shortLabel({ ...read, outcome: 'open', values: null })).toBe('r');
    expect(shortLabel({ ...read, kind: 'write', outcome: 'unknown' })).toBe('w 7');
    expect(shortLabel({ ...read, kind: 'delete', values: null })).toBe('del');
  });

  it('says all of it for those who do not see it', () => {
    expect(describeOperation(read)).toBe(
      'c1/2 read 7 under key 3, 1.000 s to 1.200 s, succeeded, position 4 in the order of its key',
    );
    expect(describeOperation({ ...read, kind: 'delete', values: null })).toMatch(
      /^c1\/2 deleted key 3, 1\.000 s/,
    );
    const unknown: OperationView = {
      ...read,
      kind: 'write',
      outcome: 'unknown',
      place: null,
      failing: true,
    };
    expect(describeOperation(unknown)).toBe(
      'c1/2 tried to write 7 under key 3, 1.000 s to 1.200 s, no response: it may take effect now, later or never, belongs to the non-linearizable part',
    );
  });
});

describe('the operation beside one', () => {
  const at = (client: string, request: number, invokedUs: number): OperationView => ({
    ...read,
    client,
    request,
    invokedUs,
  });
  const all = [at('a', 1, 10), at('c', 2, 15), at('a', 3, 20), at('c', 4, 40), at('a', 5, 30)].sort(
    (x, y) => x.invokedUs - y.invokedUs,
  );
  const lanes = ['a', 'b', 'c'];
  const from = (request: number): OperationView => all.find((one) => one.request === request) ?? read;

  it('is before or after it in its lane', () => {
    expect(adjacentOperation(all, lanes, from(3), 'ArrowLeft')?.request).toBe(1);
    expect(adjacentOperation(all, lanes, from(3), 'ArrowRight')?.request).toBe(5);
    expect(adjacentOperation(all, lanes, from(1), 'ArrowLeft')).toBeNull();
  });

  it('is the nearest in time in the next lane that has any', () => {
    expect(adjacentOperation(all, lanes, from(3), 'ArrowDown')?.request).toBe(2);
    expect(adjacentOperation(all, lanes, from(4), 'ArrowUp')?.request).toBe(5);
    expect(adjacentOperation(all, lanes, from(1), 'ArrowUp')).toBeNull();
  });
});
