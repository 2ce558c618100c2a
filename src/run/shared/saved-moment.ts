/**
 * Supports replaying a saved moment, such as a shared link, in a later version: finds the lab's scenario as it was when
 * the moment was saved, and checks that the replay has reached the same state.
 */
import type { Input } from '../../kernel/shared/input';
import { loadLab } from '../../labs/index';
import { loadLesson } from '../../labs/lessons';
import { labWith, labWithReleased } from '../../scenario/lab/fitted';
import type { Moment } from '../../scenario/formats/links/moment';
import type { OwnGuide } from '../../scenario/formats/guides/guide-file';
import { ENGINE_REVISION, isRevisionOf } from '../../scenario/formats/revision';
import type { Lab } from '../../scenario/lab/types';
import { OWN_LAB, type Scenario } from '../../scenario/system/types';
import { formatInput } from '../../scenario/text/words';
import { MOST_EVENTS } from '../../scenario/formats/links/write-moment';

/**
 * The lab with the scenario that was used for a moment; null when that scenario no longer exists.
 * @throws Error when it cannot be loaded now
 */
export async function labAtRevision(
  { lab: id, scenario, revision }: Pick<Moment, 'lab' | 'scenario' | 'revision'>,
  lab: Lab,
): Promise<Lab | null> {
  if (scenario) return id === OWN_LAB ? labForOwnSystem(scenario) : labWith(lab, scenario);
  if (isRevisionOf(lab, revision)) return lab;
  const [{ loadReleased }, { keepsLessonSteps, releasedLessonOf }, lesson] = await Promise.all([
    import('./released-lab'),
    import('../../scenario/lab/released-variants'),
    loadLesson(id),
  ]);
  const released = await loadReleased(id, lab, revision);
  if (!released) return null;
  return {
    ...labWithReleased(lab, released.scenario),
    invariants: released.invariants,
    releasedLesson: releasedLessonOf(lab, lesson, released),
    keepsLessonSteps: keepsLessonSteps(lab, lesson, released),
  };
}

/** Wraps a user-built scenario in a lab. */
export async function labForOwnSystem(scenario: Scenario): Promise<Lab> {
  const { ownLab } = await import('../../scenario/lab/own-lab');
  return ownLab(scenario, await loadLab(scenario.copyOf ?? ''));
}

/** The current version of the lab that a moment or a guide names; null when there is none. */
export function labNamedIn({ lab, scenario }: Pick<Moment, 'lab' | 'scenario'>): Promise<Lab> | null {
  return lab === OWN_LAB && scenario ? labForOwnSystem(scenario) : loadLab(lab);
}

/** Tells whether a run has reached the state in which the moment was saved. */
export function isSameRun(
  { hash, us, events }: Pick<Moment, 'hash' | 'us' | 'events'>,
  reached: { us: number; events: number; hash: string },
): boolean {
  // A moment that names only a time, as a report's link or a hand-written slide does, has nothing to compare.
  if (hash === null && events === MOST_EVENTS) return true;
  return hash === null ? reached.us === us && reached.events === events : reached.hash === hash;
}

/** The warning for a moment that may replay differently in this version. */
export const OTHER_VERSION = 'Made by another version; this run may differ.';

/** A guide stores nothing to compare its runs with, so they may differ under any other engine revision. */
export function isOfOtherEngine(guide: OwnGuide): boolean {
  return (guide.stored ?? guide).engine !== ENGINE_REVISION;
}

/** Tells whether a moment or a slide points at a request or a message. In another run, its number is another one's. */
export function pointsAtNumber(
  saved: Partial<Pick<Moment, 'why' | 'followed' | 'selection' | 'step'>>,
): boolean {
  const { why, followed, selection, step } = saved;
  return (why ?? followed ?? step?.follows ?? null) !== null || selection?.kind === 'message';
}

/**
 * The warning for a run that differs, with what that means for the things that it names by number.
 * @param hasPointer see `pointsAtNumber`. The caller does not restore it
 */
export function describeOtherVersion(inputs: readonly (Input | string)[], hasPointer: boolean): string {
  const numbered = inputs
    .flatMap((input) => (typeof input === 'string' ? input : input.muted ? [] : formatInput(input)))
    .filter((words) => /->\S+#\d/.test(words));
  const others = numbered.length > 1 ? ` So may ${numbered.length - 1} more.` : '';
  return [
    OTHER_VERSION,
    numbered.length > 0 &&
      `The input "${numbered[0]}" names a message by number, and may hit another one.${others}`,
    hasPointer && 'The request or message that it pointed at is not marked, since it may be another one.',
  ]
    .filter(Boolean)
    .join(' ');
}
