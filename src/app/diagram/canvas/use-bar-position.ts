/** Keeps the action bar beside the selection, as the page is laid out now. */
import { useLayoutEffect, type RefObject } from 'react';
import { findAnchor, type Anchor, type NodeOrLink } from './anchor';
import type { Box } from '../../../drawing/geometry';
import { placeBar, type BarSurroundings } from './place-bar';
import { nearestPointIn } from './place-card';
import { boxOf, NODE_SELECTOR, POLL_MS, stageScale } from './use-floating';

const CONTROLS = 'button, a[href], input, summary, [role="slider"]';
/** No other view shows its transitions. */
const STATE_MACHINE = '[data-panel="statechart"]';
const SHEET = '[data-sheet]';
/** The top bar with its notices, the narration, the charts, and a phone's sheet. */
const PAGE_PARTS = `header:not(main *), [aria-label="What happens"], [aria-label="Charts"], ${SHEET}`;
/** These move while the selection stays: the next message, and the selected member within its group's card. */
const MOVING = '[data-letter], [data-member][data-selected]';
/** The upper left part of a card, which has the node's name. */
const NAME = { width: 150, height: 34 };
/** Beyond this, the bar on the stage would hide much of the diagram. */
const MAX_SCALE = 1.5;

function boxesMatching(selector: string, except?: Element | null): Box[] {
  return [...document.querySelectorAll(selector)]
    .filter((one) => one !== except && !one.closest('[data-selection-bar]'))
    .map(boxOf)
    .filter(({ width }) => width > 0);
}

function obstaclesAround({
  element,
  box,
}: Anchor): Pick<BarSurroundings, 'essential' | 'important' | 'others'> {
  const nameOf = (card: Box): Box => ({
    ...card,
    width: Math.min(card.width, NAME.width * stageScale()),
    height: Math.min(card.height, NAME.height * stageScale()),
  });
  const others = boxesMatching(NODE_SELECTOR, element);
  return {
    // A small element is read as a whole.
    essential: [box.height < 3 * nameOf(box).height ? box : nameOf(box), ...boxesMatching(MOVING)],
    important: [
      ...boxesMatching(`${CONTROLS}, ${PAGE_PARTS}, ${STATE_MACHINE}`, element),
      ...[...others, ...boxesMatching('[data-member]')].map(nameOf),
    ],
    others,
  };
}

/** A card can be dragged out of its view. The bar then waits at the view's edge. */
function withinView(anchor: Anchor): Anchor {
  const view = anchor.element?.closest('.react-flow');
  if (!view) return anchor;
  const { box, pointer } = anchor;
  const bounds = boxOf(view);
  const from = nearestPointIn(bounds, box);
  const to = nearestPointIn(bounds, { x: box.x + box.width, y: box.y + box.height });
  return {
    ...anchor,
    box: { ...from, width: to.x - from.x, height: to.y - from.y },
    pointer: pointer && nearestPointIn(bounds, pointer),
  };
}

/** Sets the bar's position directly, so that it follows a scrolling page without rendering. */
export function useBarPosition(bar: RefObject<HTMLElement | null>, selection: NodeOrLink): void {
  useLayoutEffect(() => {
    const element = bar.current;
    if (!element) return;
    let last: { inputs: string; target: Box; placed: Box } | null = null;
    const reposition = (): void => {
      element.style.setProperty('--scale', String(Math.min(MAX_SCALE, stageScale())));
      const anchor = withinView(findAnchor(selection));
      const [{ box: target, pointer }, { width, height }] = [anchor, boxOf(element)];
      const window = { width: document.documentElement.clientWidth, height: innerHeight };
      const inputs = JSON.stringify([
        target,
        Math.round(width),
        Math.round(height),
        window,
        boxesMatching(`${MOVING}, ${SHEET}, ${STATE_MACHINE}`),
      ]);
      if (inputs === last?.inputs) return;
      const isSameTarget = last && Math.hypot(last.target.x - target.x, last.target.y - target.y) < 1;
      const previous = isSameTarget ? last?.placed : undefined;
      const placed = placeBar(
        { width, height },
        { window, target, pointer, previous, ...obstaclesAround(anchor) },
      );
      last = { inputs, target, placed };
      Object.assign(element.style, { left: `${placed.x}px`, top: `${placed.y}px` });
    };
    reposition();
    // The selection can change the diagram's layout, which React Flow applies after this effect.
    const frame = requestAnimationFrame(reposition);
    const timer = setInterval(reposition, POLL_MS);
    const observer = new ResizeObserver(reposition);
    observer.observe(element);
    addEventListener('scroll', reposition, true);
    return () => {
      cancelAnimationFrame(frame);
      clearInterval(timer);
      observer.disconnect();
      removeEventListener('scroll', reposition, true);
    };
  }, [bar, selection]);
}
