// @quick
import { describe, expect, it } from 'vitest';
import { createLoaders, dispatch, fill, load, type Load, type LoaderSettings } from './index';

const BOTH: LoaderSettings = { batches: true, caches: true, trustsOrder: false };

function request(loader: string, key: number, path: string, bypassesLoader = false): Load<string> {
  return { loader, key, path, bypassesLoader };
}

const REQUESTS = [request('a', 9, 'w'), request('b', 9, 'x'), request('a', 2, 'y'), request('a', 9, 'z')];

function batchesOf(settings: Partial<LoaderSettings>, requests = REQUESTS): string[] {
  const loaders = createLoaders({ ...BOTH, ...settings });
  for (const one of requests) expect(load(loaders, one)).toBeNull();
  return dispatch(loaders).map(({ loader, keys }) => `${loader} ${keys.join()}`);
}

describe('a round', () => {
  it.each([
    [true, true, ['a 9,2', 'b 9']],
    [true, false, ['a 9,2,9', 'b 9']],
    [false, true, ['a 9', 'b 9', 'a 2']],
    [false, false, ['a 9', 'b 9', 'a 2', 'a 9']],
  ])('[BA2] [BA3] with batching %s and caching %s', (batches, caches, wanted) => {
    expect(batchesOf({ batches, caches })).toEqual(wanted);
  });

  it('[BA4] sends each load alone that passes by the loaders', () => {
    expect(batchesOf({}, [request('a', 1, 'x', true), request('a', 1, 'y', true)])).toEqual(['a 1', 'a 1']);
  });
});

describe('the rows of a batch', () => {
  /** Rows are numbers whose tens are their key. They come sorted, and key 5 has none. */
  function filled(trustsOrder: boolean): unknown[] {
    const loaders = createLoaders<string, number>({ ...BOTH, trustsOrder });
    const requests = [9, 5, 2].map((key) => request('a', key, String(key)));
    for (const one of requests) load(loaders, one);
    fill(loaders, dispatch(loaders)[0], [21, 22, 91], (row) => Math.floor(row / 10));
    const rows = requests.map((one) => load(loaders, one));
    expect(dispatch(loaders)).toEqual([]);
    return rows;
  }

  it('[BA1] [BA5] go to the keys that they name', () => {
    expect(filled(false)).toEqual([[91], [], [21, 22]]);
  });

  it('[BA7] go to other keys when the loader trusts their order', () => {
    expect(filled(true)).toEqual([[21, 22], [91], []]);
  });

  it('[BA6] [BA8] are known to the next request only when the cache is kept', () => {
    const first = createLoaders<string, number>(BOTH);
    load(first, request('a', 2, 'x'));
    fill(first, dispatch(first)[0], [21], () => 2);
    expect(load(createLoaders(BOTH), request('a', 2, 'y'))).toBeNull();
    expect(load(createLoaders(BOTH, first.known), request('a', 2, 'y'))).toEqual([21]);
  });
});
