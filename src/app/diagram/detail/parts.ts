/** Lazy-loaded components for expanded cards. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const Wires = lazyComponent('The inside of the cards', async () => (await import('./index')).Wires, {
  waiting: null,
});

export const OpenedDetail = lazyComponent(
  'The inside of the card',
  async () => (await import('./index')).OpenedDetail,
  {
    waiting: null,
  },
);
