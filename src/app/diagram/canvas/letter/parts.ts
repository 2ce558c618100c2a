/** The code of letters, which is loaded when it is first needed. */
import { lazyComponent } from '../../../state/loading/lazy-component';

export const OnWire = lazyComponent('The letter', async () => (await import('./on-wire')).OnWire, {
  waiting: null,
});

export const MessageBar = lazyComponent(
  'The bar of the message',
  async () => (await import('./message-bar')).MessageBar,
  {
    waiting: null,
  },
);

/** Loads the letter and the bar of a message before they are needed. */
export function preloadLetters(): Promise<unknown> {
  return Promise.all([OnWire.preload(), MessageBar.preload()]);
}
