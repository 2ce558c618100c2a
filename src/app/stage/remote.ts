/** The keys of a presenter's remote. On the stage they come before all other keys. */
import { guideIds, loadGuide } from '../../labs/guides';
import { keyName } from '../commands/keys';
import { goToStop, nextStop, previousStop, startGuide } from '../guide/player';
import { useGuide } from '../guide/store';
import { controller } from '../run/controller';
import { select, useLab } from '../run/store';
import { leaveWhy } from '../why/why-store';
import { leaveStage, useOnStage } from './state';

/** The lab's talk, or else its tour. */
export function stageGuide(labId: string): ReturnType<typeof loadGuide> {
  return loadGuide(labId, guideIds(labId).at(-1) ?? '');
}

/** Goes to the next stop. Without a guide, it begins that of the lab. */
export async function goOn(): Promise<void> {
  const { guide, index } = useGuide.getState();
  const first = guide ? null : await stageGuide(useLab.getState().labId);
  if (first) await startGuide(first);
  else if (guide && index < guide.stops.length - 1) await nextStop();
}

let wasPlaying = false;

function toggleBlank(): void {
  const isBlank = !useOnStage.getState().isBlank;
  useOnStage.setState({ isBlank });
  if (isBlank) {
    wasPlaying = controller.playing;
    controller.pause();
  } else if (wasPlaying) controller.play();
}

/** Goes to the start of this stop, and from there to the first stop. */
function goHome(): Promise<void> {
  const { guide, index, phase } = useGuide.getState();
  return guide ? goToStop(phase === 'standing' ? 0 : index) : controller.seek(0);
}

function leaveLayer(): void {
  if (leaveWhy()) return;
  if (useLab.getState().selection) select(null);
  else leaveStage();
}

const KEYS = new Map<string, () => unknown>([
  ['PageDown', goOn],
  ['ArrowRight', goOn],
  ['PageUp', previousStop],
  ['ArrowLeft', previousStop],
  ['Home', goHome],
  ['b', toggleBlank],
  ['.', toggleBlank],
  ['Escape', leaveLayer],
]);

function onKeyDown(event: KeyboardEvent): void {
  const run = KEYS.get(keyName(event) ?? '');
  if (!run || document.querySelector('[role="dialog"], [role="menu"]')) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (event.repeat) return;
  // Any key brings the picture back first, so that no stop passes unseen.
  if (useOnStage.getState().isBlank) toggleBlank();
  else run();
}

/** @returns a function that ends the listening */
export function listenToRemote(to: Window): () => void {
  to.addEventListener('keydown', onKeyDown, true);
  return () => {
    to.removeEventListener('keydown', onKeyDown, true);
  };
}
