/** The store of the displayed narration. It follows the run's narration, but holds each text long enough to be read. */
import { create } from 'zustand';
import { currentLessonStep, lessonStepNarration, useLesson } from '../../state/lesson/store';
import { useLab } from '../../state/run/store';
import { hold, type Held } from './hold';

/** How often to check whether a delayed narration can be shown. */
const EVERY_MS = 250;

export const useHeldLine = create<{ held: Held | null }>(() => ({ held: null }));

/**
 * Keeps the displayed narration in sync with the run.
 * @returns a function that stops this
 */
export function followLine(): () => void {
  const look = (): void => {
    const state = useLab.getState();
    const { life } = state;
    const narration = lessonStepNarration(state) ?? state.narration;
    const { held } = useHeldLine.getState();
    const next = hold(held, narration, performance.now(), life !== 'running');
    if (next !== held) useHeldLine.setState({ held: next });
  };
  look();
  const timer = setInterval(look, EVERY_MS);
  const end = useLab.subscribe((state, before) => {
    if (
      state.narration !== before.narration ||
      state.life !== before.life ||
      currentLessonStep(state) !== currentLessonStep(before)
    )
      look();
    else if (state.position !== before.position && currentLessonStep(state)) look();
  });
  const endLesson = useLesson.subscribe(look);
  return () => {
    clearInterval(timer);
    end();
    endLesson();
  };
}
