/** Handles the keys of a presenter's remote. In presentation mode they take precedence over all other shortcuts. */
import { keyName } from '../../state/actions/keys';
import { controller } from '../../state/run/controller';
import { takeStep } from '../../state/run/steps';
import { select, useLab } from '../../state/run/store';
import { closeChain } from '../../state/why/store';
import { blankStage, toggleCode, useOnStage } from '../../state/stage';
import { handleStartKey, isStartKey, leaveByEscape } from './start-button';
import { rewindTalk, restartSlide, advanceTalk, enqueueMove } from './talk';

/** Whether the run was playing when the screen was blanked. */
let wasPlaying = false;

function toggleBlank(): Promise<void> {
  const isBlank = !useOnStage.getState().isBlank;
  blankStage(isBlank);
  // Queued, because a transition that is still in progress may start the run.
  return enqueueMove(() => {
    if (isBlank) {
      wasPlaying = controller.playing;
      controller.pause();
    } else if (wasPlaying) controller.play();
  });
}

/** Escape closes the causal chain, or else clears the selection, or else leaves presentation mode. */
function handleEscape(): void {
  if (closeChain()) return;
  if (useLab.getState().selection) select(null);
  else leaveByEscape();
}

const KEY_HANDLERS = new Map<string, () => unknown>([
  ['PageDown', advanceTalk],
  ['ArrowRight', advanceTalk],
  ['PageUp', rewindTalk],
  ['ArrowLeft', rewindTalk],
  ['Home', restartSlide],
  ['c', toggleCode],
  ['b', toggleBlank],
  ['.', toggleBlank],
  ['Escape', handleEscape],
]);

/** In the window of the stage, the shortcuts of the lab handle these keys. */
const NOTES_KEY_HANDLERS = new Map<string, () => unknown>([
  ...KEY_HANDLERS,
  ['n', () => takeStep('step')],
  ['p', () => takeStep('step', true)],
]);

function onKeyDown(event: KeyboardEvent): void {
  if (isStartKey(event)) handleStartKey(event);
  const handlers = event.currentTarget === window ? KEY_HANDLERS : NOTES_KEY_HANDLERS;
  const handler = handlers.get(keyName(event) ?? '');
  if (!handler || document.querySelector('[role="dialog"], [role="menu"], [data-armed]')) return;
  // In a field, letters and arrows are for the text.
  if (event.target instanceof HTMLInputElement && !/^(Page|Escape)/.test(event.key)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (event.repeat) return;
  // On a blank screen, any of these keys only restores the display, so that no slide passes unseen.
  if (useOnStage.getState().isBlank) void toggleBlank();
  else handler();
}

/** @returns a function that removes the listener */
export function listenToRemote(to: Window): () => void {
  to.addEventListener('keydown', onKeyDown, true);
  return () => {
    to.removeEventListener('keydown', onKeyDown, true);
  };
}
