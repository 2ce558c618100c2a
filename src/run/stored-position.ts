import type { Session } from './session';

/**
 * Moves a run to a stored position. The time decides, because another version may have counted other events. Their
 * number only picks among the events of that microsecond.
 */
export function seekStored(session: Session, us: number, events: number): void {
  session.seek(us);
  const { world } = session.sim;
  if (events >= world.events || world.nowUs < us) return;
  session.seekEvent(events);
  if (session.playheadUs < us) session.advance(us);
}
