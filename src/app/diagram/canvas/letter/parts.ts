/** Lazy-loaded components for single messages. */
import { lazyComponent } from '../../../state/loading/lazy-component';

export const OnWire = lazyComponent('The message', async () => (await import('./on-wire')).OnWire, {
  waiting: null,
});

export const MessageBar = lazyComponent(
  'The bar of the message',
  async () => (await import('./message-bar')).MessageBar,
  {
    waiting: null,
  },
);

/** Loads the message card and the message bar ahead of their first use. */
export function preloadMessageCards(): Promise<unknown> {
  return Promise.all([OnWire.preload(), MessageBar.preload()]);
}
