/**
 * Follows a request hop by hop in the player of *Why?*. Unlike a replay, this is the live run: an action takes effect
 * at the hop on screen, and the rest of the request's way is computed again.
 */
import type { FollowQuery, Position, Replay } from '../../../protocol/messages';
import { controller } from '../run/controller';
import { notify, select, useLab, type LabState } from '../run/store';
import {
  beginReplay,
  cancelReturnToOrigin,
  captionAt,
  endReplay,
  goToCaption,
  pauseForReplay,
  placePlayhead,
  setPlaying,
  usePlayer,
} from './player';
import { storeReplay, useWhy } from './store';

/** A request that is named by its number, as in a link, is shown paused at the playhead. */
export async function startFollowing(query: FollowQuery): Promise<void> {
  await controller.leaveReplay?.();
  const earlierOrigin = endReplay();
  const hasJumped = controller.watchForJump();
  const here = await pauseForReplay();
  const { opened } = useLab.getState();
  const replay = await loadReplay(query);
  if (useLab.getState().opened !== opened || hasJumped()) return;
  if (!replay) {
    // A client that could not send has said why.
    if (!('sentAtUs' in query)) notify('There is no such request. Choose another time on the chart.');
    if (here.wasPlaying) controller.play();
    return;
  }
  const origin = earlierOrigin?.returns ? earlierOrigin : here;
  beginReplay({ ...origin, selection: null, returns: 'exemplar' in query }, watchRun);
  showAt(replay, here.position);
  if ('request' in query) return;
  goToCaption(0);
  setPlaying(true);
}

function loadReplay(of: FollowQuery): Promise<Replay | null> {
  return controller.request('followRequest', { of, names: useLab.getState().lab?.names });
}

/** Shows the last caption up to a position, without moving the run. */
function showAt(replay: Replay, { us, events }: Position): void {
  placePlayhead(captionAt(replay, events), us);
  storeReplay(replay);
}

async function followAfterAction(): Promise<void> {
  const { replay: before, request } = useWhy.getState();
  if (!before || request === null) return;
  setPlaying(false);
  const replay = await loadReplay({ request });
  // The response arrives after the frame that shows the action.
  await controller.tryRequest('stop', {});
  if (useWhy.getState().replay !== before) return;
  const position = controller.frames.latest?.position;
  if (!replay?.result || !position) {
    endReplay();
    return;
  }
  cancelReturnToOrigin();
  showAt({ ...replay, question: before.question }, position);
  select(null);
  if (usePlayer.getState().index < replay.result.caption) setPlaying(true);
}

function newestInput({ log }: LabState): string | undefined {
  return log?.branches.find(({ id }) => id === log.current)?.inputs.at(-1)?.id;
}

function watchRun(state: LabState, before: LabState): void {
  if (state.opened !== before.opened || state.life !== 'paused' || state.step) endReplay();
  else if (newestInput(state) !== newestInput(before)) void followAfterAction();
  // The user is about to act on a node.
  else if (state.selection && state.selection !== before.selection) setPlaying(false);
}
