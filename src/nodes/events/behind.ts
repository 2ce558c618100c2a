/** The distance between a read model and the store, seen from outside. The read model itself cannot know it. */
import type { Face } from '../../kernel/contract';
import { diskOf, type SeenNode } from '../../kernel/kinds';
import { EVENT_STORE } from './kinds';

/** The number of events in the store; 0 unless the system has exactly one. */
export function storedIn(nodes: readonly SeenNode[]): number {
  const stores = nodes.flatMap((node) => diskOf(node, EVENT_STORE) ?? []);
  return stores.length === 1 ? stores[0].all.length : 0;
}

/** Fewer events than this are on their way at any normal time. */
const SOME = 10;

export function behindFace(behind: number): Pick<Face, 'headline' | 'chip'> {
  return {
    headline: {
      value: Math.max(0, behind),
      unit: behind === 1 ? 'event behind' : 'events behind',
      help: 'events in the store that this node has not applied',
    },
    chip: behind < SOME ? { text: 'read model', tone: 'muted' } : { text: 'out of date', tone: 'bad' },
  };
}
