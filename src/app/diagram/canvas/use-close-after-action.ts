/** Takes the action bar out of the way once it has done its job, since it would cover the effect of the fault. */
import { useEffect, type RefObject } from 'react';
import { useLab } from '../../state/run/store';
import type { NodeOrLink } from './anchor';

/**
 * Closes the bar when a mouse or a finger has given an input with it, and the pointer has left it. The bar stays while
 * one of its menus is open, and for a user of the keyboard, whose focus is in it.
 */
export function useCloseAfterAction(
  bar: RefObject<HTMLElement | null>,
  selection: NodeOrLink,
  close: (selection: NodeOrLink) => void,
): void {
  useEffect(() => {
    const element = bar.current;
    if (!element) return;
    let logAtPress: unknown = null;
    let isPointerOver = false;
    const closeIfDone = (): void => {
      const hasActed = logAtPress !== null && logAtPress !== useLab.getState().log;
      if (hasActed && !isPointerOver && !element.querySelector('[aria-expanded="true"]')) close(selection);
    };
    const listeners = new AbortController();
    const onPress = (): void => {
      logAtPress ??= useLab.getState().log;
      isPointerOver = true;
    };
    const onLeave = (): void => {
      isPointerOver = false;
      closeIfDone();
    };
    element.addEventListener('pointerdown', onPress, listeners);
    element.addEventListener('pointerleave', onLeave, listeners);
    const unsubscribe = useLab.subscribe(closeIfDone);
    return () => {
      listeners.abort();
      unsubscribe();
    };
  }, [bar, selection, close]);
}
