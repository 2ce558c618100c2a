/** Zones are places of nodes. Links between them are longer. */
import type { Scenario, ScenarioLink } from '../system/types';

/** The extra delay between two zones, in a drawing and in a file that leaves its delays out. */
export const ZONE_LATENCY_MS = 1;

/** The links of a scenario, with the delay between zones. A node without a zone is near to all. */
export function acrossZones({ nodes, links, zoneLatencyMs }: Scenario): readonly ScenarioLink[] {
  if (!zoneLatencyMs) return links;
  const zones = new Map(nodes.map(({ id, zone }) => [id, zone]));
  return links.map((link) => {
    const [a, b] = link.between.map((id) => zones.get(id));
    return a && b && a !== b ? { ...link, latencyMs: (link.latencyMs ?? 0) + zoneLatencyMs } : link;
  });
}
