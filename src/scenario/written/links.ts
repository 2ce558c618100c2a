/** The links of a written scenario: those that name groups, and those that it leaves out. */
import { applyKnobs } from '../model/build';
import type { Catalogue } from '../model/catalogue';
import { ZONE_LATENCY_MS } from '../model/zones';
import { LIMITS, linkForm } from '../formats/scenarios/schema';
import { membersByName, pairsOf, type Pair } from '../formats/scenarios/short-form';
import type { Scenario, ScenarioLink, ScenarioNode } from '../system/types';
import { soundFields } from './form';
import { rightName } from './meant';
import type { Mistake } from './mistakes';
import { namesOf } from './node-mistakes';

const DELAY_MS = { fromClients: 20, inside: 1 };

/** Entries with no, one and two groups can each name every pair once. */
const MOST_PAIRS = 3 * LIMITS.links;

/**
 * A link for each pair of members. Where two entries join the same nodes, the one that names fewer groups counts.
 * @returns null as soon as they repeat too many pairs
 */
export function linksOf(
  written: readonly unknown[],
  nodes: readonly ScenarioNode[],
): { links: ScenarioLink[]; mistakes: Mistake[] } | null {
  const [names, ids] = [namesOf(nodes), new Set(nodes.map(({ id }) => id))];
  const entries = written.flatMap((value, index) => {
    const { between, ...nature } = soundFields(linkForm, value);
    const made: ScenarioLink[] = [];
    return between
      ? { between, nature, index, made, groups: between.filter((end) => !ids.has(end)).length }
      : [];
  });
  const mistakes = entries.flatMap(({ between, index }) => wrongEnds(between, index, names));
  /** For each direction, the number of groups in the entry that has made it. */
  const taken = new Map<string, number>();
  const members = membersByName(nodes);
  let count = 0;
  for (const { between, nature, index, made, groups } of entries.toSorted((a, b) => a.groups - b.groups)) {
    for (const [a, b] of pairsOf({ between, ...nature }, members)) {
      if (++count > MOST_PAIRS) return null;
      if (!ids.has(a) || !ids.has(b)) continue;
      const ways: Pair[] = [[a, b], ...(nature.oneWay ? [] : [[b, a] as const])];
      if (ways.some((way) => taken.get(way.join()) === groups) || (a === b && !nature.oneWay)) {
        const says = a === b ? `A link joins ${a} to itself.` : `There are two links from ${a} to ${b}.`;
        mistakes.push({
          says,
          path: ['links', index],
          right: () => 'Leave this one out: a link goes both ways.',
        });
        break;
      }
      const free = ways.filter((way) => !taken.has(way.join()));
      if (free.length === 0) continue;
      for (const way of free) taken.set(way.join(), groups);
      made.push({ between: free[0], ...nature, ...(free.length < ways.length && { oneWay: true }) });
    }
  }
  return { links: entries.flatMap(({ made }) => made), mistakes };
}

function wrongEnds(between: Pair, index: number, names: readonly string[]): Mistake[] {
  return between.flatMap((text, end) =>
    text
      .split(' ')
      .filter((name) => !names.includes(name))
      .map((name) => ({
        says: `A link ${end === 0 ? 'starts' : 'ends'} at ${name}, which is no node or group.`,
        path: ['links', index, 'between', end],
        right: () => rightName(name, names),
      })),
  );
}

/** Adds the links that the references need. Each link gets a stated delay, so a saved copy gives the same run. */
export function withAllLinks(catalogue: Catalogue, scenario: Scenario, hasDefaultDelays: boolean): Scenario {
  const delayMs = hasDefaultDelays ? DELAY_MS : { fromClients: 0, inside: 0 };
  const clients = new Set(
    scenario.nodes.filter(({ kind }) => catalogue.kind(kind)?.isSource).map(({ id }) => id),
  );
  const stated = applyKnobs(catalogue, scenario, {}).links;
  const links = stated.map((link) => ({
    ...link,
    latencyMs:
      link.latencyMs ?? delayMs[link.between.some((id) => clients.has(id)) ? 'fromClients' : 'inside'],
  }));
  const leavesDelaysOut = hasDefaultDelays && stated.some(({ latencyMs }) => latencyMs === undefined);
  const hasZones = scenario.nodes.some(({ zone }) => zone);
  return { ...(leavesDelaysOut && hasZones && { zoneLatencyMs: ZONE_LATENCY_MS }), ...scenario, links };
}
