/** Lazy-loaded components for expanded cards. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const Wires = lazyComponent(
  'The internals of the cards',
  async () => (await import('./index')).Wires,
  {
    waiting: null,
  },
);

export const OpenedDetail = lazyComponent(
  'The internals of the card',
  async () => (await import('./index')).OpenedDetail,
  {
    waiting: null,
  },
);
