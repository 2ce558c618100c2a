/** Finds where the selection is on screen. */
import { groupOfNode } from '../../state/run/nodes';
import { select, useLab, type Selection } from '../../state/run/store';
import { around } from '../../../drawing/widgets/marks';
import type { Box, Point } from '../../../drawing/geometry';
import { centreOf } from './place-card';
import { boxOf, elementOf, NODE_SELECTOR } from './use-floating';

export type NodeOrLink = Exclude<Selection, { kind: 'message' }>;

export interface Anchor {
  /** The element that shows the selection; null when the selection is only a spot in a drawing. */
  element: Element | null;
  box: Box;
  pointer: Point | null;
}

/** The size of the box that stands for a spot in a drawing. */
const SPOT_SIZE = 32;

export function keyOf(selection: NodeOrLink): string {
  return selection.kind === 'node' ? selection.id : `${selection.from} ${selection.to}`;
}

interface Pointer {
  clientX: number;
  clientY: number;
}

function selectClicked(selection: NodeOrLink, element: Element, event: Pointer, spot: Box | null): void {
  const { x, y, width, height } = boxOf(element);
  const share = { x: (event.clientX - x) / (width || 1), y: (event.clientY - y) / (height || 1) };
  // A click that comes from a key has no position.
  const hasPosition = event.clientX !== 0 || event.clientY !== 0;
  select(selection, { element, share: hasPosition ? share : null, spot });
}

/** Selects a node by its card or button. The action bar appears beside that element. */
export function selectElement(id: string, element: Element, event: Pointer): void {
  selectClicked({ kind: 'node', id }, element, event, null);
}

/**
 * Selects what a drawing shows under the pointer. The action bar appears beside that spot, even if the thing moves.
 * @param thing its element, where it has one that the bar should leave free
 */
export function selectSpot(selection: NodeOrLink, drawing: Element, event: Pointer, thing?: Element): void {
  const { clientX: x, clientY: y } = event;
  const box = thing ? boxOf(thing) : around({ x, y }, SPOT_SIZE);
  selectClicked(selection, drawing, event, { ...box, x: box.x - x, y: box.y - y });
}

function memberSelector(id: string): string {
  return `[data-member="${CSS.escape(id)}"]`;
}

/** Selects another member of a group. The action bar goes to that member, or to the card that draws it. */
export function selectMember(id: string): void {
  const element = document.querySelector(memberSelector(id))?.closest(NODE_SELECTOR);
  select({ kind: 'node', id }, element ? { element, share: null, spot: null } : undefined);
}

/** The card or button of a node, or else the card of its group. */
function drawnNode(id: string): Element | null {
  const group = groupOfNode(useLab.getState(), id);
  return (
    elementOf(id) ??
    elementOf(group) ??
    document.querySelector(`[data-selects="${CSS.escape(id)}"], ${memberSelector(id)}`)
  );
}

function linkMiddle(from: string, to: string): Point | null {
  const edge = document.querySelector(`.react-flow__edge[data-id="${CSS.escape(`${from} ${to}`)}"] path`);
  if (edge instanceof SVGPathElement) {
    const { x, y } = edge.getPointAtLength(edge.getTotalLength() / 2);
    return new DOMPoint(x, y).matrixTransform(edge.getScreenCTM() ?? undefined);
  }
  const [a, b] = [from, to].map(drawnNode).map((end) => end && centreOf(boxOf(end)));
  return a && b ? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 } : null;
}

function spotAt(point: Point): Anchor {
  return { element: null, box: around(point, SPOT_SIZE), pointer: { x: point.x, y: point.y } };
}

/** The place that was clicked, or else where the selection is drawn, or else the lower edge of the views. */
export function findAnchor(selection: NodeOrLink): Anchor {
  const click = useLab.getState().selectionClick;
  if (click && click.element.getClientRects().length > 0) {
    const { element, share, spot } = click;
    const box = boxOf(element);
    const pointer = share && { x: box.x + share.x * box.width, y: box.y + share.y * box.height };
    if (!spot || !pointer) return { element, box, pointer };
    return { element: null, box: { ...spot, x: pointer.x + spot.x, y: pointer.y + spot.y }, pointer };
  }
  const element = selection.kind === 'node' ? drawnNode(selection.id) : null;
  if (element) return { element, box: boxOf(element), pointer: null };
  const middle = selection.kind === 'link' ? linkMiddle(selection.from, selection.to) : null;
  if (middle) return spotAt(middle);
  const views = boxOf(document.querySelector('[data-fit]') ?? document.body);
  return spotAt({ x: centreOf(views).x, y: views.y + views.height });
}
