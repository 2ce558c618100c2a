/**
 * Whether the cause of the outage on screen is still open. Until the user has named it or asked for it, the page shows
 * symptoms and evidence, and no explanation. This outlasts the guide, so that leaving it gives nothing away.
 */
import { create } from 'zustand';
import { OUTAGE_LAB } from '../../scenario/system/types';
import { isInTalk, runSlideOf, skipCause, useGuide, type GuideState } from './guide';
import { notify, useLab } from './run/store';
import { useShare } from './share';

/** Tells whether a guide asks for a cause that the user has neither named nor passed over. */
function hasOpenCause({ guide, index, guesses, acts = [], hasSkippedCause }: GuideState): boolean {
  const onCall = guide?.stops.findIndex((stop) => stop.onCall) ?? -1;
  return index <= onCall && !(onCall in guesses) && acts.length === 0 && !hasSkippedCause;
}

/** `openIn`: the id of the outage's lab. A link to a moment opens no guide, and so withholds nothing. */
export const useCause = create<{ openIn: string | null }>(() => ({ openIn: null }));

function labWithOpenCause(state: GuideState): string | null {
  if (!isInTalk(state)) return hasOpenCause(state) ? useLab.getState().labId : null;
  const slide = runSlideOf(state);
  return slide?.withholdsCause && !state.hasSkippedCause ? slide.lab : null;
}

function followGuide(state: GuideState): void {
  if (!state.guide) return;
  const openIn = labWithOpenCause(state);
  if (openIn !== useCause.getState().openIn) withholdCauseIn(openIn);
}

followGuide(useGuide.getState());
useGuide.subscribe(followGuide);

export function useIsCauseOpen(): boolean {
  const labId = useLab((state) => state.labId);
  // The diagram is drawn before the guide has begun.
  const isOpening = useShare(({ hasArrived }) => !hasArrived && labId.startsWith(OUTAGE_LAB));
  return useCause(({ openIn }) => openIn === labId) || isOpening;
}

/**
 * Refuses something that explains a run while the cause is open, and offers the cause.
 * @param what the subject of a sentence: `A video`
 */
export function waitsForCause(what: string): boolean {
  if (useCause.getState().openIn !== useLab.getState().labId) return false;
  notify(`${what} would give the cause away, so it waits until you have named it.`, 'calm', {
    title: 'Tell me anyway',
    run: tellCause,
  });
  return true;
}

export function tellCause(): void {
  withholdCauseIn(null);
  if (useGuide.getState().guide) skipCause();
}

export function withholdCauseIn(openIn: string | null): void {
  useCause.setState({ openIn });
}
