/**
 * The user's progress: the completed labs, and the lab that was open last. Every update first reads the browser's
 * storage, and nothing is cached, so two tabs do not overwrite each other.
 */
import { useEffect } from 'react';
import { create } from 'zustand';
import {
  serializeVersioned,
  isNewer,
  writeText,
  readText,
  loadFields,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';

export const DONE_KEY = 'faultline.done';
export const LAST_VISIT_KEY = 'faultline.place';
export const PROGRESS_FORMAT: StorageFormat = { subject: 'progress', version: 1, migrations: {} };

export interface LastVisit {
  lab: string;
  /** When it was opened, in milliseconds since 1970. */
  atMs: number;
}

const useChanges = create(() => 0);

export function reportChange(): void {
  useChanges.setState((changes) => changes + 1);
}

/** Re-renders the component when this tab or another changes the progress. */
export function useProgress(): void {
  useChanges();
  useEffect(() => {
    // The same listener is added only once, and all components share it.
    window.addEventListener('storage', reportChange);
  }, []);
}

export function doneLabs(): string[] {
  const { labs } = loadFields(DONE_KEY, PROGRESS_FORMAT);
  return Array.isArray(labs) ? labs.filter((id) => typeof id === 'string') : [];
}

/** The id under which an exercise is stored in the list of completed labs. */
export const exerciseProgressId = (id: string): string => `code-${id}`;

export function markCompleted(ids: readonly string[]): void {
  const done = doneLabs();
  if (ids.every((id) => done.includes(id))) return;
  saveFields(DONE_KEY, PROGRESS_FORMAT, { labs: [...new Set([...done, ...ids])] });
  reportChange();
}

export function lastVisit(): LastVisit | null {
  const { lab, atMs } = loadFields(LAST_VISIT_KEY, PROGRESS_FORMAT);
  return typeof lab === 'string' && typeof atMs === 'number' ? { lab, atMs } : null;
}

/** Storage failures are not reported here: a user who only opened a lab has no work to lose. */
export function saveLastVisit(visit: LastVisit): void {
  if (!isNewer(readText(LAST_VISIT_KEY), PROGRESS_FORMAT))
    writeText(LAST_VISIT_KEY, serializeVersioned({ ...visit }, PROGRESS_FORMAT));
  reportChange();
}
