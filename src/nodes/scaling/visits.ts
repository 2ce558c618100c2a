/** The last requests of clients with sessions, as an observer sees them. */
import { clientFields } from '../toolkit/client-fields';
import type { Period, Watched } from '../display/details/contract';
import { heldUs, isAnswered, periodOf, sentOf, tripOf, type Outcome } from '../display/details/sent';
import type { SessionAnswer, SessionFate } from './messages';

export type Visit = Period & {
  end?: Outcome;
  request: number;
  client: number;
  /** The node that the client has asked, and the server whose reply has reached it. */
  door: string;
  server?: string;
  /** Known once the answer has reached the client. */
  session?: SessionFate;
};

/** What happened longer ago is not marked any more. */
export const LATELY_SEC = 10;

/** The oldest first. */
export function visitsOf(seen: Watched): Visit[] {
  const ofKind = (name: string): string[] =>
    seen.world.nodes.flatMap(({ id, kind }) => (kind === name ? id : []));
  const [sources, servers] = [ofKind('session-clients'), ofKind('session-server')];
  return sentOf(seen).flatMap((sent): Visit | [] => {
    const [{ from, to: door, role, request }, end] = [sent.message, sent.outcome];
    if (role === 'note' || !sources.includes(from)) return [];
    const answered = isAnswered(sent) ? tripOf(seen, sent).filter(isAnswered) : [];
    const served = answered.findLast(({ message }) => servers.includes(message.to));
    const answer = served?.reply?.message.body as Partial<SessionAnswer> | null | undefined;
    const [client, session] = [
      clientFields(sent.message).client ?? 0,
      end === 'answer' ? answer?.session : undefined,
    ];
    return { ...periodOf(sent), end, request, client, door, server: served?.message.to, session };
  });
}

/** Without news, the user in sight changes after this time. */
const STEP_SEC = 4;

/** Two visits in a row of the user whom the pictures follow. After an input it is the first user who has moved. */
export function followedVisits(seen: Watched, door?: string): Visit[] {
  const { nowUs, secondUs, troubleUs } = seen;
  const previous = new Map<number, Visit>();
  const pairs = visitsOf(seen).flatMap((visit) => {
    if (!visit.end || visit.door !== (door ?? visit.door)) return [];
    const before = previous.get(visit.client);
    previous.set(visit.client, visit);
    return before && visit.fromUs > nowUs - LATELY_SEC * secondUs ? [[before, visit]] : [];
  });
  const stepUs = heldUs(seen, STEP_SEC);
  const newest = pairs.filter(([, { fromUs }]) => fromUs >= (Math.floor(nowUs / stepUs) - 1) * stepUs);
  const hasMoved = ([before, visit]: Visit[]): boolean => before.server !== visit.server;
  const sinceUs = troubleUs !== null && troubleUs > nowUs - heldUs(seen, LATELY_SEC) ? troubleUs : Infinity;
  return (
    pairs.find(([, { request }]) => request === seen.followed) ??
    pairs.find(([, { session }]) => session === 'lost') ??
    pairs.find(([, { end }]) => end !== 'answer') ??
    pairs.find((pair) => pair[1].fromUs >= sinceUs && hasMoved(pair)) ??
    newest.find(hasMoved) ??
    newest.at(0) ??
    []
  );
}
