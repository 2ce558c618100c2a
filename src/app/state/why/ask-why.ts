/** Answers *Why?* with a replay, or with the chain of causes. */
import type { WhyAsk } from '../../../protocol/messages';
import { withCode } from '../loading/on-demand';
import { useLab } from '../run/store';
import { showChain, useWhy } from './store';

/**
 * Replays the request that answers a question best. Where nothing can be replayed, the chain of causes is shown.
 * @param about null for the latest harm
 * @param isPaused the replay stands at its end, with all captions
 */
export async function askWhy(about: WhyAsk | null, isPaused = false): Promise<void> {
  const { step, position } = useLab.getState();
  // Who steps through a run asks about that very step.
  if (step || !useWhy.getState().canReplay)
    return showChain(about ?? { about: 'event', event: position.events });
  const load = () => import('./player');
  await withCode(
    'The replay',
    load,
    ({ begin }) => begin(about, isPaused),
    'The request could not be replayed.',
  );
}

/** Replays one request, by its number. */
export function replayRequest(request: number, isPaused = false): Promise<void> {
  return askWhy({ about: 'request', request }, isPaused);
}
