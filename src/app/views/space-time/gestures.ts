/**
 * Handles the gestures of the diagram: dragging moves it, the wheel and pinching zoom, and a click goes to an event.
 */
import { selectSpot } from '../../diagram/canvas/anchor';
import { selectMessage } from '../../diagram/canvas/letter/select-message';
import { controller } from '../../state/run/controller';
import { select, useLab } from '../../state/run/store';
import { HEADER_PX } from './geometry';
import { laneAt, hitTestEvent } from './hit';
import { flightAt, type LifelineEvent } from './rows';
import { seekToEvent, currentViewport, panBy, currentScene, useSpaceTime, zoomBy } from './store';

const DRAG_THRESHOLD_PX = 4;
const WHEEL_ZOOM_RATE = 0.0016;
/** The height of a line in pixels, for mouse wheels that report lines. */
const LINE_PX = 16;

interface Point {
  x: number;
  y: number;
}

/**
 * Seeks to an event. For a message, it also opens the message's action bar, at a moment when the message is in flight:
 * now if possible, otherwise just after it was sent or just before it ends.
 */
async function openEvent(target: LifelineEvent, at: Point): Promise<void> {
  const { data } = useSpaceTime.getState();
  const { entry, row } = target;
  if (!data || !('link' in entry) || flightAt(data, row, 'sendEvent') === flightAt(data, row, 'endEvent')) {
    seekToEvent(target);
    return;
  }
  controller.pause();
  useSpaceTime.setState({ chosen: target });
  if (!(await controller.tryRequest('message', entry))) {
    await (entry.sent
      ? controller.seek(target.atUs, target.event)
      : controller.seek(target.atUs - 1, target.event - 1));
  }
  await selectMessage(entry, at);
}

class Gestures {
  private readonly element: HTMLElement;
  private readonly pointers = new Map<number, Point>();
  private dragged = false;

  constructor(element: HTMLElement) {
    this.element = element;
  }

  private localPointOf(event: PointerEvent | WheelEvent): Point {
    const { left, top } = this.element.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  }

  readonly onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    if (this.pointers.size === 0) this.dragged = false;
    this.pointers.set(event.pointerId, this.localPointOf(event));
    this.element.setPointerCapture(event.pointerId);
  };

  readonly onPointerMove = (event: PointerEvent): void => {
    const at = this.localPointOf(event);
    const before = this.pointers.get(event.pointerId);
    if (!before) {
      if (event.pointerType === 'mouse')
        useSpaceTime.setState({ hover: hitTestEvent(currentViewport(), currentScene(), at.x, at.y) });
      return;
    }
    if (!this.dragged && Math.hypot(at.x - before.x, at.y - before.y) < DRAG_THRESHOLD_PX) return;
    this.dragged = true;
    const other = [...this.pointers].find(([id]) => id !== event.pointerId)?.[1];
    this.pointers.set(event.pointerId, at);
    if (!other) {
      useSpaceTime.setState({ hover: null });
      panBy(at.x - before.x, at.y - before.y);
      return;
    }
    const distanceToOther = (point: Point): number =>
      Math.max(12, Math.hypot(point.x - other.x, point.y - other.y));
    zoomBy(distanceToOther(at) / distanceToOther(before), (at.y + other.y) / 2);
  };

  readonly onPointerUp = (event: PointerEvent): void => {
    const wasDown = this.pointers.delete(event.pointerId);
    if (!wasDown || this.dragged || event.type === 'pointercancel') return;
    const at = this.localPointOf(event);
    const viewport = currentViewport();
    if (at.y < HEADER_PX) {
      const node = useLab.getState().opened?.nodes[laneAt(viewport, at.x)];
      if (node && event.currentTarget instanceof Element)
        selectSpot({ kind: 'node', id: node.id }, event.currentTarget, event);
      return;
    }
    const target = hitTestEvent(viewport, currentScene(), at.x, at.y);
    if (target) void openEvent(target, { x: event.clientX, y: event.clientY });
    else select(null);
  };

  readonly onPointerLeave = (): void => {
    useSpaceTime.setState({ hover: null });
  };

  readonly onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    const unit = event.deltaMode === 1 ? LINE_PX : 1;
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      panBy(-(event.deltaX === 0 ? event.deltaY : event.deltaX) * unit, 0);
      return;
    }
    zoomBy(
      Math.exp(-event.deltaY * unit * WHEEL_ZOOM_RATE * (event.ctrlKey ? 4 : 1)),
      this.localPointOf(event).y,
    );
  };
}

/**
 * Attaches the pointer and wheel listeners to the diagram's element.
 * @returns a function that removes them
 */
export function listenToGestures(element: HTMLElement): () => void {
  const { onPointerDown, onPointerMove, onPointerUp, onPointerLeave, onWheel } = new Gestures(element);
  element.addEventListener('pointerdown', onPointerDown);
  element.addEventListener('pointermove', onPointerMove);
  element.addEventListener('pointerup', onPointerUp);
  element.addEventListener('pointercancel', onPointerUp);
  element.addEventListener('pointerleave', onPointerLeave);
  element.addEventListener('wheel', onWheel, { passive: false });
  return () => {
    element.removeEventListener('pointerdown', onPointerDown);
    element.removeEventListener('pointermove', onPointerMove);
    element.removeEventListener('pointerup', onPointerUp);
    element.removeEventListener('pointercancel', onPointerUp);
    element.removeEventListener('pointerleave', onPointerLeave);
    element.removeEventListener('wheel', onWheel);
  };
}
