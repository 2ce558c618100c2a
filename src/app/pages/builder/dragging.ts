/** Dragging with a mouse, a pen or a finger. During a drag, only the elements that follow the pointer render again. */
import type { PointerEvent as PressEvent } from 'react';
import { create } from 'zustand';
import type { Part } from '../../../scenario/cards/palette';
import type { Point } from '../../../drawing/geometry';
import { useMountedCanvas, type BuilderApi } from './context';

/** A pointer that moves fewer pixels than this has tapped, not dragged. */
const DRAG_THRESHOLD_PX = 6;
/** The canvas scrolls while the pointer is within this many pixels of its edge. */
const SCROLL_EDGE_PX = 28;

export interface DraggedItem {
  title: string;
  part: Part | undefined;
}

/** The pointer in window coordinates (`screen`) and in diagram coordinates (`point`, null outside the canvas). */
export const usePointer = create<{ screen: Point | null; point: Point | null; dragged?: DraggedItem }>(
  () => ({
    screen: null,
    point: null,
  }),
);

export function toDiagramPoint({ x, y }: Point): Point | null {
  const { mounted } = useMountedCanvas.getState();
  const canvas = mounted?.element.closest('[data-canvas]')?.getBoundingClientRect();
  if (!mounted || !canvas || x < canvas.left || x > canvas.right || y < canvas.top || y > canvas.bottom)
    return null;
  const { left, top, width } = mounted.element.getBoundingClientRect();
  const scale = width / mounted.layout.width;
  return { x: (x - left) / scale, y: (y - top) / scale };
}

function scrollAtEdge({ x, y }: Point): void {
  const canvas = useMountedCanvas.getState().mounted?.element.closest('[data-canvas]');
  if (!canvas) return;
  const { left, right, top, bottom } = canvas.getBoundingClientRect();
  const scrollStep = (at: number, low: number, high: number): number =>
    at < low + SCROLL_EDGE_PX ? -12 : at > high - SCROLL_EDGE_PX ? 12 : 0;
  const [dx, dy] = [scrollStep(x, left, right), scrollStep(y, top, bottom)];
  if (dx !== 0 || dy !== 0) canvas.scrollBy(dx, dy);
}

/** Suppresses the click event that the browser fires at the end of a drag. */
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

interface DragOptions {
  dragged?: DraggedItem;
  onStart?: () => void;
  /**
   * `point` is null if the drag was cancelled or ended outside the canvas. `builder` is the current context: starting
   * the drag blurs a text field, which may have changed the scenario.
   */
  onEnd: (point: Point | null, builder: BuilderApi) => void;
}

export function startDrag(downEvent: PressEvent, { dragged, onStart, onEnd }: DragOptions): void {
  if (downEvent.button !== 0 || !downEvent.isPrimary) return;
  // A touch does not move the focus. Blurring the field commits its text, which would otherwise be lost.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur();
  const listeners = new AbortController();
  let screen: Point | null = null;
  const trackPointer = (): void => {
    if (listeners.signal.aborted || !screen) return;
    const point = toDiagramPoint(screen);
    if (point) scrollAtEdge(screen);
    usePointer.setState({ screen, point, dragged });
    requestAnimationFrame(trackPointer);
  };
  const move = ({ x, y }: PointerEvent): void => {
    if (!screen && Math.hypot(x - downEvent.clientX, y - downEvent.clientY) < DRAG_THRESHOLD_PX) return;
    if (!screen) {
      onStart?.();
      requestAnimationFrame(trackPointer);
    }
    screen = { x, y };
  };
  const end = (event: Event): void => {
    if (event instanceof KeyboardEvent && event.key !== 'Escape') return;
    listeners.abort();
    if (!screen) return;
    usePointer.setState({ screen: null, point: null, dragged: undefined });
    swallowClick();
    const builder = useMountedCanvas.getState().mounted?.builder;
    if (builder) onEnd(event.type === 'pointerup' ? toDiagramPoint(screen) : null, builder);
  };
  const { signal } = listeners;
  window.addEventListener('pointermove', move, { signal });
  for (const type of ['pointerup', 'pointercancel', 'keydown'])
    window.addEventListener(type, end, { signal });
}
