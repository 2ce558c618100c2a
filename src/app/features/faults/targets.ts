/**
 * Finds the nodes that the open views draw. A view takes part in the fault tools by marking its elements: a node's
 * button has `data-selects`, a node inside a card has `data-member`, and any other shape lists its ids in `data-draws`.
 */
import type { Box, Point } from '../../../drawing/geometry';
import { toLocalPoint } from '../../diagram/canvas/hit';
import { presentNodes } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';

const MARKED = '[data-draws], [data-member], [data-selects]';
/** Less than this of a shape is too little to aim at. */
const MIN_VISIBLE_PX = 4;

export interface Target {
  /** One node, or the members of a collapsed group. */
  ids: readonly string[];
  /** The id of the view that draws it. */
  view: string;
  /** In the coordinates of the element that holds the views. */
  box: Box;
  isRound: boolean;
}

/** The member that a group's card shows comes first. */
function idsOf(element: Element): string[] {
  const { draws, member, selects } = (element as HTMLElement | SVGElement).dataset;
  const shown = element.querySelector('[data-shown]')?.getAttribute('data-shown');
  const ids = (draws ?? member ?? selects ?? '').split(' ');
  return ids.toSorted((a, b) => Number(b === shown) - Number(a === shown));
}

function viewOf(element: Element | undefined): string {
  return element?.closest('[data-panel]')?.getAttribute('data-panel') ?? '';
}

/** Where a view draws a node several times, the shape with the lowest rank is its target. */
function rankOf(element: Element): number {
  if (element.matches('[data-draws]')) return 1;
  const card = element.closest('[data-draws]');
  return card && idsOf(element).every((id) => idsOf(card).includes(id)) ? 0 : 2;
}

/** The part of an element that is not scrolled or panned out of its view. */
function visibleBox(element: Element, views: HTMLElement): Box | null {
  let { left, top, right, bottom } = element.getBoundingClientRect();
  for (let parent = element.parentElement; parent && parent !== views; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow === 'visible') continue;
    const edge = parent.getBoundingClientRect();
    [left, top] = [Math.max(left, edge.left), Math.max(top, edge.top)];
    [right, bottom] = [Math.min(right, edge.right), Math.min(bottom, edge.bottom)];
  }
  if (Math.min(right - left, bottom - top) < MIN_VISIBLE_PX) return null;
  const [from, to] = [toLocalPoint(views, { x: left, y: top }), toLocalPoint(views, { x: right, y: bottom })];
  return { ...from, width: to.x - from.x, height: to.y - from.y };
}

/** One target for each node in each view, in the order of the views and then of the scenario. */
export function findTargets(views: HTMLElement): Target[] {
  const present = presentNodes(useLab.getState());
  const orderOf = ({ ids }: Target): number => present.findIndex((id) => ids.includes(id));
  return [...views.querySelectorAll(':scope > [data-panel]')].flatMap((panel) => {
    const remaining = new Set(present);
    // The box of a path, such as a node's arcs on the hash ring, says nothing about where it is.
    return [...panel.querySelectorAll(`:is(${MARKED}):not(path)`)]
      .sort((a, b) => rankOf(a) - rankOf(b))
      .flatMap((element): Target[] => {
        const box = visibleBox(element, views);
        const ids = box ? idsOf(element).filter((id) => remaining.delete(id)) : [];
        if (!box || ids.length === 0) return [];
        return [{ ids, view: viewOf(panel), box, isRound: Math.abs(box.width - box.height) < 1 }];
      })
      .sort((a, b) => orderOf(a) - orderOf(b));
  });
}

/** The node of the topmost shape at a point of the window, even if it is not a target. A group's frame has none. */
export function nodesAt({ x, y }: Point): string[] {
  const shape = document.elementsFromPoint(x, y).find((element) => element.matches(MARKED));
  return presentNodes(useLab.getState()).filter((id) => shape && idsOf(shape).join() === id);
}

export function viewAt({ x, y }: Point): string {
  return viewOf(document.elementsFromPoint(x, y).find((element) => element.matches('[data-panel]')));
}
