/** Measures what requests do not show, such as backlogs and lost data, from the metrics that node kinds declare. */
import type { Impact } from '../../kernel/narration';
import { gaugeMean } from '../../kernel/readings';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { grouped } from '../../nodes/serving/phrases';
import { countIn, storedWindows } from '../metrics/signals';
import type { NarrationContext } from './context';
import type { NarrationPart, Statement } from './narration';
import { node, say } from './parts';
import { countWords } from './quantities';

/** A smaller backlog is normal anywhere. The exception is a gauge that is otherwise always 0. */
const MIN_BACKLOG = 5;
/** An impact is ongoing if there was some within this time. */
const ONGOING_US = 2 * US_PER_S;

const MAX_SHARES = 3;

type Duration = 'permanent' | 'ongoing' | 'past';

interface Measurement {
  duration: Duration;
  value: number;
  /** The value that the baseline predicts. */
  usual: number;
  parts: NarrationPart[];
}

/**
 * The impact that exceeds its baseline most; null when there is none.
 * @param duration without it, an ongoing impact, or else a past one
 */
export function describeImpact(context: NarrationContext, duration?: Duration): Statement | null {
  if (!duration) return describeImpact(context, 'ongoing') ?? describeImpact(context, 'past');
  // An isolated node has no reliable view of the system.
  const isolated = duration === 'permanent' ? [] : context.isolatedIds();
  const nodes = context.nodes.filter(({ id }) => !isolated.includes(id));
  // The square root makes metrics of different sizes comparable.
  const excess = ({ value, usual }: Measurement): number => (value - usual) / Math.sqrt(usual + 1);
  const worst = nodes
    .flatMap(
      (one) =>
        // A kind declares its worst impact first.
        (context.kindOf(one).narration?.impact ?? [])
          .filter(({ stays }) => (stays === true) === (duration === 'permanent'))
          .map((impact) => measure(context, nodes, one, impact))
          .find((found) => found?.duration === duration) ?? [],
    )
    .sort((a, b) => excess(b) - excess(a))
    .at(0);
  return worst ? { rule: 'impact', tone: 'warn', parts: worst.parts } : null;
}

/** Whether something was permanently lost at any time of the run. */
export function hasPermanentLoss(context: NarrationContext): boolean {
  return context.nodes.some((one) =>
    context.kindOf(one).narration?.impact?.some((impact) => {
      const place = impact.stays && placeOf(context, one, impact.metric);
      if (!place) return false;
      const { gauges } = context.world.metrics;
      return (
        (place.type === 'gauge' ? gauges[place.index] : context.total(indicesOf(context, [one], impact), 0)) >
        0
      );
    }),
  );
}

/** A node's own metric of this name, or else the run's. */
function placeOf({ session }: NarrationContext, { id }: SimNode, metric: string) {
  const { places } = session.model.catalog;
  return places.get(`${id}.${metric}`) ?? places.get(metric);
}

function measure(
  context: NarrationContext,
  nodes: readonly SimNode[],
  one: SimNode,
  impact: Impact,
): Measurement | null {
  const place = placeOf(context, one, impact.metric);
  if (!place) return null;
  const isOwn = context.session.model.catalog.places.has(`${one.id}.${impact.metric}`);
  if (place.type === 'gauge' && isOwn && !impact.isShared) {
    const isDrawn = context.visibility.isDrawn(one.id);
    // The backlog of a node that is not drawn matches no number on screen.
    if (!isDrawn && !impact.stays) return null;
    return measureGauges(context, [place.index], impact, isDrawn ? say` at ${node(one.id)}` : []);
  }
  // Everything else is summed over all nodes of the kind, so the first node stands for them.
  if (nodes.find(({ kind }) => kind === one.kind) !== one) return null;
  const peers = (impact.isShared ? context.nodes : nodes).filter(({ kind }) => kind === one.kind);
  const indices = indicesOf(context, peers, impact);
  return place.type === 'gauge'
    ? measureGauges(context, indices, impact, [])
    : measureCounters(
        context,
        indices,
        impact,
        isOwn && impact.stays ? describeShares(context, peers, impact) : [],
      );
}

