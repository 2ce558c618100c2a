/** Detects a traffic spike that falls short of its factor, so that the narration reports the real traffic. */
import { cohortsBetween } from '../../kernel/request-cohorts';
import { US_PER_S } from '../../kernel/time';
import { affectedNodes } from './group-faults';
import { baselineBefore, type NarrationContext } from './context';
import { node, say } from './parts';
import { numberWord } from './quantities';
import type { NarrationPart } from './narration';

/** A shortfall among fewer expected requests than this may be noise. */
const MIN_EXPECTED = 20;
/** A spike counts as delivered when this share of its requests is sent. */
const DELIVERED_SHARE = 0.5;
/** Below this factor the traffic has not risen. */
const MIN_RISE = 1.5;

/** Says how and why an active spike is smaller than requested; null when it is not, or that is not known yet. */
export function describeWeakSpike(context: NarrationContext): NarrationPart[] | null {
  const { input, healedUs } = context.action;
  const factor = Number(input.args[0]);
  if (input.action !== 'spike' || healedUs !== null || factor <= MIN_RISE) return null;
  const it = node(input.target);
  const sources = context.nodes.filter(({ id }) => affectedNodes(input).includes(id));
  const flat = say`The traffic from ${it} does not rise`;
  if (sources.length > 0 && sources.every(({ up, pauses }) => !up || pauses > 0))
    return say`${flat}: it does not run`;
  const metrics = sources.map(({ id }) => `${id}.requests.arrived`);
  const perSec = metrics.reduce((sum, metric) => sum + context.rate(metric, baselineBefore(input.atUs)), 0);
  const baseline = (perSec * context.sinceUs) / US_PER_S;
  const sent = metrics.reduce((sum, metric) => sum + context.count(metric, input.atUs), 0);
  if (factor * baseline < MIN_EXPECTED || sent >= DELIVERED_SHARE * factor * baseline) return null;
  const times = numberWord(Math.round(sent / baseline));
  const size =
    sent < MIN_RISE * baseline
      ? flat
      : say`Only ${times} times the traffic from ${it}, not ${numberWord(factor)}`;
  const isWaiting = sources.some(({ index }) => {
    const { asked, answered, givenUp } = cohortsBetween(context.world.metrics, 0, Infinity, index);
    return asked > answered + givenUp;
  });
  // A source that works in rounds may be idle between two of them.
  return sent > 0 || isWaiting
    ? say`${size}: a client waits for each response before its next request`
    : size;
}
