/** Finds the element under the pointer. */
import type { MouseEvent } from 'react';
import { LINK_FRAME_STRIDE, MESSAGE_STRIDE } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { useLab, type Selection } from '../../state/run/store';
import { messageProgress } from '../../../drawing/diagram/draw';
import { pointOnTrack, type Point } from '../../../drawing/geometry';
import type { Scene } from '../../../drawing/diagram/scene';

/**
 * The node or link that a DOM element belongs to.
 * @param message the message under the pointer, if any. It takes priority over its link
 */
export function selectionAt(element: Element, message: MessageSelection | null = null) {
  const attribute = (selector: string, name: string) => element.closest(selector)?.getAttribute(name);
  const id = attribute('[data-member]', 'data-member') ?? attribute('.react-flow__node', 'data-id');
  if (typeof id === 'string') return { kind: 'node', id } as const;
  if (message) return message;
  const edge = attribute('[data-link]', 'data-link') ?? attribute('.react-flow__edge', 'data-id');
  return typeof edge === 'string' ? linkOf(edge) : null;
}

/** The link that an edge of the diagram stands for. */
export function linkOf(edgeId: string) {
  const [from = '', to = ''] = edgeId.split(' ');
  return { kind: 'link', from, to } as const;
}

/** A message in flight, by its link and its sequence number on that link. */
type MessageSelection = Extract<Selection, { kind: 'message' }>;

/** The position at which a menu opens: at the pointer, or in the middle of the focused element. */
export function menuPosition(event: MouseEvent): Point {
  if (event.clientX !== 0 || event.clientY !== 0) return { x: event.clientX, y: event.clientY };
  const bounds = (event.target as Element).getBoundingClientRect();
  return { x: bounds.left + bounds.width / 2, y: bounds.top + bounds.height / 2 };
}

/** Tells whether a menu was requested with a pointer and not with a key. */
export function isFromPointer({ button, ctrlKey }: MouseEvent): boolean {
  return button === 2 || ctrlKey;
}

/** Converts a window position to an element's own pixels. They differ on the stage page, which scales the diagram. */
export function toLocalPoint(element: HTMLElement, { x, y }: Point): Point {
  const { left, top, width } = element.getBoundingClientRect();
  const scale = width / element.offsetWidth;
  return { x: (x - left) / scale, y: (y - top) / scale };
}

/** A message that crosses its link in less wall-clock time is too fast to click. */
const MIN_CLICKABLE_US = 150_000;

/**
 * The message in flight nearest to a canvas position, within `radius`. During playback only messages slow enough to
 * click count, and at half the distance, so that a near miss selects the link.
 */
export function nearestMessage(scene: Scene, at: Point, radius: number) {
  const frame = controller.frames.drawn;
  if (frame?.detail !== 'single' || frame.links.length / LINK_FRAME_STRIDE !== scene.tracks.length)
    return null;
  let nearestHit: MessageSelection | null = null;
  const { life, speed } = useLab.getState();
  const isMoving = life === 'running';
  let nearestDistance = isMoving ? radius / 2 : radius;
  const position = { x: 0, y: 0 };
  for (let row = 0; row < frame.messages.length / MESSAGE_STRIDE; row++) {
    const link = frame.messages[row * MESSAGE_STRIDE] ?? 0;
    const track = scene.tracks[link];
    const spanUs =
      (frame.messages[row * MESSAGE_STRIDE + 3] ?? 0) - (frame.messages[row * MESSAGE_STRIDE + 2] ?? 0);
    if (!track || (isMoving && spanUs < MIN_CLICKABLE_US * speed)) continue;
    pointOnTrack(track, messageProgress(frame, row), position);
    const distance = Math.hypot(position.x - at.x, position.y - at.y);
    if (distance >= nearestDistance) continue;
    nearestDistance = distance;
    nearestHit = { kind: 'message', link, number: frame.messages[row * MESSAGE_STRIDE + 1] ?? 0 };
  }
  return nearestHit;
}