function indicesOf(context: NarrationContext, nodes: readonly SimNode[], { metric, plus }: Impact): number[] {
  const metrics = plus === undefined ? [metric] : [metric, plus];
  return [
    ...new Set(nodes.flatMap((one) => metrics.flatMap((name) => placeOf(context, one, name)?.index ?? []))),
  ];
}

/** Where a loss happened, if nodes with cards of their own share the kind: a chart or card may count only one. */
function describeShares(
  context: NarrationContext,
  peers: readonly SimNode[],
  impact: Impact,
): NarrationPart[] {
  const groups = new Set(peers.map(({ index }) => context.session.model.nodes[index].group));
  const shares = peers
    .map((one) => ({ id: one.id, count: context.total(indicesOf(context, [one], impact)) }))
    .filter(({ count }) => count > 0);
  if (groups.size < 2 || shares.length === 0 || shares.length > MAX_SHARES) return [];
  const [first, ...rest] = shares.map(({ id, count }) => say`${grouped(count)} at ${node(id)}`);
  const parts =
    rest.length === 0
      ? say` at ${node(shares[0].id)}`
      : say` (${rest.reduce((all, one) => say`${all}, ${one}`, first)})`;
  return context.ifDrawn(parts) ?? [];
}

function isUnusual(value: number, usual: number): boolean {
  return value >= (usual > 0 ? 2 * usual + 2 : 1);
}

function measureGauges(
  { world, startUs, nowUs, baseline }: NarrationContext,
  gauges: readonly number[],
  impact: Impact,
  where: NarrationPart[],
): Measurement | null {
  const sum = (read: (index: number) => number): number =>
    gauges.reduce((all, index) => all + (read(index) || 0), 0);
  const mean = (fromUs: number, toUs: number): number =>
    sum((index) => gaugeMean(world.metrics, index, fromUs, toUs, nowUs));
  const value = Math.round(sum((index) => world.metrics.gauges[index]));
  const parts = say`${countWords(value, impact.one, impact.many)}${where}`;
  if (impact.stays) {
    const usual = mean(Math.max(0, baseline.toUs - US_PER_S), baseline.toUs);
    return value - usual >= 1 ? { duration: 'permanent', value, usual, parts } : null;
  }
  const usual = mean(baseline.fromUs, baseline.toUs);
  // A short peak does not count.
  const steady = Math.min(value, mean(Math.max(startUs, nowUs - ONGOING_US), nowUs) + 0.01);
  return isUnusual(steady, usual) && (usual === 0 || value >= MIN_BACKLOG)
    ? { duration: 'ongoing', value, usual, parts }
    : null;
}

function measureCounters(
  context: NarrationContext,
  counters: number[],
  impact: Impact,
  where: NarrationPart[],
): Measurement | null {
  const { session, startUs, nowUs, baseline } = context;
  const value = context.total(counters);
  if (value === 0) return null;
  const before = storedWindows(session, baseline.fromUs).filter(({ fromUs }) => fromUs < baseline.toUs);
  const usualPerUs = countIn(before, counters) / Math.max(1, baseline.toUs - baseline.fromUs);
  const usual = usualPerUs * (nowUs - startUs);
  if (!impact.stays && !isUnusual(value, usual)) return null;
  const recent = countIn(storedWindows(session, Math.max(startUs, nowUs - ONGOING_US)), counters);
  const duration = impact.stays
    ? 'permanent'
    : isUnusual(recent, usualPerUs * ONGOING_US)
      ? 'ongoing'
      : 'past';
  const parts = say`${countWords(value, impact.one, impact.many)}${where}${context.periodWords(counters)}`;
  return { duration, value, usual, parts };
}
