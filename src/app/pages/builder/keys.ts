/** Keyboard shortcuts and clipboard handling of the builder. */
import { useEffect } from 'react';
import { cardOf, cardsOf } from '../../../scenario/cards/cards';
import { copy } from '../../../builder/copying';
import { lanesOf } from '../../../builder/lanes';
import { refused } from '../../../builder/settle';
import { readJson } from '../../../patterns/reading/json';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import { focusCard, moveCard, pasteComponents, removeSelected } from './actions';
import { tryEdit, select, useInteraction, type BuilderApi } from './context';
import { headlineOf } from './headline';
import { kinds } from '../../state/kinds';
import type { History } from '../../state/undo';
import { isMermaid } from '../../../builder/mermaid/sign';
import { openFlowchart } from '../../features/mermaid/with-mermaid';

const ARROWS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

const isFocusInFieldOrPopup = (): boolean =>
  Boolean(document.activeElement?.closest('input, textarea, select, [role="dialog"], [role="menu"]'));
const focusedCard = (): string | undefined =>
  document.activeElement?.closest<HTMLElement>('[data-card]')?.dataset.card;

/** The cards that a shortcut acts on. If the focused card is not selected, it becomes the selection. */
function resolveTargetCards(): readonly string[] {
  const name = focusedCard();
  if (name !== undefined && !useInteraction.getState().cards.includes(name)) select(name);
  return useInteraction.getState().cards;
}

/**
 * An arrow key focuses the neighbouring card. With Shift it moves the card: first out of a shared lane, then into the
 * next lane.
 */
function onArrow(
  builder: BuilderApi,
  name: string,
  [x, y]: readonly [number, number],
  shouldMove: boolean,
): void {
  const [along, across] = builder.isPhone ? [y, x] : [x, y];
  const lanes = lanesOf(builder.scenario);
  const lane = lanes.findIndex((names) => names.includes(name));
  const [ownLane = [], nextLane = []] = [lanes[lane], lanes[lane + along]];
  const row = ownLane.indexOf(name);
  if (!shouldMove) {
    document
      .querySelector<HTMLElement>(
        `[data-card="${nextLane[Math.min(row + across, nextLane.length - 1)] ?? name}"] > button`,
      )
      ?.focus();
    return;
  }
  if (along === 0) moveCard(builder, name, { lane, row: Math.max(0, row + (across > 0 ? 2 : -1)) });
  else if (ownLane.length > 1) moveCard(builder, name, { lane: lane + Math.max(0, along) });
  else if (nextLane.length > 0) moveCard(builder, name, { lane: lane + along, row: nextLane.length });
  focusCard(name);
}

const fieldOf = (param: string): HTMLElement | null =>
  document.querySelector(`[data-param="${param}"] input`);

/** Focuses the field of the number that the selected card shows. */
function focusMainField({ scenario }: BuilderApi): void {
  const { cards } = useInteraction.getState();
  const card = cards.length === 1 ? cardOf(scenario, cards[0] ?? '') : undefined;
  const param = card && headlineOf(kinds, card).param;
  if (param) fieldOf(param)?.focus();
}

/** @returns whether the key is a shortcut of the builder */
function onKey(
  builder: BuilderApi,
  { undo, redo }: History,
  { key, ctrlKey, metaKey, shiftKey, altKey }: KeyboardEvent,
): boolean {
  const [arrow, name] = [ARROWS[key], focusedCard()];
  const chord = ctrlKey || metaKey ? key.toLowerCase() : null;
  if (altKey) return false;
  // The digit is not consumed, so it lands in the field.
  if (chord === null && /^\d$/.test(key)) focusMainField(builder);
  if (chord === 'z' || chord === 'y') (chord === 'y' || shiftKey ? redo : undo)?.();
  else if (chord === 'a') select(...cardsOf(builder.scenario).map((card) => card.name));
  else if (chord === 'd' && resolveTargetCards().length > 0)
    pasteComponents(builder, copy(builder.scenario, resolveTargetCards()));
  else if (key === 'Delete' || key === 'Backspace') {
    resolveTargetCards();
    removeSelected(builder);
  } else if (key === 'F2' && resolveTargetCards().length === 1) focusNameField();
  else if (key === 'Escape') {
    const { cards, link, linking } = useInteraction.getState();
    focusCard(linking?.card ?? link?.from ?? cards[0]);
    select();
  } else if (arrow && name !== undefined) onArrow(builder, name, arrow, shiftKey);
  else return false;
  return true;
}

export function focusNameField(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-settings] input')?.focus());
}

/** Focuses the field of a setting of the selected card. */
export function focusField(param: string): void {
  requestAnimationFrame(() => fieldOf(param)?.focus());
}

function onCopy(builder: BuilderApi, event: ClipboardEvent): void {
  if (isFocusInFieldOrPopup() || getSelection()?.isCollapsed === false || resolveTargetCards().length === 0)
    return;
  event.preventDefault();
  event.clipboardData?.setData('text/plain', JSON.stringify(copy(builder.scenario, resolveTargetCards())));
  if (event.type === 'cut') removeSelected(builder);
}

function onPaste(builder: BuilderApi, event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text/plain').trim() ?? '';
  if (isFocusInFieldOrPopup() || !text.startsWith('{')) return;
  event.preventDefault();
  event.stopPropagation();
  const json = readJson(text);
  const copied = json.ok ? checkScenario(json.value.value) : json;
  if (copied.ok) pasteComponents(builder, copied.value);
  else if (isMermaid(text)) void openFlowchart('The pasted text', text);
  else
    tryEdit(
      builder,
      refused(
        'Nothing was pasted: this text holds no copied components. To open a whole system, drop its file here.',
      ),
    );
}

export function useKeys(builder: BuilderApi, history: History): void {
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!event.defaultPrevented && !isFocusInFieldOrPopup() && onKey(builder, history, event))
        event.preventDefault();
    };
    window.addEventListener('keydown', onKeyDown, { signal });
    for (const type of ['copy', 'cut'] as const)
      document.addEventListener(type, onCopy.bind(null, builder), { signal });
    document.addEventListener('paste', onPaste.bind(null, builder), { signal });
    return () => {
      listeners.abort();
    };
  }, [builder, history]);
}
