/** Switches between the screens of an interview, and moves the keyboard focus to the new heading. */
import { keepRound, type Round } from '../progress/answers';

/** The button that led to the new screen is unmounted, so the next heading takes the focus. */
let isTurned = false;

/** Stores a round whose current screen has changed. */
export function turnTo(id: string, round: Round): void {
  isTurned = true;
  keepRound(id, round);
}

export function takeFocus(heading: HTMLElement | null): void {
  if (!heading || !isTurned) return;
  isTurned = false;
  heading.focus();
}
