/** Entry point of *Why?*: explains an event with a replay of a request, or with its causal chain. */
import type { FollowQuery, WhyQuery } from '../../../protocol/messages';
import { waitsForCause } from '../cause';
import { loadAndRun } from '../loading/on-demand';
import { controller } from '../run/controller';
import { useLab } from '../run/store';
import { showChain, useWhy } from './store';

/**
 * Replays the request that explains something best. Where nothing can be replayed, the causal chain is shown.
 * @param about null for the latest failed or slow request
 * @param isPaused opens the replay paused at its end, with all captions
 */
export async function askWhy(about: WhyQuery | null, isPaused = false): Promise<void> {
  if (waitsForCause('The answer to “Why?”')) return;
  const { step, position } = useLab.getState();
  // While single-stepping, the question is about the current step.
  if (step || !useWhy.getState().canReplay)
    return showChain(about ?? { about: 'event', event: position.events });
  await loadAndStart(
    () => import('./player'),
    ({ startReplay }) => startReplay(about, isPaused),
    'The request could not be replayed.',
  );
}

/** Replays one request, by its number. */
export function replayRequest(request: number, isPaused = false): Promise<void> {
  return askWhy({ about: 'request', request }, isPaused);
}

/** Follows a request hop by hop. */
export async function followRequest(query: FollowQuery): Promise<void> {
  if (!useWhy.getState().canReplay || waitsForCause('The way of a request')) return;
  await loadAndStart(
    () => import('./follow'),
    ({ startFollowing }) => startFollowing(query),
    'The request could not be followed.',
  );
}

/** Starts a replay once its code is there, unless the user has gone to another time meanwhile. */
function loadAndStart<T extends object>(
  load: () => Promise<T>,
  start: (code: T) => Promise<void>,
  failureMessage: string,
): Promise<void> {
  const hasJumped = controller.watchForJump();
  return loadAndRun('The replay', load, (code) => (hasJumped() ? undefined : start(code)), failureMessage);
}
