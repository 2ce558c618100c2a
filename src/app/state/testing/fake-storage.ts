import { vi } from 'vitest';
import { fakeStorage } from '../../features/share/testing/database';

/** Gives the page an empty `localStorage`. @returns what it holds */
export function installStorage(): Map<string, string> {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', fakeStorage(stored));
  return stored;
}
