/** Hit testing for the sequence diagram: finds the event or lifeline at a position. Pure. */
import { POINT_KIND } from '../../../protocol/space-time';
import { segmentOf } from './flights';
import { distanceToSegment, timeToY, yToTime, type Viewport } from './geometry';
import type { SpaceTimeScene } from './scene';
import {
  flightAt,
  flightsIn,
  pointAt,
  pointsIn,
  isFlightVisible,
  eventOfPoint,
  eventsOfFlight,
  type LifelineEvent,
} from './rows';

const HIT_RADIUS_PX = 8;
/** A point has priority over lines that end there, up to this additional distance. */
const POINT_BONUS_PX = 3;

/** The event nearest to a position. For a message, this is its sending or its end. */
export function hitTestEvent(
  viewport: Viewport,
  scene: SpaceTimeScene,
  x: number,
  y: number,
): LifelineEvent | null {
  const { data, nowUs } = scene;
  if (!data) return null;
  const fromUs = yToTime(viewport, y - HIT_RADIUS_PX);
  const toUs = Math.min(nowUs, yToTime(viewport, y + HIT_RADIUS_PX));
  let best: LifelineEvent | null = null;
  let nearest = HIT_RADIUS_PX;
  const [from, to] = pointsIn(data, fromUs, toUs);
  for (let row = from; row < to; row++) {
    const px = viewport.xs[pointAt(data, row, 'node')] ?? NaN;
    const local = pointAt(data, row, 'kind') === POINT_KIND.local;
    if (Number.isNaN(px) || (local && scene.filter.collapsed)) continue;
    const distance =
      Math.hypot(x - px, y - timeToY(viewport, pointAt(data, row, 'atUs'))) - (local ? 0 : POINT_BONUS_PX);
    if (distance >= nearest) continue;
    nearest = distance;
    best = eventOfPoint(data, row);
  }
  const [first, last] = flightsIn(data, fromUs, toUs, scene.longestUs);
  for (let row = first; row < last; row++) {
    if (!isFlightVisible(data, row, scene.filter) || flightAt(data, row, 'sentUs') > nowUs) continue;
    const segment = segmentOf(viewport, data, row, nowUs);
    if (!segment) continue;
    const { distance, along } = distanceToSegment(x, y, ...segment);
    if (distance >= nearest) continue;
    const { sent, ended } = eventsOfFlight(data, row, scene.nodes);
    const target = along > 0.5 ? (ended ?? sent) : (sent ?? ended);
    if (!target || target.atUs > nowUs) continue;
    nearest = distance;
    best = target;
  }
  return best;
}

/** The lifeline nearest to a position; −1 for none. */
export function laneAt(viewport: Viewport, x: number): number {
  return viewport.xs.findIndex((at) => Math.abs(at - x) <= viewport.laneWidth / 2);
}
