/**
 * Keeps the keyboard focus from falling back to the body. When a key press removes the focused element, the focus moves
 * to the control that takes its place.
 */

const FOCUSABLE = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';
/** The primary button of the page, whatever its current label. */
const MAIN_BUTTON = '[data-main-button]';
/** Preferred to the nearest control: the button that takes the next step, or a container whose controls fade out. */
const TAKES_FOCUS = '[data-takes-focus]';
/** Skip links. They appear when focused and would cover the top bar, so the focus is never moved to them. */
const SKIP_LINKS = '[data-skips]';

/** The focused element and its position, recorded while it is still in the document. */
interface FocusRecord {
  element: Element;
  /** From the nearest to the farthest. */
  ancestors: readonly Element[];
  /** The controls that came before it in tab order. */
  earlier: ReadonlySet<Element>;
}

export function focusMainButton(): boolean {
  const button = document.querySelector<HTMLElement>(MAIN_BUTTON);
  button?.focus();
  return button !== null;
}

function isUsable(element: Element): boolean {
  return element.getClientRects().length > 0 && !element.matches(':disabled, [inert] *');
}

function recordFocus(element: Element, root: Element): FocusRecord {
  const ancestors: Element[] = [];
  for (let one = element.parentElement; one; one = one.parentElement) ancestors.push(one);
  const all = [...root.querySelectorAll(FOCUSABLE)];
  const isEarlier = (one: Element) => one.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
  return { element, ancestors, earlier: new Set(all.filter(isEarlier)) };
}

/** The nearest remaining control: the one in the element's place or after it, or else the one before it. */
function findReplacement({ ancestors, earlier }: FocusRecord): HTMLElement | undefined {
  for (const ancestor of ancestors) {
    const container = ancestor.querySelector<HTMLElement>(TAKES_FOCUS);
    if (container) return container;
    const all = [...ancestor.querySelectorAll<HTMLElement>(FOCUSABLE)].filter(
      (one) => isUsable(one) && !one.matches(SKIP_LINKS),
    );
    if (all.length > 0) return all.find((one) => !earlier.has(one)) ?? all.at(-1);
  }
  return undefined;
}

/** Watches the focus from now on. Dialogs and menus lie outside of `root`, and give the focus back themselves. */
export function keepFocus(root: Element): void {
  let record: FocusRecord | null = null;
  /** The main button is gone for a moment, such as while the next lab loads. */
  let awaitsMainButton = false;
  const restoreFocus = (): void => {
    if (!record || !document.hasFocus()) return;
    if (awaitsMainButton && focusMainButton()) return;
    if (document.activeElement !== document.body || isUsable(record.element)) return;
    const isMain = awaitsMainButton || record.element.matches(MAIN_BUTTON);
    if (isMain && focusMainButton()) return;
    findReplacement(record)?.focus({ preventScroll: true });
    awaitsMainButton = isMain;
    if (isMain || document.activeElement === document.body)
      observer.observe(root, { childList: true, subtree: true });
  };
  // Deferred, so that components that move the focus themselves go first.
  const scheduleRestore = (): void => void requestAnimationFrame(() => setTimeout(restoreFocus));
  const observer = new MutationObserver(scheduleRestore);
  const trackFocus = (element: Element | null): void => {
    observer.disconnect();
    awaitsMainButton = false;
    record = element && element !== root && root.contains(element) ? recordFocus(element, root) : null;
    for (const ancestor of record?.ancestors ?? []) observer.observe(ancestor, { childList: true });
  };
  let usesKeyboard = false;
  const onKey = ({ target }: KeyboardEvent): void => {
    usesKeyboard = true;
    if (
      target instanceof Element &&
      root.contains(target) &&
      (awaitsMainButton || target !== record?.element)
    )
      trackFocus(target);
  };
  const onPointer = (): void => {
    usesKeyboard = false;
    trackFocus(null);
  };
  window.addEventListener('keydown', onKey, true);
  window.addEventListener('pointerdown', onPointer, true);
  root.addEventListener('focusin', ({ target }) => {
    if (usesKeyboard && target instanceof Element) trackFocus(target);
  });
  root.addEventListener('focusout', scheduleRestore);
}
