/** The insides of node kinds, found by their folders. Each is loaded when a card of its kind is opened. */
import { nodeKinds } from './index';
import type { KindInside } from './serving/insides/contract';

const found = import.meta.glob<KindInside>('./*/*/inside.ts', { import: 'inside' });
const folders = new Map(Object.entries(found).map(([path, load]) => [path.split('/')[2], load]));
const ofTraits = import.meta.glob<KindInside>('./serving/traits/insides/*.ts', { import: 'inside' });
const loaded = new Map<string, KindInside>();

/** The insides that have been loaded, by the name of their kind. */
export const kindInsides: ReadonlyMap<string, KindInside> = loaded;

/** The inside in the folder of a loaded kind, or else that of its trait. */
function loaderOf(kind: string): (() => Promise<KindInside>) | undefined {
  return folders.get(kind) ?? ofTraits[`./serving/traits/insides/${nodeKinds.get(kind)?.inside ?? ''}.ts`];
}

export function hasInside(kind: string): boolean {
  return loaderOf(kind) !== undefined;
}

/** Returns null when they are already loaded. Kinds without an inside are ignored. */
export function loadInsides(kinds: readonly string[]): Promise<unknown> | null {
  const missing = [...new Set(kinds)].filter((kind) => !loaded.has(kind));
  const loads = missing.flatMap(
    (kind) => loaderOf(kind)?.().then((inside) => loaded.set(kind, inside)) ?? [],
  );
  return loads.length > 0 ? Promise.all(loads) : null;
}
