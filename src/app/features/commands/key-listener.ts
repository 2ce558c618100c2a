/** Listens for keys and runs their commands. */
import { usePrefs } from '../../state/storage/prefs';
import { notify, useLab } from '../../state/run/store';
import { moveActionBarFocus } from './bar-focus';
import { keyCommands } from './commands';
import { trackFocusedNode, withFocusedNode } from './focused-node';
import { togglePalette, useDialogs } from '../../state/dialogs';
import { useCompareTab } from '../../state/compare-tab';
import { commandOf, type KeyContext } from '../../state/actions/keys';

const TEXT_INPUTS =
  'textarea, select, input:not([type="checkbox"], [type="radio"], [type="range"], [type="button"], [type="file"])';
const OVERLAY = 'dialog[open], [role="dialog"]:not([data-sheet]), [role="alertdialog"], [role="menu"]';
const KEYS_OF_COMPARE = ['palette', 'help', 'add to talk'];
const KEYS_OF_NODE = ['crash', 'open card'];

function focusOf(element: Element | null): KeyContext['focus'] {
  if (!element || element === document.body) return 'page';
  if (element.matches(TEXT_INPUTS) || (element as HTMLElement).isContentEditable) return 'text';
  if (element.matches('button:not([role]), a[href], summary')) return 'button';
  return element.matches('input, [role], [tabindex]:not([tabindex="-1"])') ? 'control' : 'page';
}

function currentKeyContext(): KeyContext {
  const { open } = useDialogs.getState();
  return {
    focus: focusOf(document.activeElement),
    overlay: open === 'palette' ? 'palette' : document.querySelector(OVERLAY) ? 'other' : 'none',
    nodeSelected: useLab.getState().selection?.kind === 'node',
    singleKeys: usePrefs.getState().singleKeys,
  };
}

/** The main button, if it has the focus from a click and not from the keyboard. */
let clickedButton: HTMLElement | null = null;

function onPointerDown({ target }: PointerEvent): void {
  clickedButton = target instanceof Element ? target.closest<HTMLElement>('[data-main-button]') : null;
}

/** After a click on the main button, Space is meant to pause the run, and not to press the button again. */
function releaseClickedButton({ key }: KeyboardEvent): void {
  if (key === ' ' && usePrefs.getState().singleKeys) clickedButton?.blur();
  if (key === ' ' || key === 'Tab' || key === 'Enter') clickedButton = null;
}

function onKeyDown(event: KeyboardEvent): void {
  releaseClickedButton(event);
  moveActionBarFocus(event);
  // A control that uses the key itself has called `preventDefault`.
  if (event.defaultPrevented || event.isComposing) return;
  const id = commandOf(event, currentKeyContext());
  if (id === null) return;
  const state = KEYS_OF_NODE.includes(id) ? withFocusedNode(useLab.getState()) : useLab.getState();
  const command = keyCommands(state).find((one) => one.id === id);
  // The run is out of sight in *Compare*, so no key acts on it.
  if (!command || (useCompareTab.getState().isOpen && !KEYS_OF_COMPARE.includes(command.id))) return;
  event.preventDefault();
  if (typeof command.refusal === 'string') notify(command.refusal);
  else command.run();
}

/** Listens only for the palette's key. @returns a function that ends it */
export function listenToPaletteKey(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (commandOf(event, currentKeyContext()) !== 'palette') return;
    event.preventDefault();
    togglePalette();
  };
  window.addEventListener('keydown', onKey);
  return () => {
    window.removeEventListener('keydown', onKey);
  };
}

/**
 * Starts listening.
 * @returns a function that ends it
 */
export function listenToKeys(): () => void {
  window.addEventListener('keydown', onKeyDown);
  window.addEventListener('keyup', moveActionBarFocus);
  window.addEventListener('pointerdown', onPointerDown, true);
  const stopTracking = trackFocusedNode();
  return () => {
    stopTracking();
    window.removeEventListener('pointerdown', onPointerDown, true);
    window.removeEventListener('keyup', moveActionBarFocus);
    window.removeEventListener('keydown', onKeyDown);
  };
}
