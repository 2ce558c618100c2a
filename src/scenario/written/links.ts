/** The links of a written scenario: those that name groups, and those that it leaves out. */
import { applyKnobs } from '../build';
import type { Catalogue } from '../catalogue';
import { linkForm } from '../schema';
import { MOST_LINKS, type Scenario, type ScenarioLink, type ScenarioNode } from '../types';
import { soundFields } from './form';
import { rightName } from './meant';
import type { Mistake } from './mistakes';
import { namesOf } from './node-mistakes';

const DELAY_MS = { fromClients: 20, inside: 1 };

type Pair = ScenarioLink['between'];

/**
 * A link for each pair of members. Where two entries join the same nodes, the one that names fewer groups counts.
 * @returns null as soon as there are too many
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
  let count = 0;
  for (const { between, nature, index, made, groups } of entries.toSorted((a, b) => a.groups - b.groups)) {
    for (const [a, b] of pairsOf(between, nature.oneWay === true, nodes)) {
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
      if (++count > MOST_LINKS) return null;
      for (const way of free) taken.set(way.join(), groups);
      made.push({ between: free[0], ...nature, ...(free.length < ways.length && { oneWay: true }) });
    }
  }
  return { links: entries.flatMap(({ made }) => made), mistakes };
}

function wrongEnds(between: Pair, index: number, names: readonly string[]): Mistake[] {
  return between.flatMap((name, end) => {
    const says = `A link ${end === 0 ? 'starts' : 'ends'} at ${name}, which is no node or group.`;
    return names.includes(name)
      ? []
      : { says, path: ['links', index, 'between', end], right: () => rightName(name, names) };
  });
}

function* pairsOf(between: Pair, isOneWay: boolean, nodes: readonly ScenarioNode[]): Generator<Pair> {
  const [from, to] = between.map((name) => [
    ...new Set(nodes.filter(({ id, group }) => id === name || group === name).map(({ id }) => id)),
  ]);
  const isWithin = between[0] === between[1];
  if (isWithin && from.includes(between[0])) yield between;
  for (const [i, a] of from.entries())
    for (const b of to.slice(isWithin && !isOneWay ? i : 0)) if (a !== b) yield [a, b];
}

/** Adds the links that the references need, with the usual delays. @throws ScenarioProblem when they are too many */
export function withDefaultDelays(catalogue: Catalogue, scenario: Scenario): Scenario {
  const clients = new Set(
    scenario.nodes.filter(({ kind }) => catalogue.kind(kind)?.isSource).map(({ id }) => id),
  );
  const links = applyKnobs(catalogue, scenario, {}).links.map((link) => ({
    ...link,
    latencyMs:
      link.latencyMs ?? DELAY_MS[link.between.some((id) => clients.has(id)) ? 'fromClients' : 'inside'],
  }));
  return { ...scenario, links };
}
