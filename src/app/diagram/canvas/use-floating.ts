/** Positions a floating card over the page, avoiding DOM elements as they are currently laid out. */
import { useLayoutEffect, useState, type RefObject } from 'react';
import type { Box, Point } from './geometry';
import { centreOf, placeCard, type PlacedCard } from './place-card';

/** The position is polled, because pan, zoom, scrolling and layout changes give no common notification. */
const POLL_MS = 120;
const NODE_SELECTOR = '.react-flow__node, [data-node]';

export interface FloatingAnchor {
  /** Ids of the nodes that must stay uncovered. */
  nodes: readonly string[];
  /** The card's anchor point; by default it is midway between the nodes. */
  at?: Point | null;
  /** The card may cover that point. */
  liesOn?: boolean;
  /** A CSS selector for other elements that must stay uncovered. */
  keeps: string;
  /** The card stays within the view of its nodes, and avoids the other ones. Otherwise it has the whole window. */
  isInView?: boolean;
}

export function boxOf(element: Element): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/** The DOM element of a node, preferring the one in the ring view. */
function elementOf(id: string): Element | null {
  const selector = `:is(${NODE_SELECTOR})[data-id="${CSS.escape(id)}"]`;
  return document.querySelector(`[aria-label="Cluster"] ${selector}`) ?? document.querySelector(selector);
}

function measure(card: HTMLElement, { nodes, at, liesOn, keeps, isInView }: FloatingAnchor) {
  // The stage page scales the diagram up, so the card is scaled with it.
  const scale = Number(document.querySelector('[data-scale]')?.getAttribute('data-scale') ?? 1);
  card.style.setProperty('--scale', String(Math.max(1, scale)));
  const elements = nodes.flatMap((id) => elementOf(id) ?? []);
  const view = isInView ? elements[0]?.closest('section') : null;
  const room = view ? boxOf(view) : { x: 0, y: 0, width: innerWidth, height: innerHeight };
  const toLocal = <P extends Point>(one: P): P => ({ ...one, x: one.x - room.x, y: one.y - room.y });
  const boxesMatching = (selector: string): Box[] =>
    [...document.querySelectorAll(selector)].map(boxOf).map(toLocal);
  const ends = elements.map(boxOf).map(toLocal);
  const mean = (axis: 'x' | 'y'): number =>
    ends.reduce((sum, end) => sum + centreOf(end)[axis], 0) / ends.length;
  const wire = at ? [toLocal(at)] : ends.length > 0 ? [{ x: mean('x'), y: mean('y') }] : [];
  return {
    size: { ...boxOf(card), x: 0, y: 0 },
    room,
    wire,
    ends: [...ends, ...boxesMatching(keeps)],
    others: isInView ? boxesMatching(`${NODE_SELECTOR}, [aria-label="Cluster"] p`) : [],
    keepsTips: !liesOn,
  };
}

/**
 * The card's position in the window; null until it is measured.
 * @param getAnchor called before each measurement
 */
export function useFloating(
  card: RefObject<HTMLElement | null>,
  getAnchor: () => FloatingAnchor,
): PlacedCard | null {
  const [placed, setPlaced] = useState<PlacedCard | null>(null);
  useLayoutEffect(() => {
    let lastMeasured = '';
    const reposition = (): void => {
      const measured = card.current && measure(card.current, getAnchor());
      if (!measured || JSON.stringify(measured) === lastMeasured) return;
      lastMeasured = JSON.stringify(measured);
      const inWindow = <P extends Point>(one: P): P => ({
        ...one,
        x: one.x + measured.room.x,
        y: one.y + measured.room.y,
      });
      const { tie: leaderLine, ...box } = placeCard(measured.size, measured);
      setPlaced({ ...inWindow(box), tie: leaderLine && [inWindow(leaderLine[0]), inWindow(leaderLine[1])] });
    };
    reposition();
    const timer = setInterval(reposition, POLL_MS);
    return () => {
      clearInterval(timer);
    };
  }, [card, getAnchor]);
  return placed;
}
