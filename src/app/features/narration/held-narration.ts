/** The store of the displayed narration. It follows the run's narration, but holds each text long enough to be read. */
import { create } from 'zustand';
import type { Narration } from '../../../protocol/messages';
import { useCause } from '../../state/cause';
import { lessonStepNarration } from '../../state/lesson/paced';
import { currentLessonStep, useLesson } from '../../state/lesson/store';
import { useLab } from '../../state/run/store';
import { runNarration } from '../variants/narration';
import { holdNarration, type HeldNarration } from './hold';

/** How often to check whether a delayed narration can be shown. Only a playing run delays one. */
const RECHECK_MS = 250;

const WITHHELD = [
  { text: 'The narration waits until you have named the cause. Click a node to see its numbers.' },
];

/** Replaces the sentences that would flash up while the playhead rewinds to a lesson step. */
const REWINDING: Narration = {
  parts: [{ text: 'Rewinding…' }],
  rule: 'lessonStep',
  tone: 'calm',
  aboutInput: 'rewind',
};

interface NarrationState {
  held: HeldNarration | null;
  /** The narration with its totals, whose links tell what *Why?* explains. */
  current: Narration | null;
}

export const useHeldNarration = create<NarrationState>(() => ({ held: null, current: null }));

function isSame(a: Narration | null, b: Narration | null): boolean {
  const [first, second] = [a, b].map((one) => JSON.stringify(one && { ...one, brief: undefined }));
  return first === second;
}

/**
 * Keeps the displayed narration in sync with the run.
 * @returns a function that stops this
 */
export function followNarration(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = (): void => {
    const state = useLab.getState();
    const { life } = state;
    const told = useLesson.getState().isRewinding
      ? REWINDING
      : (lessonStepNarration(state) ?? runNarration(state));
    const isWithheld = told && useCause.getState().openIn === state.labId;
    const current = isWithheld ? { ...told, parts: WITHHELD, brief: undefined } : told;
    const { held } = useHeldNarration.getState();
    const next = holdNarration(held, current, performance.now(), life === 'running');
    // An equal narration keeps its identity, so that nothing renders again.
    const narration = held && isSame(held.narration, next.narration) ? held.narration : next.narration;
    useHeldNarration.setState({ held: { ...next, narration }, current });
    clearTimeout(timer);
    if (life === 'running') timer = setTimeout(update, RECHECK_MS);
  };
  update();
  const unsubscribeLab = useLab.subscribe((state, before) => {
    if (
      state.life !== 'running' ||
      state.narration !== before.narration ||
      state.life !== before.life ||
      currentLessonStep(state) !== currentLessonStep(before)
    )
      update();
    else if (state.position !== before.position && currentLessonStep(state)) update();
  });
  const unsubscribeLesson = useLesson.subscribe(update);
  const unsubscribeCause = useCause.subscribe(update);
  return () => {
    clearTimeout(timer);
    unsubscribeCause();
    unsubscribeLab();
    unsubscribeLesson();
  };
}
