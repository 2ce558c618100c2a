/** The start button of many presenter remotes sends F5 and Esc in turn. Whichever comes first, the talk must stay. */
import { isTalkAddress } from '../../state/address';
import { notify, useLab } from '../../state/run/store';
import { enterFullScreen, leaveStage, resumeStage, stageEntry } from '../../state/stage';

let expectsEscape = false;

/** F5 or Shift+F5. With Ctrl it still reloads. */
export function isStartKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return key === 'F5' && !ctrlKey && !metaKey && !altKey;
}

export function handleStartKey(event: KeyboardEvent): void {
  event.preventDefault();
  expectsEscape = true;
  enterFullScreen();
}

/** Leaves the stage, unless this is the Esc that follows an F5. */
export function leaveByEscape(): void {
  if (expectsEscape) notify('Press Esc again to leave the stage.');
  else {
    returnOnStartKey();
    leaveStage();
  }
  expectsEscape = false;
}

/** If the very next input is F5, it returns to the slide. */
function returnOnStartKey(): void {
  const [entry, { labId }, isTalk] = [stageEntry(), useLab.getState(), isTalkAddress(location.hash)];
  const listening = new AbortController();
  const onInput = (event: Event): void => {
    if (event instanceof KeyboardEvent && (event.key === 'Shift' || event.repeat)) return;
    listening.abort();
    if (!(event instanceof KeyboardEvent) || !isStartKey(event)) return;
    // At a talk's own address, the reload returns to the slide.
    if (isTalk ? isTalkAddress(location.hash) : useLab.getState().labId !== labId) return;
    handleStartKey(event);
    if (isTalk) history.forward();
    else resumeStage({ ...entry, notes: undefined });
  };
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, onInput, { capture: true, signal: listening.signal });
}
