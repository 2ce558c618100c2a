/** Requests about the beats of a lab. Loaded at the first press. */
import type { FromWorker, RequestMessage, StagedBeat, Story } from '../protocol/messages';
import { LOOK_EVERY_US } from '../run/beats/play';
import { runsOf, stageBeat, type BeatAsk } from '../run/beats/stage';
import { Session } from '../run/session';
import { storyOf } from './glances';
import type { ShownRun } from './shown-run';

/** A sign of life is sent at every so many looks of a play. */
const LOOKS = 20;
/** A ghost runs on for so long after its end. Its last requests are decided then, and it shows no false recovery. */
const SETTLES_US = 5_000_000;

export function answerBeat(
  { id, session }: ShownRun,
  message: RequestMessage & { type: 'beat' | 'ghost' },
  post: (message: FromWorker) => void,
): StagedBeat | Story {
  let looks = 0;
  const alive = (): void => {
    if (++looks % LOOKS === 0) post({ type: 'busy', run: id });
  };
  if (message.type === 'beat') return stageBeat(session, message, alive);
  if ('spec' in message) {
    const other = new Session(session.catalogue, message.spec, { clockMs: () => 0, recorded: false });
    for (let us = 0; us <= message.toUs + SETTLES_US; us += LOOK_EVERY_US) {
      other.advance(us);
      alive();
    }
    return storyOf(other, message.story);
  }
  return storyOf(ghostOf(session, message, alive), message.story);
}

/** The run with which a beat is compared, at its end. */
export function ghostOf(shown: Session, ask: BeatAsk, alive: () => void): Session {
  const { session, atUs, numbers } = runsOf(shown, ask, alive)('before');
  session.advance(atUs + numbers.figure.length * LOOK_EVERY_US + SETTLES_US);
  return session;
}
