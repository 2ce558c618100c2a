/** The link that opens a run in the playground, at its playhead. */
import type { Session } from '../run/session';
import type { Moment } from '../scenario/formats/links/moment';
import { addressOf, shortMoment } from '../scenario/formats/links/moment-link';
import { pack } from '../scenario/formats/pack';
import { ENGINE_REVISION, labRevision } from '../scenario/formats/revision';

/** @returns a fragment: `#/retries/m/…` */
export async function linkTo(
  id: string,
  { spec, log, sim, playheadUs }: Session,
  more: Partial<Pick<Moment, 'beat' | 'pressUs' | 'scenario' | 'speed'>> = {},
): Promise<string> {
  const moment: Moment = {
    lab: id,
    scenario: null,
    engine: ENGINE_REVISION,
    revision: labRevision(spec),
    knobs: spec.knobs,
    seed: spec.seed,
    log,
    us: playheadUs,
    events: sim.world.events,
    selection: null,
    views: [],
    speed: spec.scenario.pace,
    hash: sim.hashHex(),
    ...more,
  };
  return addressOf('', id, await pack(shortMoment(moment)));
}
