/** The code of opened cards, loaded when a picture has one. */
import { part } from '../../state/loading/part';

export const Wires = part('The inside of the cards', async () => (await import('./index')).Wires, {
  waiting: null,
});

export const OpenedDetail = part(
  'The inside of the card',
  async () => (await import('./index')).OpenedDetail,
  {
    waiting: null,
  },
);
