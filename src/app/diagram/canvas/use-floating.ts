/** Positions a floating card over the page, avoiding DOM elements as they are currently laid out. */
import { useLayoutEffect, useState, type RefObject } from 'react';
import type { Box, Point } from '../../../drawing/geometry';
import { centreOf, placeCard, type PlacedCard } from './place-card';

/** The position is polled, because pan, zoom, scrolling and layout changes give no common notification. */
export const POLL_MS = 120;
export const NODE_SELECTOR = '.react-flow__node, [data-node]';

export interface FloatingAnchor {
  /** Ids of the nodes that must stay uncovered. */
  nodes: readonly string[];
  /** The card's anchor point; by default it is midway between the nodes. */
  at?: Point | null;
  /** The card may cover that point. */
  liesOn?: boolean;
  /** A CSS selector for other elements that must stay uncovered. */
  keeps: string;
}

export function boxOf(element: Element): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/** The DOM element of a node, preferring the one in the ring view. */
export function elementOf(id: string): Element | null {
  const selector = `:is(${NODE_SELECTOR})[data-id="${CSS.escape(id)}"]`;
  return document.querySelector(`[aria-label="Cluster"] ${selector}`) ?? document.querySelector(selector);
}

/** The stage page scales the diagram up, and floating cards are scaled with it. */
export function stageScale(): number {
  return Math.max(1, Number(document.querySelector('[data-scale]')?.getAttribute('data-scale') ?? 1));
}

function measure(card: HTMLElement, { nodes, at, liesOn, keeps }: FloatingAnchor) {
  card.style.setProperty('--scale', String(stageScale()));
  const ends = nodes.flatMap((id) => elementOf(id) ?? []).map(boxOf);
  const mean = (axis: 'x' | 'y'): number =>
    ends.reduce((sum, end) => sum + centreOf(end)[axis], 0) / ends.length;
  return {
    size: { ...boxOf(card), x: 0, y: 0 },
    room: { width: innerWidth, height: innerHeight },
    wire: at ? [at] : ends.length > 0 ? [{ x: mean('x'), y: mean('y') }] : [],
    ends: [...ends, ...[...document.querySelectorAll(keeps)].map(boxOf)],
    others: [],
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
      setPlaced(placeCard(measured.size, measured));
    };
    reposition();
    const timer = setInterval(reposition, POLL_MS);
    return () => {
      clearInterval(timer);
    };
  }, [card, getAnchor]);
  return placed;
}
