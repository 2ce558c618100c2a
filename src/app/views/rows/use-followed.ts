/**
 * Hooks for views with a row for each case, such as a saga or a transaction: which case the user is stepping through.
 */
import { useEffect, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useLab } from '../../state/run/store';

export interface Followed {
  /** The number of the case; null when none is followed. */
  id: number | null;
  /** The node at which its next step happens; null when the next step is not one of this case. */
  nextNode: string | null;
}

/** @param noun what the steps call a case: `trip` */
export function useFollowed(noun: string): Followed {
  return useLab(
    useShallow(({ step }) => {
      const name = step?.follows ?? step?.of;
      if (!step || !name?.startsWith(`${noun} `)) return { id: null, nextNode: null };
      const nextNode = step.next?.of === name ? step.next.node : null;
      return { id: Number(name.slice(noun.length)), nextNode };
    }),
  );
}

/** The followed case is the first row. Scrolls up to it when another one is followed. */
export function useFollowedInSight(scroller: RefObject<HTMLElement | null>, id: number | null): void {
  useEffect(() => {
    if (id !== null) scroller.current?.scrollTo({ top: 0 });
  }, [scroller, id]);
}
