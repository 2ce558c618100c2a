/** Serves the history of client operations. A consistency violation cannot disappear once found, so it is cached. */
import type { HistoryQuery, HistoryView } from '../protocol/messages';
import { showHistory, type LinearizabilityViolation } from '../run/trace/operations';
import type { Session } from '../run/session';

const violations = new WeakMap<Session, LinearizabilityViolation>();

export function operationsAt(session: Session, query: HistoryQuery): HistoryView {
  const { shown, flaw } = showHistory(session, query, violations.get(session) ?? null);
  if (flaw === null) violations.delete(session);
  else violations.set(session, flaw);
  return shown;
}
