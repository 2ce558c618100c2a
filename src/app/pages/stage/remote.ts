/** The keys of a presenter's remote. On the stage they come before all other keys. */
import { keyName } from '../../state/actions/keys';
import { controller } from '../../state/run/controller';
import { select, useLab } from '../../state/run/store';
import { closeChain } from '../../state/why/store';
import { leaveStage, useOnStage } from '../../state/stage';
import { goBack, goHome, goOn, inTurn } from './talk';

let wasPlaying = false;

function toggleBlank(): Promise<void> {
  const isBlank = !useOnStage.getState().isBlank;
  useOnStage.setState({ isBlank });
  // A move that is under way may start the run.
  return inTurn(() => {
    if (isBlank) {
      wasPlaying = controller.playing;
      controller.pause();
    } else if (wasPlaying) controller.play();
  });
}

function leaveLayer(): void {
  if (closeChain()) return;
  if (useLab.getState().selection) select(null);
  else leaveStage();
}

const KEYS = new Map<string, () => unknown>([
  ['PageDown', goOn],
  ['ArrowRight', goOn],
  ['PageUp', goBack],
  ['ArrowLeft', goBack],
  ['Home', goHome],
  ['b', toggleBlank],
  ['.', toggleBlank],
  ['Escape', leaveLayer],
]);

function onKeyDown(event: KeyboardEvent): void {
  const run = KEYS.get(keyName(event) ?? '');
  if (!run || document.querySelector('[role="dialog"], [role="menu"]')) return;
  // In a field, letters and arrows are for the text.
  if (event.target instanceof HTMLInputElement && !/^(Page|Escape)/.test(event.key)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (event.repeat) return;
  // Any key brings the picture back first, so that no stop passes unseen.
  if (useOnStage.getState().isBlank) void toggleBlank();
  else run();
}

/** @returns a function that ends the listening */
export function listenToRemote(to: Window): () => void {
  to.addEventListener('keydown', onKeyDown, true);
  return () => {
    to.removeEventListener('keydown', onKeyDown, true);
  };
}
