/** Produces the stills of an exported video. Each depends only on the run and a time, so exports are reproducible. */
import type { Requests, Still } from '../protocol/messages';
import { narrate } from '../run/narration/index';
import { detailsOf } from '../frames/details';
import { requireFinite } from './rejected';
import type { HostedRun } from './hosted-run';

/** Advances the run to a time, and sends a frame as it looks at the playback speed of the video. */
export async function renderStill(
  run: HostedRun,
  { us, speed, opened }: Requests['still']['ask'],
  onLoading: (loading: boolean) => void,
): Promise<Still> {
  const { session } = run;
  session.advance(requireFinite(us));
  run.showAtSpeed(speed);
  const narration = narrate(session, run.charts);
  const screen = { ...run.screen, example: narration?.example };
  return opened ? { narration, details: await detailsOf(session, opened, onLoading, screen) } : { narration };
}
