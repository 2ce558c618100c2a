/** All labs, found by their folders. The cards are loaded at once, each lab when it is opened. */
import type { Lab, LabCard } from '../scenario/lab/types';
import type { Scenario } from '../scenario/system/types';
import { formerRevisions } from './former-revisions';

const cards = import.meta.glob<LabCard>('./*/card.ts', { eager: true, import: 'card' });
const labs = import.meta.glob<Lab>(['./*/lab.ts', './outages/*/lab.ts'], { import: 'lab' });

export interface LabEntry extends LabCard {
  id: string;
}

/** Cards of all labs, in the order of the gallery within each family. */
export const labEntries: readonly LabEntry[] = Object.entries(cards)
  .map(([path, card]) => ({ id: path.split('/')[1], ...card }))
  .sort((a, b) => a.order - b.order || (a.id < b.id ? -1 : 1));

/** The cards of these labs, in this order. */
export function entriesOf(ids: readonly string[]): LabEntry[] {
  return ids.flatMap((id) => labEntries.filter((entry) => entry.id === id));
}

/** Loads a lab, or an outage as a lab; null when there is no lab with this id. */
export function loadLab(id: string): Promise<Lab> | null {
  const path = `./${id}/lab.ts`;
  return Object.hasOwn(labs, path) ? labs[path]() : null;
}

/** The name that a revision of a lab has today. */
export function revisionName(revision: string): string {
  return Object.hasOwn(formerRevisions, revision) ? formerRevisions[revision] : revision;
}

/** Scenarios that were loaded for a revision, with the name of that revision. */
const revisions = new WeakMap<Scenario, string>();

/** The revision for which a scenario was loaded; null for any other scenario. */
export function releasedRevision(scenario: Scenario): string | null {
  return revisions.get(scenario) ?? null;
}

/** Records that a scenario was loaded for a revision. */
export function markAsReleased(scenario: Scenario, revision: string): Scenario {
  revisions.set(scenario, revisionName(revision));
  return scenario;
}
