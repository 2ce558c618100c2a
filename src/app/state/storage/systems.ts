/**
 * Stores user-built systems in `localStorage`. Each has its own key, so that tabs do not overwrite each other's work.
 */
import * as v from 'valibot';
import { checkScenario, LIMITS, sloForm } from '../../../scenario/formats/scenarios/schema';
import { shortenScenario } from '../../../scenario/formats/scenarios/shorten';
import { emptyScenario, type Scenario } from '../../../scenario/system/types';
import { randomId } from './drafts';
import {
  fieldsOf,
  keysWithPrefix,
  readText,
  loadFields,
  saveFields,
  removeText,
  type StorageFormat,
} from './storage';

const KEY_PREFIX = 'faultline.system.';
const FORMAT: StorageFormat = { subject: 'system', version: 1, migrations: {} };

export interface OwnSystem {
  id: string;
  /** It may have no nodes. */
  scenario: Scenario;
  /** A random token that changes with each write, to detect writes by other tabs. Undefined until the first save. */
  stamp?: string;
  savedAtMs?: number;
}

const savedIds = (): string[] => keysWithPrefix(KEY_PREFIX).map((name) => name.slice(KEY_PREFIX.length));

/** All systems that can be read, the newest first. */
export function savedSystems(): OwnSystem[] {
  const all = savedIds().flatMap((id) => loadSystem(id) ?? []);
  return all.sort((a, b) => (b.savedAtMs ?? 0) - (a.savedAtMs ?? 0));
}

/** The texts of the entries that are damaged, or were written by a newer version. They are not deleted. */
export function unreadableSystems(): string[] {
  return savedIds().flatMap((id) => (loadSystem(id) ? [] : (readText(KEY_PREFIX + id) ?? [])));
}

export function loadSystem(id: string): OwnSystem | null {
  const { scenario: stored, stamp, savedAtMs } = loadFields(KEY_PREFIX + id, FORMAT);
  const scenario = parseStoredScenario(stored);
  if (!scenario || typeof stamp !== 'string' || typeof savedAtMs !== 'number') return null;
  return { id, scenario, stamp, savedAtMs };
}

export function parseStoredScenario(stored: unknown): Scenario | null {
  const { nodes, title, slo } = fieldsOf(stored);
  if (Array.isArray(nodes) && nodes.length === 0 && typeof title === 'string')
    return { ...emptyScenario(title), ...(v.is(sloForm, slo) && { slo }) };
  const checked = checkScenario(stored);
  return checked.ok ? checked.value : null;
}

/** The saved system with exactly this content. */
export function findSavedCopy(scenario: Scenario): OwnSystem | undefined {
  const text = JSON.stringify(parseStoredScenario(scenario));
  return savedSystems().find((one) => JSON.stringify(one.scenario) === text);
}

/** Whether another tab has saved the system since this one has read or saved it. */
export function isChangedElsewhere({ id, stamp }: OwnSystem): boolean {
  return readText(KEY_PREFIX + id) !== null && loadFields(KEY_PREFIX + id, FORMAT).stamp !== stamp;
}

/** The title, with a suffix if a saved system already has it. @param suffixOf gets a number, from 2 */
export function uniqueTitle(wanted: string, suffixOf = (n: number): string => ` ${n}`): string {
  const takenTitles = new Set(savedSystems().map(({ scenario }) => scenario.title));
  let title = wanted;
  for (let n = 2; takenTitles.has(title); n++)
    title = wanted.slice(0, LIMITS.titleLength - suffixOf(n).length) + suffixOf(n);
  return title;
}

const forkSuffix = (n: number): string => (n === 2 ? ' (other tab)' : ` (other tab ${n - 1})`);

/**
 * Saves a system. If another tab has changed it meanwhile, that version stays, and this one gets a new id. A system
 * that is added to the saved ones gets a title that none of them has.
 */
export function saveSystem(system: OwnSystem): OwnSystem {
  const isFork = isChangedElsewhere(system);
  const id = isFork ? randomId() : system.id;
  const wanted = system.scenario.title;
  const isAdded = readText(KEY_PREFIX + id) === null;
  const title = isAdded ? uniqueTitle(wanted, isFork ? forkSuffix : undefined) : wanted;
  const scenario = title === wanted ? system.scenario : { ...system.scenario, title };
  const saved = { id, scenario, stamp: randomId(), savedAtMs: Date.now() };
  saveFields(KEY_PREFIX + id, FORMAT, { ...saved, scenario: shortenScenario(scenario) });
  return saved;
}

/** Removes a system. If another tab has changed it meanwhile, that version stays. @returns whether this one is gone */
export function removeSystem(system: OwnSystem): boolean {
  return isChangedElsewhere(system) || removeText(KEY_PREFIX + system.id);
}
