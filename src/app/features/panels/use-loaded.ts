/** A hook that loads data asynchronously for a key, with a loading state and a retry. */
import { useEffect, useState } from 'react';
import { loadAgain } from '../../state/loading/reload';

/** Data for a key: loading, loaded or failed. `again` tries to load them once more. */
export type Loaded<T> =
  | { state: 'loading' }
  | { state: 'there'; value: T }
  | { state: 'failed'; error: unknown; again: () => void };

const LOADING = { state: 'loading' } as const;

/**
 * Loads the data for a key, and loads again when the key changes. `load` must be the same function in every render.
 */
export function useLoaded<T>(key: string, load: (key: string) => Promise<T>): Loaded<T> {
  const [loaded, setLoaded] = useState<{ key: string; result: Loaded<T> }>({ key, result: LOADING });
  const [retry, setRetry] = useState<{ key: string } | null>(null);
  useEffect(() => {
    let isCancelled = false;
    const setResult = (result: Loaded<T>): void => {
      if (!isCancelled) setLoaded({ key, result });
    };
    (retry?.key === key ? loadAgain(() => load(key)) : load(key)).then(
      (value) => {
        setResult({ state: 'there', value });
      },
      (error: unknown) => {
        const again = (): void => {
          setResult(LOADING);
          setRetry({ key });
        };
        setResult({ state: 'failed', error, again });
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [key, load, retry]);
  return loaded.key === key ? loaded.result : LOADING;
}
