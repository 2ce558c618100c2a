/** Switches between the screens of an interview, and moves the keyboard focus to the new heading. */
import { saveRound, type Round } from '../progress/answers';

/** The button that led to the new screen is unmounted, so the next heading takes the focus. */
let needsFocus = false;

/** Stores a round whose current screen has changed. */
export function showRound(id: string, round: Round): void {
  needsFocus = true;
  saveRound(id, round);
}

export function takeFocus(heading: HTMLElement | null): void {
  if (!heading || !needsFocus) return;
  needsFocus = false;
  heading.focus();
}
