/** Requests about the beats of a lab. Loaded at the first press. */
import type { FromWorker, RequestMessage, RowData, StagedBeat } from '../protocol/messages';
import { LOOK_EVERY_US } from '../run/beats/play';
import { runsOf, stageBeat, type BeatAsk } from '../run/beats/stage';
import { rowData } from '../run/metrics/row';
import { Session } from '../run/session';
import type { ShownRun } from './shown-run';

/** A sign of life is sent at every so many looks of a play. */
const LOOKS = 20;

export function answerBeat(
  { id, session }: ShownRun,
  message: RequestMessage & { type: 'beat' | 'ghost' },
  post: (message: FromWorker) => void,
): StagedBeat | RowData {
  let looks = 0;
  const alive = (): void => {
    if (++looks % LOOKS === 0) post({ type: 'busy', run: id });
  };
  if (message.type === 'beat') return stageBeat(session, message, alive);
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

/** The run with which a beat is compared, at its end. */
export function ghostOf(shown: Session, ask: BeatAsk, alive: () => void): Session {
  return runsOf(shown, ask, alive)('before').session;
}
