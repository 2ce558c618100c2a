/**
 * The registry of views: visualisations of a run beside the node diagram. Each is a folder here whose `index.tsx`
 * exports `View`, and is loaded when it is opened.
 */
import type { ComponentType } from 'react';
import { lazyComponent, type LazyComponent } from '../state/loading/lazy-component';
import { viewTitle } from './titles';

const modules = import.meta.glob<ComponentType<object>>('./*/index.tsx', { import: 'View' });

/** The components of views by id; undefined when a view does not exist. */
export const VIEWS: Readonly<Record<string, LazyComponent<object> | undefined>> = Object.fromEntries(
  Object.entries(modules).map(([path, load]) => {
    const id = path.split('/')[1] ?? path;
    return [id, lazyComponent(`The view “${viewTitle(id)}”`, load)];
  }),
);
