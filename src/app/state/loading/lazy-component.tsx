/** Lazily loaded components, like `React.lazy` but with an error message, retry and preloading. */
import { useEffect, type ComponentType, type ReactNode } from 'react';
import { create } from 'zustand';
import { ErrorGuard } from './guard';
import styles from './loading.module.css';
import { LoadError } from './load-error';
import { loadAgain } from './reload';

/** A component with a function that loads its code in advance. */
export type LazyComponent<P> = ComponentType<P> & { preload: () => Promise<void> };

interface Options {
  /** The content during loading. */
  waiting?: ReactNode;
  /** Wraps the error message, for a component that brings its own container, such as a dialog. */
  frame?: (content: ReactNode) => ReactNode;
}

interface Fetched<P> {
  /** The loaded component; null until its code has arrived. */
  Shown: ComponentType<P> | null;
  failed: { error: unknown } | null;
}

/**
 * Makes a component from code that is loaded later. If loading or rendering fails, a sentence replaces the component,
 * and the user can try again.
 * @param what the name of the part, as the subject of a sentence
 */
export function lazyComponent<P extends object>(
  what: string,
  load: () => Promise<ComponentType<P>>,
  {
    waiting = (
      <p className={styles.waiting} data-loading>
        Loading…
      </p>
    ),
    frame = (content) => content,
  }: Options = {},
): LazyComponent<P> {
  const useFetched = create<Fetched<P>>(() => ({ Shown: null, failed: null }));
  let pending: Promise<void> | null = null;
  const fetchWith = (get: typeof load): void => {
    if (pending || useFetched.getState().Shown) return;
    useFetched.setState({ failed: null });
    const settle = (fetched: Partial<Fetched<P>>): void => {
      pending = null;
      useFetched.setState(fetched);
    };
    pending = get().then(
      (Shown) => {
        settle({ Shown });
      },
      (error: unknown) => {
        settle({ failed: { error } });
      },
    );
  };
  const fetch = (): void => {
    fetchWith(load);
  };
  const retry = (): void => {
    fetchWith(() => loadAgain(load));
  };
  function Lazy(props: P): ReactNode {
    const { Shown, failed } = useFetched();
    useEffect(fetch, []);
    if (Shown) {
      return (
        <ErrorGuard what={what} frame={frame}>
          <Shown {...props} />
        </ErrorGuard>
      );
    }
    return failed ? frame(<LoadError what={what} error={failed.error} again={retry} />) : waiting;
  }
  const preload = async (): Promise<void> => {
    fetch();
    await pending;
  };
  return Object.assign(Lazy, { preload });
}
