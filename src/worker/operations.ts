/** Serves the history of client operations. A consistency violation cannot disappear once found, so it is cached. */
import type { HistoryQuery, HistoryView } from '../protocol/messages';
import { showHistory, type Flaw } from '../run/trace/operations';
import type { Session } from '../run/session';

const flaws = new WeakMap<Session, Flaw>();

export function operationsAt(session: Session, query: HistoryQuery): HistoryView {
  const { shown, flaw } = showHistory(session, query, flaws.get(session) ?? null);
  if (flaw === null) flaws.delete(session);
  else flaws.set(session, flaw);
  return shown;
}
