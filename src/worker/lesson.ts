/** Simulates a lesson step off screen, together with the run that it is compared with (the `ghost` in the charts). */
import type { FromWorker, RequestMessage, RowData, StagedLessonStep } from '../protocol/messages';
import { LOOK_EVERY_US } from '../run/lesson/play';
import { runsOf, stageLessonStep, type LessonStepAsk } from '../run/lesson/stage';
import { rowData } from '../run/metrics/row';
import { Session } from '../run/session';
import type { ShownRun } from './shown-run';

/** A heartbeat is sent once in this many progress callbacks. */
const LOOKS = 20;

export function answerLessonStep(
  { id, session }: ShownRun,
  message: RequestMessage & { type: 'lessonStep' | 'ghost' },
  post: (message: FromWorker) => void,
): StagedLessonStep | RowData {
  let looks = 0;
  const alive = (): void => {
    if (++looks % LOOKS === 0) post({ type: 'busy', run: id });
  };
  if (message.type === 'lessonStep') return stageLessonStep(session, message, alive);
  if ('spec' in message) {
    const other = new Session(session.catalogue, message.spec, { clockMs: () => 0, recorded: false });
    for (let us = 0; us <= message.toUs; us += LOOK_EVERY_US) {
      other.advance(us);
      alive();
    }
    return rowData(other, message.row);
  }
  return rowData(ghostOf(session, message, alive), message.row);
}

/** The run with which a lesson step is compared, at its end. */
export function ghostOf(shown: Session, ask: LessonStepAsk, alive: () => void): Session {
  return runsOf(shown, ask, alive)('before').session;
}
