/**
 * Stores what the user has typed into a form and not yet used, so that it survives closing the form and a reload.
 * Storage is the only copy: all tabs show the same text, and none overwrites what another has typed.
 */
import { useMemo, useSyncExternalStore } from 'react';
import {
  fieldsOf,
  parseVersioned,
  readText,
  removeText,
  saveFields,
  watchStorage,
  type StorageFormat,
} from './storage';

export const TYPED_PREFIX = 'faultline.typed.';
const FORMAT: StorageFormat = { subject: 'text', version: 1, migrations: {} };

/** The texts of a form, by the name of their field. */
export type Typed = Readonly<Partial<Record<string, string>>>;

const listeners = new Set<() => void>();

function parseTyped(stored: string | null): Typed {
  const read = parseVersioned(stored ?? '', FORMAT);
  const entries = Object.entries(fieldsOf(read.ok && read.value.fields));
  return Object.fromEntries(
    entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
}

export function loadTyped(form: string): Typed {
  return parseTyped(readText(TYPED_PREFIX + form));
}

/** Changes some fields, and removes those that are undefined. A form without fields leaves nothing in storage. */
export function saveTyped(form: string, changes: Typed): void {
  const entries = Object.entries({ ...loadTyped(form), ...changes }).filter(([, text]) => text !== undefined);
  if (entries.length === 0) removeText(TYPED_PREFIX + form);
  else saveFields(TYPED_PREFIX + form, FORMAT, { fields: Object.fromEntries(entries) });
  for (const listener of listeners) listener();
}

export function clearTyped(form: string): void {
  saveTyped(form, Object.fromEntries(Object.keys(loadTyped(form)).map((name) => [name, undefined])));
}

function subscribe(listener: () => void): () => void {
  const unwatch = watchStorage(TYPED_PREFIX, listener);
  listeners.add(listener);
  return () => {
    unwatch();
    listeners.delete(listener);
  };
}

/** The texts of a form. It follows changes by this tab, by others and by a restored backup. */
export function useTyped(form: string): Typed {
  const stored = useSyncExternalStore(subscribe, () => readText(TYPED_PREFIX + form));
  return useMemo(() => parseTyped(stored), [stored]);
}

/** Like `useState`, for one field. Only a text that differs from `initial` is stored. */
export function useTypedText(form: string, name: string, initial = ''): [string, (text: string) => void] {
  const setText = (text: string): void => {
    saveTyped(form, { [name]: text === initial ? undefined : text });
  };
  return [useTyped(form)[name] ?? initial, setText];
}
