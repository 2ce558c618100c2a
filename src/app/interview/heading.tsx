import type { ReactNode } from 'react';
import { keepRound, type Round } from '../progress/answers';
import styles from './interview.module.css';

/** The button that led here is gone, so the next heading takes the focus. */
let isTurned = false;

/** Stores a round that shows another screen now. */
export function turnTo(id: string, round: Round): void {
  isTurned = true;
  keepRound(id, round);
}

function takeFocus(heading: HTMLElement | null): void {
  if (!heading || !isTurned) return;
  isTurned = false;
  heading.focus();
}

/** The heading of a screen of the interview. In a lab it stands below the title of the tool. */
export function Heading({ isInLab = false, children }: { isInLab?: boolean; children: ReactNode }) {
  const Tag = isInLab ? 'h3' : 'h1';
  return (
    <Tag ref={takeFocus} className={styles.question} tabIndex={-1}>
      {children}
    </Tag>
  );
}
