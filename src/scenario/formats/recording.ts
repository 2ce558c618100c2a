/** Reads recording files: a run with all its branches, and its current moment. This file has no side effects. */
import * as v from 'valibot';
import type { Checked } from '../../patterns/reading/checked';
import { NOWHERE } from './checking';
import { checkMoment, momentForm, type Moment } from './links/moment';
import { MARK } from './links/write-moment';

/** The fields of a recording file. */
export const recordingForm = v.strictObject({ [MARK]: v.literal('recording'), ...momentForm.entries });

/** Tells whether the content of a file has the mark of a recording. */
export function isRecording(content: unknown): content is Readonly<Record<string, unknown>> {
  return typeof content === 'object' && content !== null && Object.hasOwn(content, MARK);
}

/**
 * Reads the content of a recording file. The result is the moment, or one sentence with the problem and its place.
 * @param whereabouts returns the places of parts in the file
 */
export function readRecording(
  content: Readonly<Record<string, unknown>>,
  whereabouts = NOWHERE,
): Checked<Moment> {
  const { [MARK]: kind, ...moment } = content;
  if (kind !== 'recording')
    return {
      ok: false,
      problem: `Its field ${MARK} must be "recording" or "guide"${whereabouts([MARK])}.`,
    };
  return checkMoment(moment, whereabouts);
}
