/**
 * The registry of views: visualisations of a run beside the node diagram. Each is a folder here whose `index.tsx`
 * exports `View`, and is loaded when it is opened.
 */
import type { ComponentType } from 'react';
import { lazyComponent, type LazyComponent } from '../state/loading/lazy-component';

const modules = import.meta.glob<ComponentType<object>>('./*/index.tsx', { import: 'View' });

const TITLES: Readonly<Record<string, string>> = {
  topology: 'Topology',
  'space-time': 'Sequence diagram',
  statechart: 'State machine',
  twin: 'Side by side',
  'side-by-side': 'Compare systems',
  'sql-bench': 'SQL bench',
  beliefs: 'Local views',
  board: 'State grid',
  exchange: 'HTTP console',
  'follow-plane': 'Push or pull',
  matrix: 'Table',
  race: 'Compare algorithms',
  recovery: 'Failover time',
  ring: 'Cluster',
};

/** The title of a view, made from the name of its folder. */
export function viewTitle(id: string): string {
  const words = id.replaceAll('-', ' ');
  return TITLES[id] ?? words.charAt(0).toUpperCase() + words.slice(1);
}

/** The components of views by id; undefined when a view does not exist. */
export const VIEWS: Readonly<Record<string, LazyComponent<object> | undefined>> = Object.fromEntries(
  Object.entries(modules).map(([path, load]) => {
    const id = path.split('/')[1] ?? path;
    return [id, lazyComponent(`The view “${viewTitle(id)}”`, load)];
  }),
);
