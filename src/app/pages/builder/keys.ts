/** Keyboard shortcuts and clipboard handling of the builder. */
import { useEffect } from 'react';
import { cardsOf } from '../../../builder/cards';
import { copy } from '../../../builder/copying';
import { lanesOf } from '../../../builder/lanes';
import { refused } from '../../../builder/settle';
import { readJson } from '../../../patterns/reading/json';
import { checkScenario } from '../../../scenario/schema';
import { focusCard, moveCard, pasteParts, removeSelected } from './acts';
import { attempt, select, useDoing, type Desk } from './desk';
import type { History } from '../../state/undo';
import { isMermaid } from '../../../builder/mermaid/sign';
import { openFlowchart } from '../../features/mermaid/with-mermaid';

const ARROWS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

const isElsewhere = (): boolean =>
  Boolean(document.activeElement?.closest('input, textarea, select, [role="dialog"], [role="menu"]'));
const focusedCard = (): string | undefined =>
  document.activeElement?.closest<HTMLElement>('[data-card]')?.dataset.card;

/** The cards that a shortcut acts on. If the focused card is not selected, it becomes the selection. */
function aimed(): readonly string[] {
  const name = focusedCard();
  if (name !== undefined && !useDoing.getState().cards.includes(name)) select(name);
  return useDoing.getState().cards;
}

/**
 * An arrow key focuses the neighbouring card. With Shift it moves the card: first out of a shared lane, then into the
 * next lane.
 */
function onArrow(desk: Desk, name: string, [x, y]: readonly [number, number], moves: boolean): void {
  const [along, across] = desk.isPhone ? [y, x] : [x, y];
  const lanes = lanesOf(desk.scenario);
  const lane = lanes.findIndex((names) => names.includes(name));
  const [own = [], next = []] = [lanes[lane], lanes[lane + along]];
  const row = own.indexOf(name);
  if (!moves) {
    document
      .querySelector<HTMLElement>(
        `[data-card="${next[Math.min(row + across, next.length - 1)] ?? name}"] > button`,
      )
      ?.focus();
    return;
  }
  if (along === 0) moveCard(desk, name, { lane, row: Math.max(0, row + (across > 0 ? 2 : -1)) });
  else if (own.length > 1) moveCard(desk, name, { lane: lane + Math.max(0, along) });
  else if (next.length > 0) moveCard(desk, name, { lane: lane + along, row: next.length });
  focusCard(name);
}

/** @returns whether the key is a shortcut of the builder */
function onKey(
  desk: Desk,
  { undo, redo }: History,
  { key, ctrlKey, metaKey, shiftKey, altKey }: KeyboardEvent,
): boolean {
  const [arrow, name] = [ARROWS[key], focusedCard()];
  const chord = ctrlKey || metaKey ? key.toLowerCase() : null;
  if (altKey) return false;
  if (chord === 'z' || chord === 'y') (chord === 'y' || shiftKey ? redo : undo)?.();
  else if (chord === 'a') select(...cardsOf(desk.scenario).map((card) => card.name));
  else if (chord === 'd' && aimed().length > 0) pasteParts(desk, copy(desk.scenario, aimed()));
  else if (key === 'Delete' || key === 'Backspace') {
    aimed();
    removeSelected(desk);
  } else if (key === 'F2' && aimed().length === 1) editName();
  else if (key === 'Escape') {
    const { cards, link, linking } = useDoing.getState();
    focusCard(linking?.card ?? link?.from ?? cards[0]);
    select();
  } else if (arrow && name !== undefined) onArrow(desk, name, arrow, shiftKey);
  else return false;
  return true;
}

export function editName(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-settings] input')?.focus());
}

function onCopy(desk: Desk, event: ClipboardEvent): void {
  if (isElsewhere() || getSelection()?.isCollapsed === false || aimed().length === 0) return;
  event.preventDefault();
  event.clipboardData?.setData('text/plain', JSON.stringify(copy(desk.scenario, aimed())));
  if (event.type === 'cut') removeSelected(desk);
}

function onPaste(desk: Desk, event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text/plain').trim() ?? '';
  if (isElsewhere() || !text.startsWith('{')) return;
  event.preventDefault();
  event.stopPropagation();
  const json = readJson(text);
  const copied = json.ok ? checkScenario(json.value.value) : json;
  if (copied.ok) pasteParts(desk, copied.value);
  else if (isMermaid(text)) void openFlowchart('The pasted text', text);
  else
    attempt(
      desk,
      refused(
        'Nothing was pasted: this text holds no copied parts. To open a whole system, drop its file here.',
      ),
    );
}

export function useKeys(desk: Desk, history: History): void {
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!event.defaultPrevented && !isElsewhere() && onKey(desk, history, event)) event.preventDefault();
    };
    window.addEventListener('keydown', onKeyDown, { signal });
    for (const type of ['copy', 'cut'] as const)
      document.addEventListener(type, onCopy.bind(null, desk), { signal });
    document.addEventListener('paste', onPaste.bind(null, desk), { signal });
    return () => {
      listening.abort();
    };
  }, [desk, history]);
}
