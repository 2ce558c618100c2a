/** The keyboard while a tool is armed: Tab and the arrows cycle through its nodes and choices, and Esc cancels. */
import { useEffect, useState } from 'react';
import { disarmTool } from '../../state/actions/fault-tool';

const STEPS: Readonly<Record<string, number>> = {
  Tab: 1,
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

function toolButtons(): HTMLElement[] {
  return ['targets', 'hint'].flatMap((part) => [
    ...document.querySelectorAll<HTMLElement>(`[data-armed="${part}"] button`),
  ]);
}

function onKeyDown(event: KeyboardEvent): void {
  if (document.querySelector('[role="menu"], [role="dialog"]')) return;
  const buttons = toolButtons();
  const index = buttons.findIndex((button) => button === event.target);
  const step = STEPS[event.key];
  if (event.key === 'Escape') disarmTool();
  else if (index >= 0 && step !== undefined)
    buttons.at((index + (event.shiftKey ? -step : step)) % buttons.length)?.focus();
  // The Enter that armed the tool must not choose a node if it is held.
  else if (event.key !== 'Enter' || !event.repeat) return;
  event.preventDefault();
  event.stopPropagation();
}

/** If a key armed the tool, the focus moves to the first node, and back when the tool is disarmed. */
export function useToolKeys(): void {
  const [opener] = useState(() => document.querySelector<HTMLElement>(':focus-visible'));
  useEffect(() => {
    if (opener) toolButtons()[0]?.focus({ preventScroll: true });
    window.addEventListener('keydown', onKeyDown, true);
    return () => {
      window.removeEventListener('keydown', onKeyDown, true);
      if (document.activeElement === document.body) opener?.focus();
    };
  }, [opener]);
}
