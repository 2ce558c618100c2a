/**
 * Dispatches the read-only requests about a run's trace: the event log, causal chains, request journeys and exports.
 */
import type { ResponseOf, RequestMessage } from '../protocol/messages';
import type { Session } from '../run/session';
import { showJourneys } from '../run/trace/journeys';
import { followRequest } from '../run/why/follow';
import { buildReplay } from '../run/why/index';
import { traceRows } from '../run/trace/rows';
import { shivizLog } from '../run/trace/shiviz';
import { explainWhy } from '../run/trace/why';
import { messageDetails } from './message-details';
import { packSpaceTime } from './space-time';

/** With more events ShiViz becomes unusably slow. */
const SHIVIZ_EVENTS = 5_000;

type TraceQueryType =
  | 'message'
  | 'trace'
  | 'why'
  | 'replay'
  | 'followRequest'
  | 'journeys'
  | 'spaceTime'
  | 'shiviz';

export function handleTraceQuery(
  session: Session,
  message: RequestMessage & { type: TraceQueryType },
): ResponseOf<TraceQueryType> {
  switch (message.type) {
    case 'message':
      return messageDetails(session, message.link, message.number);
    case 'trace':
      return session.recorder ? traceRows(session.model, session.recorder, message) : [];
    case 'why':
      return explainWhy(session, message);
    case 'replay':
      return buildReplay(session, message);
    case 'followRequest':
      return followRequest(session, message);
    case 'journeys':
      return showJourneys(session, message.of);
    case 'spaceTime':
      return packSpaceTime(session, message);
    case 'shiviz':
      return shivizLog(session, message.fromUs, message.toUs, SHIVIZ_EVENTS);
  }
}
