/** The insides of node kinds, found by their folders. Each is loaded when a card of its kind is opened. */
import type { KindInside } from './serving/insides/contract';

const found = import.meta.glob<KindInside>('./*/*/inside.ts', { import: 'inside' });
const folders = new Map(Object.entries(found).map(([path, load]) => [path.split('/')[2], load]));
const loaded = new Map<string, KindInside>();

/** The insides that have been loaded, by the name of their kind. */
export const kindInsides: ReadonlyMap<string, KindInside> = loaded;

export function hasInside(kind: string): boolean {
  return folders.has(kind);
}

/** Returns null when they are already loaded. Kinds without an inside are ignored. */
export function loadInsides(kinds: readonly string[]): Promise<unknown> | null {
  const missing = [...folders].filter(([name]) => kinds.includes(name) && !loaded.has(name));
  if (missing.length === 0) return null;
  return Promise.all(missing.map(async ([name, load]) => loaded.set(name, await load())));
}
