/** Tells the page which keys a cache holds, so that the user can choose between a hit and a miss. */
import type { Picture } from '../../kernel/index';
import { entriesOf, type CacheState } from '../../patterns/cache/index';
import type { CachedKeys } from './view';

export function cachedKeys<S>(cacheOf: (state: S) => CacheState | undefined): Picture<CachedKeys, S> {
  return {
    name: 'cached-keys',
    draw: (state, _params, { below }, world) => {
      const cache = cacheOf(state);
      return (
        (cache ? entriesOf(cache) : [])
          .filter(({ expiresAtUs }) => expiresAtUs > (world?.nowUs ?? 0))
          // A private cache stores `client/key`.
          .map(({ key }) => Number(String(key).split('/').at(-1)))
          .filter((key) => key < below)
      );
    },
  };
}
