/** Buffers keystrokes while the command palette is loading. */
import { useLayoutEffect } from 'react';
import { closeDialogs, storeTypeAhead, useDialogs } from '../../state/dialogs';

function onKeyDown(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey } = event;
  const { typed } = useDialogs.getState();
  if (ctrlKey || metaKey) return;
  if (key === 'Escape') closeDialogs();
  else if (key === 'Backspace') storeTypeAhead(typed.slice(0, -1));
  else if (key.length === 1) storeTypeAhead(typed + key);
  // Enter must not press the button that still has the focus.
  else if (key !== 'Enter') return;
  event.preventDefault();
  event.stopPropagation();
}

/** Keeps what the user types while the code of the command palette is loading. */
export function TypeAhead(): null {
  useLayoutEffect(() => {
    window.addEventListener('keydown', onKeyDown, true);
    return () => {
      window.removeEventListener('keydown', onKeyDown, true);
    };
  }, []);
  return null;
}
