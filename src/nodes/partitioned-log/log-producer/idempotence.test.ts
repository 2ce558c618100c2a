/** Tests when a producer is idempotent, and the advice at its parameters when it is not. */
import { describe, expect, it } from 'vitest';
import { adviceOn, defaultParams, type ParamValues } from '../../../kernel/shared/params';
import { at, during } from '../../../kernel/testing/tiny';
import { readLog } from '../../../patterns/partitioned-log/index';
import { brokerIn, runCluster } from '../testing/log-cluster';
import { producerParams } from './params';

/** The number of written records while half of all answers are lost, and the number of different ones. */
function written(own: ParamValues): { records: number; different: number; inOrder: boolean } {
  const params = {
    'log-producer': { ratePerSec: 200, keys: 1, requestTimeoutMs: 100, retryMs: 10, ...own },
  };
  const inputs = [
    during(1000, 4000, 'loss', 'b1->producers', 0.5),
    during(1000, 4000, 'loss', 'producers->b1', 0.3),
    at(5000, 'spike', 'producers', 0),
  ];
  const sim = runCluster({ consumers: 1, partitions: 1, params, inputs }, 8);
  const numbers = readLog(brokerIn(sim, 'b1').durable.logs[0], 0, Infinity, Infinity).flatMap(
    ({ records }) => records.numbers,
  );
  return {
    records: numbers.length,
    different: new Set(numbers).size,
    inOrder: numbers.every((number, i) => i === 0 || number > numbers[i - 1]),
  };
}

describe('a producer', () => {
  it('[PL2] writes each record once and in its place, whatever gets lost', () => {
    const { records, different, inOrder } = written({});
    expect(records).toBeGreaterThan(900);
    expect([different, inOrder]).toEqual([records, true]);
  });

  it.each<ParamValues>([{ acks: 'leader' }, { inFlight: 6 }, { idempotent: false }])(
    '[PL19] is not idempotent with %j',
    (own) => {
      const { records, different, inOrder } = written(own);
      expect(different).toBeGreaterThan(900);
      expect(records).toBeGreaterThan(different);
      expect(inOrder).toBe(false);
    },
  );
});

describe('the knobs of a producer', () => {
  /** The advice at all changed parameters, as one text. */
  const labelledValueOf = (own: ParamValues): string => {
    const values = { ...defaultParams(producerParams), ...own };
    const { acks, inFlight, idempotent } = producerParams;
    return Object.entries({ acks, inFlight, idempotent })
      .flatMap(([name, spec]) => adviceOn(spec, values[name], values))
      .join(' ');
  };

  it('[PL19] say that it is not idempotent, and why', () => {
    expect(labelledValueOf({})).toBe('');
    expect(labelledValueOf({ inFlight: 5 })).toBe('');
    for (const acks of ['leader', 'none'])
      expect(labelledValueOf({ acks })).toBe('Idempotence is off because it needs acks=all.');
    expect(labelledValueOf({ inFlight: 6 })).toMatch(/^Idempotence is off because .* last 5 batches/);
  });

  it('say nothing when nobody means it to be', () => {
    expect(labelledValueOf({ idempotent: false, acks: 'leader' })).toBe('');
    expect(labelledValueOf({ idempotent: false, inFlight: 6 })).toBe('');
  });
});
