/** Tells the arrows of an old exchange from live ones by the traffic on their link, whatever example they belong to. */
import type { Arrow } from '../../nodes/display/details/arrows';
import type { Watched } from '../../nodes/display/details/contract';
import { periodOf, PRESENT_SEC, sentOf } from '../../nodes/display/details/sent';
import type { Session } from '../session';
import { presentNodesNamed } from './obstacles';

/** In real seconds. An example stays for `PRESENT_SEC` after its end, and its first steps are a little older. */
const IDLE_SEC = PRESENT_SEC + 1;

/** Whether the arrow has arrived on a link whose last exchange is long over, with no call still open on it. */
export function isOnIdleLink(session: Session, { from, to, fate }: Arrow, context: Watched): boolean {
  if (fate === 'lost' || fate === 'on-its-way') return false;
  const ends = [from, to].map((name) => presentNodesNamed(session, name).map(({ id }) => id));
  const exchanges = sentOf(context).filter(({ message }) =>
    ends.some((senders, i) => senders.includes(message.from) && ends[1 - i].includes(message.to)),
  );
  const idleFromUs = context.nowUs - IDLE_SEC * context.secondUs;
  return exchanges.length > 0 && exchanges.every((sent) => (periodOf(sent).untilUs ?? Infinity) < idleFromUs);
}
