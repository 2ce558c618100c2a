/** Lazily loaded components, like `React.lazy` but with an error message, retry and preloading. */
import { useEffect, type ComponentType, type ReactNode } from 'react';
import { create } from 'zustand';
import { Guard } from './guard';
import styles from './loading.module.css';
import { Missing } from './missing';
import { loadAgain } from './reload';

/** A component with a function that loads its code in advance. */
export type Part<P> = ComponentType<P> & { preload: () => Promise<void> };

interface Options {
  /** The content during loading. */
  waiting?: ReactNode;
  /** Wraps the error message, for a component that brings its own container, such as a dialog. */
  frame?: (content: ReactNode) => ReactNode;
}

interface Fetched<P> {
  Shown: ComponentType<P> | null;
  failed: { error: unknown } | null;
}

/**
 * Makes a component from code that is loaded later. If loading or rendering fails, a sentence replaces the component,
 * and the user can try again.
 * @param what the name of the part, as the subject of a sentence
 */
export function part<P extends object>(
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
): Part<P> {
  const useFetched = create<Fetched<P>>(() => ({ Shown: null, failed: null }));
  let underWay: Promise<void> | null = null;
  const fetchWith = (get: typeof load): void => {
    if (underWay || useFetched.getState().Shown) return;
    useFetched.setState({ failed: null });
    const keep = (fetched: Partial<Fetched<P>>): void => {
      underWay = null;
      useFetched.setState(fetched);
    };
    underWay = get().then(
      (Shown) => {
        keep({ Shown });
      },
      (error: unknown) => {
        keep({ failed: { error } });
      },
    );
  };
  const fetch = (): void => {
    fetchWith(load);
  };
  const again = (): void => {
    fetchWith(() => loadAgain(load));
  };
  function Later(props: P): ReactNode {
    const { Shown, failed } = useFetched();
    useEffect(fetch, []);
    if (Shown) {
      return (
        <Guard what={what} frame={frame}>
          <Shown {...props} />
        </Guard>
      );
    }
    return failed ? frame(<Missing what={what} error={failed.error} again={again} />) : waiting;
  }
  const preload = async (): Promise<void> => {
    fetch();
    await underWay;
  };
  return Object.assign(Later, { preload });
}
