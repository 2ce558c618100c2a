/** The store of the displayed narration. It follows the run's narration, but holds each text long enough to be read. */
import { create } from 'zustand';
import { useCause } from '../../state/cause';
import { lessonStepNarration } from '../../state/lesson/paced';
import { currentLessonStep, useLesson } from '../../state/lesson/store';
import { useLab } from '../../state/run/store';
import { runNarration } from '../variants/narration';
import { holdNarration, type HeldNarration } from './hold';

/** How often to check whether a delayed narration can be shown. */
const RECHECK_MS = 250;

const WITHHELD = [
  { text: 'The narration waits until you have named the cause. Click a node to see its numbers.' },
];

export const useHeldNarration = create<{ held: HeldNarration | null }>(() => ({ held: null }));

/**
 * Keeps the displayed narration in sync with the run.
 * @returns a function that stops this
 */
export function followNarration(): () => void {
  const update = (): void => {
    const state = useLab.getState();
    const { life } = state;
    const told = lessonStepNarration(state) ?? runNarration(state);
    const narration =
      told && useCause.getState().openIn === state.labId ? { ...told, parts: WITHHELD } : told;
    const { held } = useHeldNarration.getState();
    const next = holdNarration(held, narration, performance.now(), life !== 'running');
    if (next !== held) useHeldNarration.setState({ held: next });
  };
  update();
  const timer = setInterval(update, RECHECK_MS);
  const unsubscribeLab = useLab.subscribe((state, before) => {
    if (
      state.narration !== before.narration ||
      state.life !== before.life ||
      currentLessonStep(state) !== currentLessonStep(before)
    )
      update();
    else if (state.position !== before.position && currentLessonStep(state)) update();
  });
  const unsubscribeLesson = useLesson.subscribe(update);
  return () => {
    clearInterval(timer);
    unsubscribeLab();
    unsubscribeLesson();
  };
}
