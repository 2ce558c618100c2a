/** Tells a traffic spike. It gives no rate: cards and charts show the throughput, which is another number. */
import type { Input } from '../../kernel/shared/input';
import { sum } from '../../kernel/shared/numbers';
import { US_PER_S } from '../../kernel/shared/time';
import { ERROR_REASONS, type Span } from '../metrics/signals';
import { clipsOf, type Clip } from '../shared/log';
import { describeHealing, describeTarget } from './action-words';
import { baselineBefore, type NarrationContext } from './context';
import { affectedNodes, inputsIn } from './group-faults';
import type { BriefSentence, NarrationPart, Opening } from './narration';
import { claim, event, say } from '../shared/narration-parts';

/** A shortfall among fewer expected requests than this may be noise. */
const MIN_EXPECTED = 20;
/** A spike counts as delivered when this share of its requests is sent. */
const DELIVERED_SHARE = 0.5;
/** Errors are compared with this time before a spike. Those of a spike may come this long after it, as timeouts. */
const ERROR_SPAN_US = 3 * US_PER_S;

export function isSpike({ action, args }: Input): boolean {
  return action === 'spike' && Number(args[0]) > 1;
}

/** The sentence for a spike that has begun or ended; null for any other action. */
export function describeSpike(context: NarrationContext): Opening | null {
  const { input, healedUs, alsoHealed } = context.action;
  if (!isSpike(input) || alsoHealed.length > 0) return null;
  const overlap = describeOverlap(context);
  const effect = multipliesErrors(context) ? say`it multiplied the errors` : null;
  const withEffect = (action: BriefSentence, parts: NarrationPart[]): Opening =>
    effect
      ? { parts: say`${parts}: ${effect}${overlap}`, action, remark: event(effect) }
      : { parts: say`${parts}${overlap}`, action };
  if (healedUs !== null)
    return withEffect({ ...event(describeHealing(input)), isOnlyLoad: true }, describeHealing(input));
  const sources = context.nodes.filter(({ id }) => affectedNodes(input).includes(id));
  const running = sources.filter(({ up, pauses }) => up && pauses === 0).map(({ id }) => id);
  if (sources.length > 0 && running.length === 0)
    return { parts: say`The spike has no effect`, action: claim(say`The spike has no effect`) };
  const began = say`A spike in traffic${describeTarget(input)} began`;
  if (!fallsShort(context, running)) return withEffect(event(began), began);
  const limit = 'each client waits for its response, which limits the rate';
  return {
    parts: say`${began}, but ${limit}`,
    action: event(began),
    remark: claim(say`${limit}`),
  };
}

/** Whether an earlier fault was failing requests already, and far more have failed per second since the spike began. */
function multipliesErrors(context: NarrationContext): boolean {
  const { input, healedUs, alsoOpen } = context.action;
  const { atUs } = input;
  const toUs = Math.min(context.nowUs, (healedUs ?? Infinity) + ERROR_SPAN_US);
  const metrics = affectedNodes(input).flatMap((id) =>
    ERROR_REASONS.map((reason) => `${id}.requests.${reason}`),
  );
  const rateIn = (span: Span): number => sum(metrics.map((metric) => context.rate(metric, span)));
  const before = rateIn({ fromUs: Math.max(0, atUs - ERROR_SPAN_US), toUs: atUs });
  const during = rateIn({ fromUs: atUs, toUs });
  const isEnough = (during * (toUs - atUs)) / US_PER_S >= MIN_EXPECTED;
  return alsoOpen.length > 0 && before > 0 && isEnough && during > 2 * before;
}

/** Explains the burst while two spikes hit the same clients; empty when no other spike has overlapped this one. */
function describeOverlap({ session, marks, action: { input }, nowUs }: NarrationContext): string {
  const own = inputsIn(input).map(({ id }) => id);
  const begun = session.branch.inputs.filter(({ atUs }) => atUs <= nowUs + 1);
  const spikes = clipsOf(begun, marks).filter(
    (clip) => isSpike(clip.input) && affectedNodes(input).includes(clip.input.target),
  );
  const endOf = ({ endsAtUs }: Clip): number => endsAtUs ?? Infinity;
  const ownEndUs = Math.max(...spikes.filter((clip) => own.includes(clip.input.id)).map(endOf));
  const ends = spikes
    .filter((clip) => !own.includes(clip.input.id) && clip.input.atUs < ownEndUs && endOf(clip) > input.atUs)
    .map((clip) => Math.min(ownEndUs, endOf(clip)));
  if (ends.length === 0) return '';
  return Math.max(...ends) > nowUs + 1
    ? '. The factors of overlapping spikes multiply'
    : '. While it overlapped another, their factors multiplied';
}

/** Whether the clients have sent far fewer requests than the factor asks for. */
function fallsShort(context: NarrationContext, ids: readonly string[]): boolean {
  const { input } = context.action;
  const baseline = baselineBefore(context.session, input.atUs);
  const isChanged = context.session.branch.inputs.some(
    ({ action, atUs, muted }) =>
      action === 'set' && !muted && atUs > baseline.fromUs && atUs <= context.nowUs,
  );
  const metrics = ids.map((id) => `${id}.requests.arrived`);
  const perSec = metrics.reduce((sum, metric) => sum + context.rate(metric, baseline), 0);
  const expected = (Number(input.args[0]) * perSec * context.sinceUs) / US_PER_S;
  const sent = metrics.reduce((sum, metric) => sum + context.count(metric, input.atUs), 0);
  const hasRun = context.nodes.every(({ id, sinceUs }) => !ids.includes(id) || sinceUs <= input.atUs);
  return hasRun && !isChanged && expected >= MIN_EXPECTED && sent < DELIVERED_SHARE * expected;
}
