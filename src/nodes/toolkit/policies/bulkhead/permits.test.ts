import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { AttemptView } from '../../../../kernel/index';
import { createPool, take } from '../../../../patterns/bulkhead/index';
import { acquirePermit } from './index';

it('[BH1] the policy gives a permit exactly when the pool does', async () => {
  const params = { permits: 1, waitMs: 0, goesInAnyway: false };
  const ctx = { nowUs: 0, params } as Parameters<typeof acquirePermit>[0];
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 5 }), fc.nat(7), (size, taken) => {
      const [pool, twin] = [0, 1].map(() => ({ ...createPool(size), taken }));
      const state = { pool, memo: 1, deadlines: new Map<number, number>() };
      const decision = acquirePermit(ctx, state, { call: 1 } as AttemptView, params);
      expect(decision.do === 'pass').toBe(take(twin, 1));
      expect(pool).toEqual(twin);
    }),
  );
});
