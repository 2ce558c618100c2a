/** Detects a traffic spike that falls short of its factor, so that the narration reports the real traffic. */
import { askedBetween } from '../../kernel/asked';
import { endsOf } from './group-faults';
import type { Look } from './look';
import { node, say } from './parts';
import { numberWord } from './quantities';
import { sourcesOf } from './requests';
import type { NarrationPart } from './narration';

/** A shortfall among fewer expected requests than this may be noise. */
const FEWEST_EXPECTED = 20;
/** A spike counts as delivered when this share of its requests is sent. */
const SEEN = 0.5;
/** Below this factor the traffic has not risen. */
const RISEN = 1.5;

/** Says how and why an active spike is smaller than requested; null when it is not, or that is not known yet. */
export function weakSpike(look: Look): NarrationPart[] | null {
  const { input, healedUs } = look.action;
  const factor = Number(input.args[0]);
  if (input.action !== 'spike' || healedUs !== null || factor <= RISEN) return null;
  const it = node(input.target);
  const sources = sourcesOf(look).filter(({ id }) => endsOf(input).includes(id));
  const flat = say`The traffic from ${it} does not rise`;
  if (sources.length > 0 && sources.every(({ up, pauses }) => !up || pauses > 0))
    return say`${flat}: it does not run`;
  const metrics = sources.map(({ id }) => `${id}.requests.arrived`);
  const usual = metrics.reduce((sum, metric) => sum + look.usualCount(metric, look.sinceUs), 0);
  const sent = metrics.reduce((sum, metric) => sum + look.count(metric, look.atUs), 0);
  if (factor * usual < FEWEST_EXPECTED || sent >= SEEN * factor * usual) return null;
  const times = numberWord(Math.round(sent / usual));
  const size =
    sent < RISEN * usual ? flat : say`Only ${times} times the traffic from ${it}, not ${numberWord(factor)}`;
  const isWaiting = sources.some(({ index }) => {
    const { asked, answered, givenUp } = askedBetween(look.metrics, 0, Infinity, index);
    return asked > answered + givenUp;
  });
  // A source that works in rounds may be idle between two of them.
  return sent > 0 || isWaiting ? say`${size}: a client waits for its answer before it asks again` : size;
}
