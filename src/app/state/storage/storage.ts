/**
 * A wrapper around `localStorage`, with versioned JSON formats. Storage can be blocked, full or damaged, and another
 * version of the page may have written it. None of this throws: data that cannot be stored is kept in memory until the
 * user leaves the page.
 */
import type { Checked } from '../../../patterns/reading/checked';
import { migrate, type Migrations } from '../../../scenario/formats/migrate';
import { STORAGE_TOPIC, notify } from '../run/store';

/** The format of data that is stored as JSON. */
export interface StorageFormat {
  /** What the data is called in error messages: `layout`. */
  subject: string;
  version: number;
  migrations: Migrations;
}

export type Fields = Readonly<Record<string, unknown>>;

/** The reason why data could not be stored. */
export type StorageFailure = 'blocked' | 'full' | 'newer';

/** The name of the field that holds the version. The earliest releases wrote no such field and ignore it. */
const VERSION_FIELD = '$version';

const FAILURE_MESSAGES: Readonly<Record<StorageFailure, string>> = {
  blocked:
    'This browser does not allow the page to store data. Your changes are lost when you leave, unless you save them as a file.',
  full: 'The browser’s storage is full. New changes are lost when you leave, unless you save them as a file.',
  newer:
    'This browser has used a newer version of this page. Changes in this older version are lost when you leave.',
};

/** Texts that could not be stored. They last as long as the page is open. */
const unstored = new Map<string, string>();
/** The names that this page has seen in the storage. If the storage refuses access later, they are still in it. */
const seenNames = new Set<string>();
const reportedFailures = new Set<StorageFailure>();

/** The text under a name; null when there is none. */
export function readText(name: string): string | null {
  return unstored.get(name) ?? storedText(name);
}

/** Tells whether the text under a name will be lost when the user leaves the page. */
export function isUnstored(name: string): boolean {
  return unstored.has(name);
}

function storedText(name: string): string | null {
  try {
    const text = localStorage.getItem(name);
    if (text !== null) seenNames.add(name);
    return text;
  } catch {
    return null;
  }
}

/**
 * Stores a text.
 * @returns the reason why it could not be stored, or null
 */
export function writeText(name: string, text: string): StorageFailure | null {
  try {
    localStorage.setItem(name, text);
    seenNames.add(name);
    unstored.delete(name);
    return null;
  } catch (error) {
    unstored.set(name, text);
    return storageFailureOf(error);
  }
}

/**
 * Stores all texts or none, and dispatches `storage` events in this tab, as the browser does in other tabs.
 * @returns the reason why they could not be stored, or null
 */
export function writeAll(texts: ReadonlyMap<string, string>): StorageFailure | null {
  const written: { key: string; oldValue: string | null; newValue: string }[] = [];
  try {
    for (const [key, newValue] of texts) {
      const oldValue = localStorage.getItem(key);
      localStorage.setItem(key, newValue);
      written.push({ key, oldValue, newValue });
    }
  } catch (error) {
    // Rolling back in reverse order passes only through states that have fitted the quota before.
    for (const { key, oldValue } of written.reverse()) {
      if (oldValue === null) localStorage.removeItem(key);
      else localStorage.setItem(key, oldValue);
    }
    return storageFailureOf(error);
  }
  for (const { key } of written) unstored.delete(key);
  for (const change of written) window.dispatchEvent(new StorageEvent('storage', change));
  return null;
}

/**
 * Calls back when another tab, or restoring a backup, changes a key with this prefix.
 * @returns a function that unsubscribes
 */
export function watchStorage(prefix: string, onChange: (event: StorageEvent) => void): () => void {
  const listen = (event: StorageEvent): void => {
    if (event.key?.startsWith(prefix)) onChange(event);
  };
  window.addEventListener('storage', listen);
  return () => {
    window.removeEventListener('storage', listen);
  };
}

/** The reason why a browser refused to store data. */
export function storageFailureOf(error: unknown): StorageFailure {
  return error instanceof DOMException && /quota/i.test(error.name) ? 'full' : 'blocked';
}

/** @returns false if the browser refuses to remove a text that it has stored */
export function removeText(name: string): boolean {
  try {
    localStorage.removeItem(name);
  } catch {
    if (seenNames.has(name)) return false;
  }
  seenNames.delete(name);
  unstored.delete(name);
  return true;
}

/** Tells whether the storage can be read. If it cannot, a name that is not found may still be stored. */
export function canReadStorage(): boolean {
  try {
    for (let i = 0; i < localStorage.length; i++) localStorage.getItem(localStorage.key(i) ?? '');
    return true;
  } catch {
    return false;
  }
}

/** What the user is told when a deletion has failed, or cannot be verified. @param what `this run` */
export function notDeletedMessage(what: string): string {
  return `The browser did not delete ${what}, or could not confirm it: reload the page, and try again.`;
}

/** All keys with this prefix. */
export function keysWithPrefix(prefix: string): string[] {
  const names = new Set(unstored.keys());
  try {
    for (let i = 0; i < localStorage.length; i++) names.add(localStorage.key(i) ?? '');
  } catch {
    // Storage cannot be read, so only the names in `unstored` remain.
  }
  return [...names].filter((name) => name.startsWith(prefix));
}

/**
 * Tells the user that a change could not be stored. The message appears only once, because the reason applies to all
 * later changes too.
 */
export function reportStorageFailure(failure: StorageFailure | null): void {
  if (failure === null || reportedFailures.has(failure)) return;
  reportedFailures.add(failure);
  notify(FAILURE_MESSAGES[failure], 'warn', undefined, STORAGE_TOPIC);
}

/** The fields of a value. A value that is no object has none. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};
}

/** Parses a stored text and migrates it to the current version of its format. */
export function parseVersioned(
  text: string,
  { subject, version, migrations }: StorageFormat,
): Checked<Fields> {
  try {
    const { [VERSION_FIELD]: storedVersion = 0, ...fields } = fieldsOf(JSON.parse(text));
    const current = migrate(fields, storedVersion, version, migrations, subject);
    return current.ok ? { ok: true, value: fieldsOf(current.value) } : current;
  } catch {
    return { ok: false, problem: `The ${subject} is not JSON.` };
  }
}

/** The text to store for these fields, in the current version of their format. */
export function serializeVersioned(fields: Fields, { version }: StorageFormat): string {
  return JSON.stringify({ ...fields, [VERSION_FIELD]: version });
}

/** The fields stored under a name. Invalid data give no fields. */
export function loadFields(name: string, format: StorageFormat): Fields {
  const text = readText(name);
  const read = text === null ? null : parseVersioned(text, format);
  return read?.ok ? read.value : {};
}

/** Stores what the user has changed. Data that a newer version of the page has written are not overwritten. */
export function saveFields(name: string, format: StorageFormat, fields: Fields): void {
  const text = serializeVersioned(fields, format);
  if (isNewer(storedText(name), format)) {
    unstored.set(name, text);
    reportStorageFailure('newer');
  } else reportStorageFailure(writeText(name, text));
}

/** Tells whether a text was written in a newer version of a format than this page knows. */
export function isNewer(text: string | null, { version }: StorageFormat): boolean {
  try {
    return Number(fieldsOf(JSON.parse(text ?? 'null'))[VERSION_FIELD]) > version;
  } catch {
    return false;
  }
}
