/** The pictures of a film. Each is a function of the run and a time, so the same run gives the same film. */
import type { Requests, Still } from '../protocol/messages';
import { showFace } from '../run/faces';
import type { Session } from '../run/session';
import { tell, Without } from '../run/telling/index';
import { packLinks, packMessages } from './frame';
import { insidesOf } from './insides';
import { finite } from './refused';

const withouts = new WeakMap<Session, Without>();

/** Advances the run to a time. @param speed of the film, which decides whether single messages can be followed */
export function stillOf(session: Session, us: number, speed: number): Still {
  session.advance(us);
  const { sim, playheadUs, branch } = session;
  // On the page the run without the deed may lag behind. Here it must not.
  const without = withouts.get(session) ?? new Without(Infinity);
  withouts.set(session, without);
  return {
    position: { branch: branch.id, us: playheadUs, events: sim.world.events },
    ...packMessages(sim, playheadUs, speed),
    links: packLinks(sim),
    faces: sim.world.nodes.map((node) => showFace(sim, node, playheadUs)),
    told: tell(session, without),
  };
}

/** The picture with the insides of its opened cards. */
export async function stillFor(
  session: Session,
  { us, speed, opened }: Requests['still']['ask'],
  say: (loading: boolean) => void,
): Promise<Still> {
  const still = stillOf(session, finite(us), speed);
  return opened ? { ...still, insides: await insidesOf(session, opened, say) } : still;
}
