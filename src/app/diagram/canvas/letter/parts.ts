/** The code of letters, which is loaded when it is first needed. */
import { part } from '../../../state/loading/part';

export const OnWire = part('The letter', async () => (await import('./on-wire')).OnWire, { waiting: null });

export const MessageBar = part(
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
