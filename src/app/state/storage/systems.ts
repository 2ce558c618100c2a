/**
 * Stores user-built systems in `localStorage`. Each has its own key, so that tabs do not overwrite each other's work.
 */
import { checkScenario } from '../../../scenario/schema';
import { emptyScenario, type Scenario } from '../../../scenario/types';
import { freshId } from './drafts';
import { fieldsOf, namesFrom, readText, recall, remember, removeText, type Form } from './storage';

const NAME = 'faultline.system.';
const FORM: Form = { subject: 'system', version: 1, migrations: {} };

export interface OwnSystem {
  id: string;
  /** It may have no nodes. */
  scenario: Scenario;
  /** A random token that changes with each write, to detect writes by other tabs. Undefined until the first save. */
  stamp?: string;
  savedAtMs?: number;
}

const keptIds = (): string[] => namesFrom(NAME).map((name) => name.slice(NAME.length));

/** All systems that can be read, the newest first. */
export function keptSystems(): OwnSystem[] {
  const all = keptIds().flatMap((id) => keptSystem(id) ?? []);
  return all.sort((a, b) => (b.savedAtMs ?? 0) - (a.savedAtMs ?? 0));
}

/** The texts of the entries that are damaged, or were written by a newer version. They are not deleted. */
export function unreadSystems(): string[] {
  return keptIds().flatMap((id) => (keptSystem(id) ? [] : (readText(NAME + id) ?? [])));
}

export function keptSystem(id: string): OwnSystem | null {
  const { scenario: stored, stamp, savedAtMs } = recall(NAME + id, FORM);
  const scenario = scenarioIn(stored);
  if (!scenario || typeof stamp !== 'string' || typeof savedAtMs !== 'number') return null;
  return { id, scenario, stamp, savedAtMs };
}

export function scenarioIn(stored: unknown): Scenario | null {
  const { nodes, title } = fieldsOf(stored);
  if (Array.isArray(nodes) && nodes.length === 0 && typeof title === 'string') return emptyScenario(title);
  const checked = checkScenario(stored);
  return checked.ok ? checked.value : null;
}

/** The saved system with exactly this content. */
export function keptLike(scenario: Scenario): OwnSystem | undefined {
  const text = JSON.stringify(scenarioIn(scenario));
  return keptSystems().find((one) => JSON.stringify(one.scenario) === text);
}

/** Saves a system. If another tab has changed it meanwhile, that version stays, and this one gets a new id. */
export function keepSystem(system: OwnSystem): OwnSystem {
  const name = NAME + system.id;
  const isTaken = readText(name) !== null && recall(name, FORM).stamp !== system.stamp;
  const kept = { ...system, id: isTaken ? freshId() : system.id, stamp: freshId(), savedAtMs: Date.now() };
  remember(NAME + kept.id, FORM, kept);
  return kept;
}

export function removeSystem(id: string): void {
  removeText(NAME + id);
}
