/** Puts a system that the builder has not arranged into lanes. */
import { specOf, type Kinds } from '../../../builder/kinds';
import { arranged, byFlow, isArranged, lanesOf } from '../../../builder/lanes';
import { drawnLinks } from '../../../builder/links';
import { cardsOf } from '../../../scenario/cards/cards';
import { drawingOf } from '../../../scenario/system/drawn-grid';
import type { Lab } from '../../../scenario/lab/types';
import type { Scenario } from '../../../scenario/system/types';
import { findGroups, neighboursOf } from '../../../drawing/layout/groups';
import { findLanes } from '../../../drawing/layout/lanes';

/**
 * Arranges a scenario from a lab or a file in the lanes that it has while it runs, or by request flow if links would
 * point backwards there. Only positions change, and they do not affect the simulation.
 */
export function arrangeInLanes(kinds: Kinds, scenario: Scenario): Scenario {
  if (isArranged(scenario)) return scenario;
  const nodes = cardsOf(scenario).map(({ name, front }) => ({
    id: name,
    at: front.at,
    isSource: specOf(kinds, front).isSource ?? false,
    present: true,
  }));
  const links = drawnLinks(kinds, scenario);
  const spots = [...findLanes(nodes, links, findGroups(nodes, neighboursOf(nodes, links), [])).positions];
  const laneOf = new Map(spots.map(([name, { lane }]) => [name, lane]));
  if (links.some(({ from, to }) => (laneOf.get(from) ?? 0) >= (laneOf.get(to) ?? 0)))
    return byFlow(scenario, links);
  spots.sort(([, a], [, b]) => a.lane - b.lane || a.order - b.order);
  const lanes = [...new Set(spots.map(([, { lane }]) => lane))];
  return arranged(
    scenario,
    lanes.map((lane) => spots.filter(([, spot]) => spot.lane === lane).map(([name]) => name)),
  );
}

/** The positions at which the builder shows a file. The nodes of a protocol keep the places that their file gives. */
export function drawingOfFile(kinds: Kinds, scenario: Scenario): Lab['drawing'] {
  if (!cardsOf(scenario).every(({ part }) => part)) return undefined;
  const inLanes = arrangeInLanes(kinds, scenario);
  return drawingOf(arranged(inLanes, lanesOf(inLanes)));
}
