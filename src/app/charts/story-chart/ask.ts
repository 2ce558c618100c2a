/** The queries for the data of the story chart. Pure. */
import type { Opened, StoryAsk } from '../../../protocol/messages';
import { askFor } from '../time-axis';
import { axisAround, pointUsOf, type Axis, type AxisNeeds } from './axis';
import type { Subject } from './subject';

export function storyAsk(
  axis: Axis,
  { lanes, counted, staged }: Subject,
  clients: string[] | null,
): StoryAsk {
  const { columnUs } = axis;
  return {
    ...askFor(axis),
    stepUs: pointUsOf(axis),
    columnUs,
    lanes,
    clients,
    counted,
    sinceUs: staged?.now.atUs,
  };
}

/** The same query for the other run of a beat or a mend. The system without a mend lacks some parts of the lanes. */
export function ghostAsk(ask: StoryAsk, { ghost, staged }: Subject): StoryAsk {
  return ghost ? { ...ask, counted: ghost.counted, foundUs: staged?.toldUs } : { ...ask, lanes: [] };
}

/** The clients in the picture, when it is limited to some: chart and cards count the same. */
export function clientsAmong(nodes: Opened['nodes'], cards?: readonly string[] | null): string[] | null {
  const clients = nodes.filter(
    ({ id, group, isSource }) => isSource && (cards?.includes(id) || cards?.includes(group)),
  );
  return clients.length > 0 ? clients.map(({ id }) => id) : null;
}

/** The axis of the beat on screen; null without one, or once the playhead has left it. */
export function beatAxis(
  { staged, longestUs }: Subject,
  where: Pick<AxisNeeds, 'playheadUs' | 'width'>,
): Axis | null {
  return staged && axisAround({ fromUs: staged.now.atUs, toUs: staged.now.atUs + longestUs }, where);
}
