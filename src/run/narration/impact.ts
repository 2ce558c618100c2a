/**
 * Measures the impact that client requests do not show, such as backlogs and lost data, from the metrics that each
 * node kind declares for it. Also finds violated invariants.
 */
import { windowsBetween } from '../../kernel/readings';
import type { Impact } from '../../kernel/narration';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { affectedNodes } from './group-faults';
import type { NarrationContext } from './context';
import { node, say } from './parts';
import { countWords } from './quantities';
import type { NarrationPart } from './narration';

/** A smaller backlog is normal anywhere. The exception is a gauge that is otherwise always 0. */
const MIN_BACKLOG = 5;
/** An impact is ongoing if there was some within this time. */
const ONGOING_US = 2 * US_PER_S;
/** Just after a healing, nodes still count old damage that they discover, so this time is ignored. */
const SETTLING_US = 0.7 * US_PER_S;

interface MeasuredImpact {
  /** The node and the metric. */
  name: string;
  /** The number that the sentence quotes. */
  size: number;
  /** The impact is ongoing: a backlog remains, or the counter still grows. */
  isOngoing: boolean;
  /** The number is a sum since the action. */
  isTotal: boolean;
  /** The excess over the baseline, scaled by the square root of the baseline so that metrics can be compared. */
  score: number;
  parts: NarrationPart[];
}

/**
 * Describes the worst declared impact since the action; null when there is none.
 * @param isOngoing true for ongoing impact only, false for past impact only
 * @param since the words that follow the total of an ongoing impact
 */
export function describeWorstImpact(
  context: NarrationContext,
  isOngoing?: boolean,
  since = 'since the fault began',
): NarrationPart[] | null {
  let worst: MeasuredImpact | null = null;
  for (const found of measureImpacts(context, isOngoing))
    if (found.score > (worst?.score ?? 0)) worst = found;
  if (!worst) return null;
  return isOngoing && worst.isTotal ? say`${worst.parts} ${since}` : worst.parts;
}

/** The metrics of permanent loss that the kinds of this run declare. */
function permanentLossMetrics(context: NarrationContext): { one: SimNode; impact: Impact }[] {
  return context.world.nodes.flatMap((one) =>
    (context.kindOf(one).narration?.impact ?? [])
      .filter(({ stays }) => stays)
      .map((impact) => ({ one, impact })),
  );
}

/** Describes the worst permanent loss since the action; null when there is none. */
export function describePermanentLoss(context: NarrationContext): NarrationPart[] | null {
  const found = permanentLossMetrics(context).flatMap(
    ({ one, impact }) => measure(context, one, impact) ?? [],
  );
  return found.sort((a, b) => b.score - a.score).at(0)?.parts ?? null;
}

/** Whether something was permanently lost at any time of the run. */
export function hasPermanentLoss(context: NarrationContext): boolean {
  const { places } = context.session.model.catalog;
  return permanentLossMetrics(context).some(({ one, impact: { metric } }) => {
    const name = places.has(`${one.id}.${metric}`) ? `${one.id}.${metric}` : metric;
    const place = places.get(name);
    return (place?.type === 'gauge' ? context.metrics.gauges[place.index] : context.count(name, 0)) > 0;
  });
}

/** The size of each node's worst impact, keyed by node and metric. */
export function impactSizes(context: NarrationContext): Map<string, number> {
  return new Map(measureImpacts(context).map(({ name, size }) => [name, size]));
}

function measureImpacts(context: NarrationContext, isOngoing?: boolean): MeasuredImpact[] {
  const all: MeasuredImpact[] = [];
  const { input, healedUs } = context.action;
  const cutOff = input.action === 'isolate' && !healedUs ? affectedNodes(input) : [];
  for (const one of context.world.nodes) {
    // An isolated node has no reliable view of the system.
    if (!one.present || cutOff.includes(one.id)) continue;
    // The queue of a sibling is not caused by the slow node.
    if (context.action.input.action === 'slow' && one !== context.target && isSiblingOfTarget(context, one))
      continue;
    for (const impact of context.kindOf(one).narration?.impact ?? []) {
      const found = measure(context, one, impact);
      if (!found || (isOngoing !== undefined && found.isOngoing !== isOngoing)) continue;
      all.push(found);
      // A kind declares its worst impact first.
      break;
    }
  }
  return all;
}

/** Whether a node is a sibling of the action's target: of the same kind, and with the same senders. */
function isSiblingOfTarget({ target, world }: NarrationContext, { kind, index }: SimNode): boolean {
  const sendersTo = (node?: number): string =>
    world.links
      .filter(({ to, sent }) => to === node && sent > 0)
      .map(({ from }) => from)
      .join();
  return kind === target?.kind && sendersTo(index) === sendersTo(target.index);
}

