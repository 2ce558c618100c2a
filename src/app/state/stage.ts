/** State of presentation mode (the stage): whether it is on, and whether the presenter has blanked the screen. */
import { create } from 'zustand';

export const useOnStage = create(() => ({ isOn: false, isBlank: false }));

/** Enters presentation mode. Where the browser denies full screen, it fills the window. */
export function enterStage(): void {
  useOnStage.setState({ isOn: true });
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
}

export function leaveStage(): void {
  useOnStage.setState({ isOn: false, isBlank: false });
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
}
