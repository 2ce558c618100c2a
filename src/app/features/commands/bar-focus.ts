/** Keyboard navigation: Enter on an element of the diagram moves the focus to its action bar, and Esc moves it back. */
import { select, useLab } from '../../state/run/store';

const DIAGRAM_ELEMENT = 'main :is([data-id], [data-selects])';
const ACTION_BAR = '[data-action-bar]';
const FIRST_ACTION = `${ACTION_BAR} button:not([data-members])`;

/** The element on which Enter was last pressed. */
let lastElement: HTMLElement | SVGElement | null = null;

export function moveActionBarFocus({ type, key, target }: KeyboardEvent): void {
  if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
  if (key === 'Escape' && type === 'keydown' && target.closest(ACTION_BAR)) lastElement?.focus();
  if (key !== 'Enter' || !target.matches(DIAGRAM_ELEMENT)) return;
  if (type === 'keydown') {
    lastElement = target;
    reopenBar();
  } else if (target === lastElement) {
    // Wait for keyup: a held key would repeat on the bar's first button and crash the node.
    document.querySelector<HTMLElement>(FIRST_ACTION)?.focus();
  }
}

/** A bar that has closed after an action opens with a new selection, which React Flow does not make of a selected card. */
function reopenBar(): void {
  const { selection } = useLab.getState();
  if (selection && !document.querySelector(ACTION_BAR)) select({ ...selection });
}
