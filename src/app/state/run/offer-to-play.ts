/** Offers to resume a paused run. */
import { controller } from './controller';
import { notify, useLab } from './store';

/** Call after an action that takes simulated time to have an effect, which a paused run would not show. */
export function offerToPlay(): void {
  if (useLab.getState().life !== 'paused') return;
  notify('The run is paused. The result comes when it plays.', 'calm', {
    title: 'Play on',
    run: () => {
      controller.play();
    },
  });
}
