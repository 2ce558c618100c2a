/**
 * Forwards presentation keys to the host page. A click in an iframe takes the keyboard focus from the host, whose
 * slides would then no longer respond to a presenter's remote.
 */
import { select, useLab } from '../../state/run/store';

/** Keys that no control in the iframe uses, with the key codes that reveal.js expects. */
const ALWAYS_FORWARDED = new Map([
  ['PageUp', 33],
  ['PageDown', 34],
  ['b', 66],
  ['.', 190],
]);
/** Keys that are forwarded unless a menu is open or the visitor has reached a control with Tab. */
const FORWARDED_IF_UNUSED = new Map([
  ['Escape', 27],
  [' ', 32],
  ['End', 35],
  ['Home', 36],
  ['ArrowLeft', 37],
  ['ArrowUp', 38],
  ['ArrowRight', 39],
  ['ArrowDown', 40],
]);
const FORM_FIELDS = 'input, textarea, select';

/** @returns a function that removes the listeners */
export function forwardKeys(post: (message: unknown) => void): () => void {
  let wasFocusedByTab = true;
  const onPointerDown = (): void => {
    wasFocusedByTab = false;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event;
    const focused = document.activeElement;
    if (key === 'Tab') wasFocusedByTab = true;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const isKeyInUse =
      (wasFocusedByTab && focused !== document.body) || document.querySelector('[role="menu"]') !== null;
    const isTyping = focused?.matches(FORM_FIELDS) === true && !key.startsWith('Page');
    const code = ALWAYS_FORWARDED.get(key) ?? (isKeyInUse ? undefined : FORWARDED_IF_UNUSED.get(key));
    if (code === undefined || isTyping) return;
    event.stopPropagation();
    // Space would press the button that was clicked last.
    if (!isKeyInUse && focused instanceof HTMLElement) focused.blur();
    if (key === 'Escape' && useLab.getState().selection) {
      select(null);
      return;
    }
    post({ faultline: 'key', key, shiftKey });
    post(
      JSON.stringify({
        method: 'triggerKey',
        args: [key === ' ' && shiftKey ? ALWAYS_FORWARDED.get('PageUp') : code],
      }),
    );
  };
  window.addEventListener('pointerdown', onPointerDown, true);
  window.addEventListener('keydown', onKeyDown, true);
  return () => {
    window.removeEventListener('pointerdown', onPointerDown, true);
    window.removeEventListener('keydown', onKeyDown, true);
  };
}
