/** Whether the page is a stage. */
import { create } from 'zustand';

export const useOnStage = create(() => ({ isOn: false, isBlank: false }));

/** Opens the stage. Where the browser refuses the whole screen, the stage fills the window. */
export function enterStage(): void {
  useOnStage.setState({ isOn: true });
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
}

export function leaveStage(): void {
  useOnStage.setState({ isOn: false, isBlank: false });
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
}
