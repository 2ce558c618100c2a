/** Tests a service that must load something before it serves. */
import { describe, expect, it } from 'vitest';
import type { Input } from '../../../kernel/shared/input';
import type { ParamValues } from '../../../kernel/shared/params';
import { at, during } from '../../../kernel/testing/tiny';
import { read, runPlan } from '../../testing/plan';

/** A load takes 400 ms. One request comes in the middle of each of six seconds. */
function run(params: ParamValues, inputs: readonly Input[], untilMs = 6000) {
  const { told, count } = runPlan(
    {
      api: { kind: 'service', params: { loadsFrom: 'store', serviceTimeMs: 0, ...params } },
      store: { kind: 'service', params: { serviceTimeMs: 400, serviceShape: 'constant' } },
    },
    [0, 1, 2, 3, 4, 5].map((sec) => read(1000 * sec + 500, 0)),
    { inputs, untilMs },
  );
  const served = told.filter(({ status }) => status === 'completed').map(({ ask }) => ask);
  return { served, loads: count('store.requests.arrived'), failed: count('api.failedLoads') };
}

describe('a service that loads', () => {
  const restart = during(1000, 1300, 'crash', 'api');
  const cut = during(1900, 3900, 'cut', 'api->store');

  it('refuses requests from a restart until it has its answer', () => {
    expect(run({}, [restart])).toEqual({ served: [0, 2, 3, 4, 5], loads: 1, failed: 0 });
  });

  it('stops serving when a renewal times out, until a try succeeds', () => {
    expect(run({ reloadMs: 2000 }, [cut])).toMatchObject({ served: [0, 1, 2, 4, 5], failed: 2 });
  });

  it('can go on with its last load', () => {
    expect(run({ reloadMs: 2000, keepsLastLoad: true }, [cut]).served).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it('sends nothing while loads are paused', () => {
    expect(run({ reloadMs: 2000, loadsPaused: true }, [])).toMatchObject({ served: [0, 1], loads: 0 });
  });

  it('waits for its turn under a throttle', () => {
    expect(run({ loadsPerSec: 0.25 }, [restart]).served).toEqual([0, 4, 5]);
  });

  it('tries less often with backoff', () => {
    const inputs = [restart, at(0, 'crash', 'store')];
    expect(run({}, inputs, 101_500).failed).toBe(100);
    expect(run({ loadBacksOff: true }, inputs, 101_500).failed).toBeLessThan(50);
  });

  it('crashes again after each restart when the data is bad', () => {
    expect(run({ crashesOnLoad: true, startMs: 1000 }, [restart])).toMatchObject({ served: [0], loads: 4 });
  });
});