function measure(context: NarrationContext, one: SimNode, impact: Impact): MeasuredImpact | null {
  const { places } = context.session.model.catalog;
  const own = places.get(`${one.id}.${impact.metric}`);
  const place = own ?? places.get(impact.metric);
  // For a node that is down, only its gauges and its permanent losses count.
  if (!place || (!one.up && place.type !== 'gauge' && !impact.stays)) return null;
  const isGauge = place.type === 'gauge';
  // Counters are summed over all nodes of the kind.
  const counters = own
    ? context.world.nodes.filter(({ kind }) => kind === one.kind).map(({ id }) => `${id}.${impact.metric}`)
    : [impact.metric];
  const excess = isGauge
    ? (impact.stays ? gaugeGrowth : gaugeExcess)(context, place.index)
    : counterExcess(context, counters, impact);
  if (!excess) return null;
  const { now, usual, isOngoing } = excess;
  const words = countWords(now, impact.one, impact.many);
  const parts = own && isGauge ? say`${words} at ${node(one.id)}` : say`${words}`;
  const score = (now - usual) / Math.sqrt(usual + 1);
  return { name: `${one.id}.${impact.metric}`, size: now, isOngoing, isTotal: !isGauge, score, parts };
}

interface Excess {
  now: number;
  usual: number;
  isOngoing: boolean;
}

function isUnusual(now: number, usual: number): boolean {
  return now >= (usual > 0 ? 2 * usual + 2 : 1);
}

/** The growth of a gauge of permanent losses since the action. */
function gaugeGrowth(context: NarrationContext, index: number): Excess | null {
  const now = Math.round(context.metrics.gauges[index]);
  const usual = context.gauge(index, Math.max(0, context.atUs - US_PER_S), context.atUs);
  return now - usual >= 1 ? { now, usual, isOngoing: false } : null;
}

function gaugeExcess(context: NarrationContext, index: number): Excess | null {
  const now = Math.round(context.metrics.gauges[index]);
  const usual = context.gauge(index, context.baselineFromUs, context.atUs);
  // A short peak does not count as impact.
  const steady = Math.min(
    now,
    context.gauge(index, Math.max(context.atUs, context.nowUs - ONGOING_US)) + 0.01,
  );
  if (!isUnusual(steady, usual) || (usual > 0 && now < MIN_BACKLOG)) return null;
  return { now, usual, isOngoing: true };
}

function counterExcess(
  context: NarrationContext,
  metrics: readonly string[],
  { stays }: Impact,
): Excess | null {
  const { nowUs, action, baselineFromUs } = context;
  // A crash loses data at its very instant, so the metric window that contains the action counts in full.
  const divided = stays && windowsBetween(context.metrics, context.atUs, context.atUs + 1, nowUs).at(0);
  const atUs = divided ? Math.min(context.atUs, divided.fromUs) : context.atUs;
  const count = (fromUs: number, toUs?: number): number =>
    metrics.reduce((sum, metric) => sum + context.count(metric, fromUs, toUs), 0);
  const usualIn = (lengthUs: number): number =>
    atUs > baselineFromUs ? (count(baselineFromUs, atUs) * lengthUs) / (atUs - baselineFromUs) : 0;
  // If the counter also grows in the baseline, its growth after the healing is not attributed to the action.
  const untilUs = usualIn(1) > 0 ? (action.healedUs ?? nowUs) : nowUs;
  const now = Math.round(count(atUs, untilUs));
  const usual = usualIn(untilUs - atUs);
  if (!isUnusual(now, usual)) return null;
  const lately = count(
    Math.min(nowUs, Math.max((action.healedUs ?? atUs) + SETTLING_US, nowUs - ONGOING_US)),
  );
  const isOngoing = isUnusual(lately, usualIn(ONGOING_US));
  return isOngoing
    ? { now: Math.round(count(atUs)), usual: usualIn(nowUs - atUs), isOngoing }
    : { now, usual, isOngoing };
}

/** The invariant that was violated last since the action, with the first sentence of its message; else null. */
export function latestViolation({
  world,
  session,
  atUs,
}: NarrationContext): { id: string; parts: NarrationPart[]; atUs: number; event: number } | null {
  const broken = world.invariants
    .map((state, index) => ({ ...state, invariant: session.model.invariants[index] }))
    .filter(({ brokenAtUs }) => brokenAtUs >= atUs)
    .sort((a, b) => b.brokenAtUs - a.brokenAtUs)
    .at(0);
  if (!broken) return null;
  const [first] = broken.invariant.says(broken.memo).split(/(?<=\.) (?=[A-Z])/);
  return {
    id: broken.invariant.id,
    parts: say`${first.replace(/\.$/, '')}`,
    atUs: broken.brokenAtUs,
    event: broken.brokenAtEvent,
  };
}
