/** Hooks for a setting's control while the user holds it (drags or presses it), before its value is applied. */
import { useEffect } from 'react';
import type { ParamValue } from '../../../protocol/messages';
import { cancelSetting, usePendingValue, type Setting } from '../../state/run/forecast';

/** The pending value while the control is held; otherwise the value in the run. */
export function useShownValue(id: string, { value }: Setting): ParamValue {
  return usePendingValue(({ draft }) => (draft?.owner === id ? draft.value : value));
}

/**
 * True while the control is held. Esc, loss of window focus and unmounting cancel the hold.
 * @param passesEscape lets Esc propagate, for example to close a menu
 */
export function useHold(id: string, passesEscape = false): boolean {
  const isHeld = usePendingValue(({ draft }) => draft?.owner === id && draft.isHeld);
  useEffect(
    () => () => {
      cancelSetting(id);
    },
    [id],
  );
  useEffect(() => {
    if (!isHeld) return undefined;
    const cancel = (): void => {
      cancelSetting(id);
    };
    const cancelByKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      if (!passesEscape) event.stopPropagation();
      cancel();
    };
    // Not every browser gives the focus to a control that is pressed.
    window.addEventListener('keydown', cancelByKey, true);
    window.addEventListener('blur', cancel);
    return () => {
      window.removeEventListener('keydown', cancelByKey, true);
      window.removeEventListener('blur', cancel);
    };
  }, [id, isHeld, passesEscape]);
  return isHeld;
}
