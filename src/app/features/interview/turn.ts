import { keepRound, type Round } from '../progress/answers';

/** The button that led here is gone, so the next heading takes the focus. */
let isTurned = false;

/** Stores a round that shows another screen now. */
export function turnTo(id: string, round: Round): void {
  isTurned = true;
  keepRound(id, round);
}

export function takeFocus(heading: HTMLElement | null): void {
  if (!heading || !isTurned) return;
  isTurned = false;
  heading.focus();
}
