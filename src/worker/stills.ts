/** The pictures of a film. Each is a function of the run and a time, so the same run gives the same film. */
import type { Requests, Still } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate, Without } from '../run/narration/index';
import { detailsOf } from './details';
import { finite } from './refused';
import type { ShownRun } from './shown-run';

const withouts = new WeakMap<Session, Without>();

/** Advances the run to a time, and shows it as it looks at the speed of the film. */
export async function stillFor(
  run: ShownRun,
  { us, speed, opened }: Requests['still']['ask'],
  say: (loading: boolean) => void,
): Promise<Still> {
  const { session } = run;
  session.advance(finite(us));
  run.showAtSpeed(speed);
  // On the page the run without the action may lag behind. Here it must not.
  const without = withouts.get(session) ?? new Without(Infinity);
  withouts.set(session, without);
  const narration = narrate(session, without, run.charts);
  return opened ? { narration, details: await detailsOf(session, opened, say) } : { narration };
}
