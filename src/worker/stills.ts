/** Produces the stills of an exported video. Each depends only on the run and a time, so exports are reproducible. */
import type { Requests, Still } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate, CounterfactualRun } from '../run/narration/index';
import { detailsOf } from './details';
import { requireFinite } from './rejected';
import type { HostedRun } from './hosted-run';

const comparisonRuns = new WeakMap<Session, CounterfactualRun>();

/** Advances the run to a time, and sends a frame as it looks at the playback speed of the video. */
export async function renderStill(
  run: HostedRun,
  { us, speed, opened }: Requests['still']['ask'],
  onLoading: (loading: boolean) => void,
): Promise<Still> {
  const { session } = run;
  session.advance(requireFinite(us));
  run.showAtSpeed(speed);
  // Narration compares with a run without the user's action. On the page that run may lag behind; here it must not.
  const without = comparisonRuns.get(session) ?? new CounterfactualRun(Infinity);
  comparisonRuns.set(session, without);
  const narration = narrate(session, without, run.charts);
  return opened ? { narration, details: await detailsOf(session, opened, onLoading) } : { narration };
}
