/** State of presentation mode (the stage): whether it is on, whether its screen is blank, and whether it shows the code. */
import { create } from 'zustand';
import { updateEntry } from './history-entry';
import { isToolOpen } from './sheet';
import { fieldsOf } from './storage/storage';

export const useOnStage = create(() => ({ isOn: false, isBlank: false, wantsCode: false }));

/** The stage has no panels, and shows the code by itself. */
export function isCodeShown(): boolean {
  const { isOn, wantsCode } = useOnStage.getState();
  return isOn ? wantsCode : isToolOpen('code');
}

/** Enters presentation mode. Where the browser denies full screen, it fills the window. */
export function enterStage(): void {
  useOnStage.setState({ isOn: true, wantsCode: isCodeShown() });
  enterFullScreen();
}

/** Enters presentation mode for an address that asks for it. Without a click, browsers allow no full screen. */
export function showStage(): void {
  useOnStage.setState({ isOn: true });
}

export function enterFullScreen(): void {
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
}

export function toggleCode(): void {
  useOnStage.setState(({ wantsCode }) => ({ wantsCode: !wantsCode }));
}

export function leaveStage(): void {
  if (useOnStage.getState().isOn) updateEntry({ stage: undefined });
  useOnStage.setState({ isOn: false, isBlank: false, wantsCode: false });
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
}

/** What the stage keeps in the browser's history entry, so that a reload returns to it. */
type StageEntry = Partial<Record<'isOn' | 'wantsCode' | 'position' | 'notes' | 'timerStartMs', unknown>>;

export function stageEntry(): StageEntry {
  return fieldsOf(fieldsOf(history.state).stage);
}

export function saveStageEntry(change: StageEntry): void {
  const entry = { ...stageEntry(), ...change };
  // Browsers limit how often a page may write.
  if (useOnStage.getState().isOn && JSON.stringify(entry) !== JSON.stringify(stageEntry()))
    updateEntry({ stage: entry });
}

/** Returns to the stage if the entry was saved on it. */
export function resumeStage(entry = stageEntry()): void {
  if (entry.isOn !== true) return;
  useOnStage.setState({ isOn: true, wantsCode: entry.wantsCode === true });
  saveStageEntry(entry);
}

export function showCodeOnStage(wantsCode: boolean): void {
  useOnStage.setState({ wantsCode });
}

export function blankStage(isBlank: boolean): void {
  useOnStage.setState({ isBlank });
}
