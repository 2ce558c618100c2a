/** Keeps the buttons at the clients' cards, in whichever view they are drawn. */
import { useEffect, useState, type RefObject } from 'react';
import type { Box, Point } from '../../../drawing/geometry';
import { boxOf } from '../canvas/use-floating';
import { inflateBox } from '../../../drawing/layout/boxes';
import { findClientAnchors, neighboursOf, obstaclesIn, type ClientAnchor } from './measure';
import { isUncovered, placeButton, REACH } from './place';
import { pollWhileChanging } from './poll-changes';

export interface ButtonPlace {
  clients: string[];
  /** Relative to the area of the views. */
  box: Box;
  /** There was no free place, so none is searched until the layout changes. */
  isCrowded: boolean;
}

/** A button without a card may go further to find room. */
const CORNER_REACH = 360;

function relativeTo({ x, y }: Point, box: Box): Box {
  return { ...box, x: Math.round(box.x - x), y: Math.round(box.y - y) };
}

/** @param previous places to keep unless they cover something, so that the buttons do not wander */
function placeAll(
  area: Element,
  anchors: readonly ClientAnchor[],
  previous: readonly ButtonPlace[],
): ButtonPlace[] {
  const origin = boxOf(area);
  const obstaclesByView = new Map<Element, Box[]>();
  return anchors.map((anchor, i) => {
    const { view, card, clients } = anchor;
    const obstacles = obstaclesByView.get(view) ?? obstaclesIn(area, view);
    const isFree = (place: Box): boolean => isUncovered(inflateBox(place, -1), obstacles);
    const kept = previous[i] && relativeTo({ x: -origin.x, y: -origin.y }, previous[i].box);
    const box =
      kept && (previous[i]?.isCrowded || isFree(kept))
        ? kept
        : placeButton(
            { room: inflateBox(boxOf(view), -1), card, obstacles, avoided: neighboursOf(anchor) },
            anchor.element ? REACH : CORNER_REACH,
          );
    obstaclesByView.set(view, [...obstacles, box]);
    return { clients, box: relativeTo(origin, box), isCrowded: !isFree(box) };
  });
}

export function useButtonPlaces(
  layer: RefObject<HTMLElement | null>,
  clients: readonly string[],
): ButtonPlace[] {
  const [places, setPlaces] = useState<ButtonPlace[]>([]);
  useEffect(() => {
    const area = layer.current?.parentElement;
    if (!area) return;
    let last = { layout: '', places: [] as ButtonPlace[] };
    return pollWhileChanging(area, (endsRound) => {
      const anchors = findClientAnchors(area, clients);
      const layout = JSON.stringify([
        anchors.map((one) => [
          one.clients,
          relativeTo(boxOf(area), one.card),
          one.view.clientWidth,
          one.view.clientHeight,
        ]),
        area.querySelectorAll('[data-loading], [data-replay]').length,
      ]);
      const isSameLayout = layout === last.layout;
      const isInUse = layer.current?.querySelector(':hover, [aria-expanded="true"]');
      // Measuring all text costs more than finding the cards, so it is done once a round.
      if (isSameLayout && (isInUse || !endsRound)) return;
      const next = placeAll(area, anchors, isSameLayout ? last.places : []);
      if (last.layout === '' || JSON.stringify(next) !== JSON.stringify(last.places)) setPlaces(next);
      last = { layout, places: next };
    });
  }, [layer, clients]);
  return places;
}
