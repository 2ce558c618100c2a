/** Zones are places of nodes. Links between them are longer, and an input may name one in place of its nodes. */
import { actionSpec, parseSides, type Input } from '../kernel/input';
import type { Scenario, ScenarioLink, ScenarioNode } from './types';

type Placed = readonly Pick<ScenarioNode, 'id' | 'zone'>[];

/** The same inputs on nodes: `crash east` becomes a crash of each node there, and a partition lists them. */
export function inZones(nodes: Placed, inputs: readonly Input[]): Input[] {
  const idsOf = (name: string): string[] => {
    const there = nodes.filter(({ zone }) => zone === name);
    return there.length > 0 ? there.map(({ id }) => id) : [name];
  };
  return inputs.flatMap((input) => {
    const aim = actionSpec(input.action)?.target;
    const sides = aim === 'sides' || aim === 'any' ? parseSides(input.target) : null;
    if (sides?.flat().some((name) => idsOf(name)[0] !== name))
      return { ...input, target: sides.map((side) => side.flatMap(idsOf).join(',')).join(' | ') };
    if (aim !== 'node' && aim !== 'any') return input;
    return idsOf(input.target).map((target, i) => ({
      ...input,
      target,
      id: i > 0 ? `${input.id}-${i}` : input.id,
    }));
  });
}

/** The links of a scenario, with the delay between zones. A node without a zone is near to all. */
export function acrossZones({ nodes, links, zoneLatencyMs }: Scenario): readonly ScenarioLink[] {
  if (!zoneLatencyMs) return links;
  const zones = new Map(nodes.map(({ id, zone }) => [id, zone]));
  return links.map((link) => {
    const [a, b] = link.between.map((id) => zones.get(id));
    return a && b && a !== b ? { ...link, latencyMs: (link.latencyMs ?? 0) + zoneLatencyMs } : link;
  });
}
