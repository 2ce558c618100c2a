import { useEffect } from 'react';
import type { ParamValue } from '../../../protocol/messages';
import { cancelSetting, usePendingValue, type Setting } from '../../state/run/forecast';

/** The value at which a control is held, or else the run's. */
export function useShownValue(id: string, { value }: Setting): ParamValue {
  return usePendingValue(({ draft }) => (draft?.owner === id ? draft.value : value));
}

/**
 * Tells whether a control is held. Esc, another window and the removal of the control cancel the hold.
 * @param passesEscape the key also has its usual effect, such as closing a menu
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
