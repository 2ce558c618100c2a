// @quick
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addSparse, sparse, valueAt } from './sparse';

const PLACES = 12;
const numbers = fc
  .array(fc.oneof(fc.constant(0), fc.integer({ min: -9, max: 9 })), { minLength: PLACES, maxLength: PLACES })
  .map((list) => Float64Array.from(list, (value) => value + 0));
const places = [...Array(PLACES).keys()];

it('sparse numbers are the same at every place, and take room for what is not 0 alone', async () => {
  await fc.assert(
    fc.property(numbers, (all) => {
      const kept = sparse(all);
      expect(places.map((place) => valueAt(kept, place))).toEqual([...all]);
      expect(kept).toHaveLength(2 * all.filter((value) => value !== 0).length);
      expect([valueAt(kept, PLACES), valueAt([], 0)]).toEqual([0, 0]);
    }),
  );
});

it('sparse numbers add up place by place, with their weights', async () => {
  await fc.assert(
    fc.property(numbers, numbers, (a, b) => {
      const sum = addSparse(sparse(a), 2, sparse(b), 0.5);
      expect(places.map((place) => valueAt(sum, place))).toEqual(places.map((i) => 2 * a[i] + b[i] / 2));
    }),
  );
});
