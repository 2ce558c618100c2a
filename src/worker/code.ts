/** Answers the requests of the Code panel. */
import type { RequestMessage, ResponseOf } from '../protocol/messages';
import { countBranches } from '../run/code/branch-counts';
import { explainLatest } from '../run/code/explain';
import { findNextRun } from '../run/code/next-run';
import type { Session } from '../run/session';

type CodeRequestType = 'codeEvent' | 'codeCounts' | 'codeNext';

export function handleCodeQuery(
  session: Session,
  message: RequestMessage & { type: CodeRequestType },
): ResponseOf<CodeRequestType> {
  switch (message.type) {
    case 'codeEvent':
      return { latest: explainLatest(session, message.keys, message.upTo, message.of, message.among) };
    case 'codeCounts':
      return countBranches(session, session.playheadUs, message.keys, message.round);
    case 'codeNext':
      return findNextRun(session, session.playheadUs, message, message.after);
  }
}
