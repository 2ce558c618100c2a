/** A registry of the topology diagram that is on screen, for image export. */
import type { Pen } from '../../../drawing/pens/pen';
import type { Diagram } from '../../../drawing/layout/types';
import type { Box } from '../../../drawing/geometry';
import type { Palette } from '../../../drawing/pens/colours';
import type { Scene } from '../../../drawing/diagram/scene';

/** The boxes of the cards, the colours, and the functions that draw the rest of the topology. */
export interface TopologyView {
  readonly boxes: ReadonlyMap<string, Box>;
  /** The current layout (`picture`) and its scene. */
  readonly placed: { picture: Diagram; scene: Scene } | null;
  readonly palette: Palette;
  cardElements: () => Iterable<Element>;
  drawInto: (pen: Pen) => void;
}

let registered: TopologyView | null = null;

/** The visible topology; null when the topology is not shown. */
export function shownTopology(): TopologyView | null {
  return registered;
}

export function showTopology(topology: TopologyView): void {
  registered = topology;
}

export function hideTopology(topology: TopologyView): void {
  if (registered === topology) registered = null;
}
