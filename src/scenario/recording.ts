/** Recording files: a run with all its branches, and its current moment. This file has no side effects. */
import type { Checked } from '../patterns/reading/checked';
import { NOWHERE } from './checking';
import { fileStem } from './file-names';
import { checkMoment, writeMoment, type Moment } from './moment';

/** The field that distinguishes a recording from a scenario, which never has it. */
const MARK = 'faultline';

/** Text of a recording file, which is also readable for people. */
export function recordingText(moment: Moment): string {
  return `${JSON.stringify({ [MARK]: 'recording', ...writeMoment(moment) }, null, 2)}\n`;
}

/** The default file name of a recording. */
export function recordingName({ lab, us, scenario }: Pick<Moment, 'lab' | 'us'> & Partial<Moment>): string {
  return `${fileStem(lab, scenario)}-${(us / 1e6).toFixed(3)}s.faultline.json`;
}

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
  return checkMoment(moment, undefined, undefined, whereabouts);
}
