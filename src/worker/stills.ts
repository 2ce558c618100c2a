/** Produces the stills of an exported video. Each depends only on the run and a time, so exports are reproducible. */
import type { Requests, Still } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate, Without } from '../run/narration/index';
import { detailsOf } from './details';
import { finite } from './refused';
import type { ShownRun } from './shown-run';

const withouts = new WeakMap<Session, Without>();

/** Advances the run to a time, and sends a frame as it looks at the playback speed of the video. */
export async function stillFor(
  run: ShownRun,
  { us, speed, opened }: Requests['still']['ask'],
  say: (loading: boolean) => void,
): Promise<Still> {
  const { session } = run;
  session.advance(finite(us));
  run.showAtSpeed(speed);
  // Narration compares with a run without the user's action. On the page that run may lag behind; here it must not.
  const without = withouts.get(session) ?? new Without(Infinity);
  withouts.set(session, without);
  const narration = narrate(session, without, run.charts);
  return opened ? { narration, details: await detailsOf(session, opened, say) } : { narration };
}
