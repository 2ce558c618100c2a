/** Dragging with a mouse, a pen or a finger. Only what follows the pointer is drawn again while it moves. */
import type { PointerEvent as PressEvent } from 'react';
import { create } from 'zustand';
import type { Part } from '../../../builder/palette';
import type { Point } from '../../diagram/canvas/geometry';
import { useShown, type Desk } from './desk';

/** A press that moves less than this is a tap. */
const TAP = 6;
/** This near to its edge, the canvas scrolls. */
const EDGE = 28;

export interface Carried {
  title: string;
  part: Part | undefined;
}

/** `screen` is in the window. `point` is in the picture, and null outside the canvas. */
export const usePointer = create<{ screen: Point | null; point: Point | null; carried?: Carried }>(() => ({
  screen: null,
  point: null,
}));

export function inPicture({ x, y }: Point): Point | null {
  const { picture } = useShown.getState();
  const canvas = picture?.element.closest('[data-canvas]')?.getBoundingClientRect();
  if (!picture || !canvas || x < canvas.left || x > canvas.right || y < canvas.top || y > canvas.bottom)
    return null;
  const { left, top, width } = picture.element.getBoundingClientRect();
  const scale = width / picture.layout.width;
  return { x: (x - left) / scale, y: (y - top) / scale };
}

function scrollAtEdge({ x, y }: Point): void {
  const canvas = useShown.getState().picture?.element.closest('[data-canvas]');
  if (!canvas) return;
  const { left, right, top, bottom } = canvas.getBoundingClientRect();
  const push = (at: number, low: number, high: number): number =>
    at < low + EDGE ? -12 : at > high - EDGE ? 12 : 0;
  const [dx, dy] = [push(x, left, right), push(y, top, bottom)];
  if (dx !== 0 || dy !== 0) canvas.scrollBy(dx, dy);
}

/** The end of a drag is no click. */
function swallowClick(): void {
  const swallow = (event: Event): void => {
    event.stopPropagation();
  };
  window.addEventListener('click', swallow, true);
  const end = (): void => {
    window.removeEventListener('click', swallow, true);
  };
  for (const type of ['pointerdown', 'keydown'])
    window.addEventListener(type, end, { once: true, capture: true });
  setTimeout(end);
}

interface Drag {
  carried?: Carried;
  onStart?: () => void;
  /** With null it ended outside the canvas, or was cancelled. The press may have changed the drawing, by leaving a field. */
  onEnd: (point: Point | null, now: Desk) => void;
}

export function drag(press: PressEvent, { carried, onStart, onEnd }: Drag): void {
  if (press.button !== 0 || !press.isPrimary) return;
  // A finger does not move the focus, and what was typed would be lost.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur();
  const listening = new AbortController();
  let screen: Point | null = null;
  const follow = (): void => {
    if (listening.signal.aborted || !screen) return;
    const point = inPicture(screen);
    if (point) scrollAtEdge(screen);
    usePointer.setState({ screen, point, carried });
    requestAnimationFrame(follow);
  };
  const move = ({ x, y }: PointerEvent): void => {
    if (!screen && Math.hypot(x - press.clientX, y - press.clientY) < TAP) return;
    if (!screen) {
      onStart?.();
      requestAnimationFrame(follow);
    }
    screen = { x, y };
  };
  const end = (event: Event): void => {
    if (event instanceof KeyboardEvent && event.key !== 'Escape') return;
    listening.abort();
    if (!screen) return;
    usePointer.setState({ screen: null, point: null, carried: undefined });
    swallowClick();
    const now = useShown.getState().picture?.desk;
    if (now) onEnd(event.type === 'pointerup' ? inPicture(screen) : null, now);
  };
  const { signal } = listening;
  window.addEventListener('pointermove', move, { signal });
  for (const type of ['pointerup', 'pointercancel', 'keydown'])
    window.addEventListener(type, end, { signal });
}
