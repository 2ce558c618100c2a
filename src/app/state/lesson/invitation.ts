/** Chooses the introduction of the run on screen. */
import { labEntries } from '../../../labs/index';
import type { Invitation } from '../../../scenario/lab/types';
import { useLab, type LabState } from '../run/store';
import { isHealthy, lessonFor, sameKnobs, useLesson } from './store';
import { currentVariant } from './variant';

/**
 * The introduction that is shown before the first action: what the system `is`, and what to `try`. The lab's own text
 * is true only for its default knobs.
 */
export function invitationOf(state: LabState): Invitation | undefined {
  const { lesson, isOffered } = useLesson.getState();
  const labInvitation = state.lab?.invitation;
  const hasDefaultKnobs = sameKnobs(state.spec?.knobs ?? {}, {});
  const isAsItOpens = isOffered ? isHealthy(state) : hasDefaultKnobs && state.clips.length === 0;
  const variant = isAsItOpens ? undefined : currentVariant(state);
  if (variant) return { is: `${variant.title}. ${variant.summary}`, try: '' };
  if (!lesson || !isOffered || state.trial || !lessonFor(state)) return labInvitation;
  const opening = lesson.opening ?? {};
  const isOpening = state.spec !== null && sameKnobs(state.spec.knobs, opening);
  if (isOpening && lesson.invitation) return lesson.invitation;
  const summary = labEntries.find(({ id }) => id === state.labId)?.summary ?? '';
  const { button } = 'impact' in lesson ? lesson.break : lesson.holds;
  return {
    is: (hasDefaultKnobs && labInvitation?.is) || summary,
    try: isOpening ? `${button}, and see what follows.` : '',
  };
}

export function useInvitation(): Invitation | undefined {
  useLesson(({ isOffered }) => isOffered);
  const is = useLab((state) => invitationOf(state)?.is);
  const suggestion = useLab((state) => invitationOf(state)?.try);
  return is === undefined ? undefined : { is, try: suggestion ?? '' };
}
