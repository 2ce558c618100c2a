/** Checks a short form that is being read. A page that only writes one does not load this. */
import type { ScenarioLink, ScenarioNode } from '../../system/types';
import { membersByName, pairsOf, type ShortNode } from './short-form';

/** A link for each pair of members; null as soon as there are more than `most`. */
export function expandLinks(
  links: readonly ScenarioLink[],
  nodes: readonly ScenarioNode[],
  most: number,
): ScenarioLink[] | null {
  const members = membersByName(nodes);
  const all: ScenarioLink[] = [];
  for (const link of links)
    for (const between of pairsOf(link, members)) if (all.push({ ...link, between }) > most) return null;
  return all;
}

export interface GroupMistake {
  field: string;
  says: string;
  /** A sentence on what would be right. */
  right: string;
}

/** The fields of an entry that do not fit its count. */
export function groupMistakes(entry: Omit<ShortNode, 'at'>): GroupMistake[] {
  const { id, count, zone } = entry;
  const mistakes = (['firstNumber', 'atStep'] as const)
    .filter((field) => count === undefined && entry[field] !== undefined)
    .map((field) => ({ field, says: `${id} has ${field}, but no count.`, right: 'Give it a count.' }));
  if (typeof zone !== 'object' || zone.length <= (count ?? 1)) return mistakes;
  const right = `Give it a count of at least ${zone.length}.`;
  return [...mistakes, { field: 'zone', says: `${id} has too few members for its zones.`, right }];
}
