import { controller } from './controller';
import { notify, useLab } from './store';

/** After an action whose result needs simulated time. A paused run stays paused, and the user is told so. */
export function offerToPlay(): void {
  if (useLab.getState().life !== 'paused') return;
  notify('The run is paused. The result comes when it plays.', 'calm', {
    title: 'Play on',
    run: () => {
      controller.play();
    },
  });
}
