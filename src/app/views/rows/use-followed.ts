/**
 * Hooks for views with a row for each operation, such as a saga or a transaction. They track the *followed* operation:
 * the one that the user is stepping through, or that a lesson step tells.
 */
import { useEffect, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { guidedOperation } from '../../state/lesson/paced';
import { steppedOperation } from '../../state/run/steps';
import { useLab } from '../../state/run/store';

export interface Followed {
  /** The number of the operation; null when none is followed. */
  id: number | null;
  /** The node at which its next step happens; null when the next step belongs to another operation. */
  nextNode: string | null;
}

/** @param noun the word before the number in a step's name for the operation, such as `trip` in `trip 7` */
export function useFollowed(noun: string): Followed {
  return useLab(
    useShallow((state) => {
      const { step } = state;
      const name = step ? steppedOperation(state) : guidedOperation(state);
      if (!name?.startsWith(`${noun} `)) return { id: null, nextNode: null };
      const nextNode = step?.next?.of === name ? step.next.node : null;
      return { id: Number(name.slice(noun.length)), nextNode };
    }),
  );
}

/** Scrolls to the top when the followed operation changes, because it is always the first row. */
export function useScrollToFollowed(scroller: RefObject<HTMLElement | null>, id: number | null): void {
  useEffect(() => {
    if (id !== null) scroller.current?.scrollTo({ top: 0 });
  }, [scroller, id]);
}
