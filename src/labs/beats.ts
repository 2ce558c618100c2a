/** The beats of all labs, found by their folders and loaded when they are played. */
import type { Beats } from '../scenario/beats';

const files = import.meta.glob<Beats>('./*/beats.ts', { import: 'beats' });

/** Loads the beats of a lab; null when it has none. */
export function loadBeats(id: string): Promise<Beats> | null {
  const path = `./${id}/beats.ts`;
  return Object.hasOwn(files, path) ? files[path]() : null;
}
