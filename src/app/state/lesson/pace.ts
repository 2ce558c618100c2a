/**
 * Paces a lesson step like a replay in sport: slow around its key events, and fast while it waits. Every sentence stays
 * long enough to be read. Pure.
 */
import type { KeyEvent, Narration, StagedLessonStep } from '../../../protocol/messages';
import type { Lesson } from '../../../scenario/lab/lesson';
import { readingMs } from '../reading-time';
import { countSentence, lessonStepSentence } from '../../../drawing/text/lesson-narration';

/** A stretch of simulated time that plays at one speed, under one sentence. */
export interface PaceSpan {
  fromUs: number;
  toUs: number;
  /** The real time that it takes. */
  ms: number;
  /** The sentence: that of the step, of a key event, or the count of the step's figure. */
  tells: 'step' | KeyEvent | 'count';
}

const KEY_STATE_MS = 1_500;
/** Slow motion begins this long before a key event, so that its cause is seen to arrive. */
const LEAD_IN_MS = 300;
/** Speeds in relation to the lab's: that of slow motion at most, and that of a wait. */
export const SLOW_MOTION = 0.25;
const HURRY = 4;
/** No wait lasts longer, however fast it must then play. */
const LONGEST_WAIT_MS = 1_500;
/** A step hurries only as much as it must to end within the longer time. */
const STEP_MS = { least: 5_000, target: 9_000 };
/** The count gets a sentence of its own only if at least this share of the step is left. */
const MIN_COUNT_SHARE = 0.1;
const US_PER_MS = 1_000;

/** @param speed the lab's speed, in simulated seconds per real second */
export function paceOf(lesson: Lesson, staged: StagedLessonStep, speed: number): PaceSpan[] {
  const { keyEvents, toldUs, now } = staged;
  const spans: PaceSpan[] = [];
  const reachedUs = (): number => spans.at(-1)?.toUs ?? now.atUs;
  const add = (toUs: number, ms: number, tells: PaceSpan['tells']): void => {
    if (toUs > reachedUs()) spans.push({ fromUs: reachedUs(), toUs, ms, tells });
  };
  const naturalMs = (toUs: number): number => (toUs - reachedUs()) / speed / US_PER_MS;
  const hurriedMs = (toUs: number): number => Math.min(LONGEST_WAIT_MS, naturalMs(toUs) / HURRY);
  const slowUs = (ms: number): number => Math.round(ms * SLOW_MOTION * speed * US_PER_MS);
  const readMs = (sentence: Narration | null): number => (sentence ? readingMs(sentence) : 0);
  /** Plays to a key event, in at least this time. */
  const approach = (atUs: number, leastMs: number, tells: PaceSpan['tells']): void => {
    const leadInUs = atUs - slowUs(LEAD_IN_MS);
    if (naturalMs(atUs) <= SLOW_MOTION * Math.max(leastMs, LEAD_IN_MS))
      add(atUs, Math.max(leastMs, naturalMs(atUs) / SLOW_MOTION), tells);
    else add(leadInUs, Math.max(leastMs - LEAD_IN_MS, hurriedMs(leadInUs)), tells);
    add(atUs, LEAD_IN_MS, tells);
  };
  const finish = (leastMs: number, tells: PaceSpan['tells']): void => {
    const leftMs = Math.min(naturalMs(toldUs), STEP_MS.target - durationOf(spans));
    add(toldUs, Math.max(leastMs, hurriedMs(toldUs), leftMs), tells);
  };

  const openingMs = readMs(lessonStepSentence(lesson, staged, now.atUs));
  const [first] = keyEvents;
  if (first) approach(first.atUs, openingMs, 'step');
  else finish(Math.max(openingMs, STEP_MS.least), 'step');
  for (const [i, event] of keyEvents.entries()) {
    const nextUs = keyEvents[i + 1]?.atUs;
    const stateMs = Math.max(KEY_STATE_MS, readingMs(event));
    add(Math.min(nextUs ?? toldUs, event.atUs + slowUs(stateMs)), stateMs, event);
    if (nextUs !== undefined) approach(nextUs, 0, event);
    else {
      const hasRest = toldUs - reachedUs() >= MIN_COUNT_SHARE * (toldUs - now.atUs);
      const count = hasRest ? countSentence(lesson, staged, toldUs) : null;
      finish(readMs(count), count ? 'count' : event);
    }
  }
  return spans;
}

/** @param span that of this time; undefined outside the pace */
export function sentenceOf(
  lesson: Lesson,
  staged: StagedLessonStep,
  span: PaceSpan | undefined,
  us: number,
): Narration | null {
  const { tells = 'step' } = span ?? {};
  if (tells === 'step') return lessonStepSentence(lesson, staged, us);
  if (tells === 'count') return countSentence(lesson, staged, us);
  return { parts: tells.parts, rule: 'lessonStep', tone: 'calm', aboutInput: `event at ${tells.atUs}` };
}

export function durationOf(spans: readonly PaceSpan[]): number {
  return spans.reduce((sum, { ms }) => sum + ms, 0);
}

export function spanAt(spans: readonly PaceSpan[], us: number): PaceSpan | undefined {
  return spans.find(({ fromUs, toUs }) => fromUs <= us && us < toUs);
}

/** In simulated seconds per real second. */
export function speedOf({ fromUs, toUs, ms }: PaceSpan): number {
  return (toUs - fromUs) / ms / US_PER_MS;
}

/** The real time from the start of the step to a simulated time within it. */
export function elapsedMsAt(spans: readonly PaceSpan[], us: number): number {
  return spans.reduce(
    (sum, { fromUs, toUs, ms }) => sum + ms * Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs))),
    0,
  );
}
