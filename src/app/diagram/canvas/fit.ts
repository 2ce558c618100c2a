/** The pan and zoom at which a diagram fits its canvas, and requests to return to them. */
import { create } from 'zustand';
import type { Size } from '../../../drawing/geometry';

/** No layout is wider. In an area that exceeds this size both ways, the diagram is scaled up. */
const FULL_SIZE: Size = { width: 1216, height: 430 };
/** Below the zoom at which cards show their node's internal state. */
const MAX_ZOOM = 1.65;

/** The size of the layout, with the zoom and the offset that centre it in the area. */
export interface FittedArea extends Size {
  zoom: number;
  left: number;
}

export function fitArea(area: Size): FittedArea {
  const zoom = Math.max(1, Math.min(MAX_ZOOM, area.width / FULL_SIZE.width, area.height / FULL_SIZE.height));
  const width = Math.min(area.width, FULL_SIZE.width);
  return {
    width,
    height: Math.floor(area.height / zoom),
    zoom,
    left: Math.round((area.width - width * zoom) / 2),
  };
}

/** The number of requests so far. */
export const useFitRequests = create<{ count: number }>(() => ({ count: 0 }));

export function requestFit(): void {
  useFitRequests.setState(({ count }) => ({ count: count + 1 }));
}
