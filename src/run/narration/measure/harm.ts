/** Measures the metrics that are declared as harm: backlogs, stale reads, permanent losses. */
import { harmsOf } from '../../../kernel/metrics/harm';
import type { Impact } from '../../../kernel/metrics/harm';
import { gaugeMean } from '../../../kernel/metrics/readings';
import { sum } from '../../../kernel/shared/numbers';
import { US_PER_S } from '../../../kernel/shared/time';
import type { SimNode } from '../../../kernel/world';
import { countIn, storedWindows } from '../../metrics/signals';
import type { NarrationContext } from '../context';
import type { Amount, Fact } from '../facts';

/** A smaller backlog is normal anywhere. The exception is a gauge that is otherwise always 0. */
const MIN_BACKLOG = 5;
/** Harm goes on if there was some within this time. */
const ONGOING_US = 2 * US_PER_S;
const PAUSE_US = US_PER_S / 2;
const MAX_SHARES = 3;

/** A metric that holds harm. A metric of the whole run has no owner. */
interface Source {
  harm: Impact;
  owner: SimNode | null;
  name: string;
  index: number;
  isGauge: boolean;
}

/** The sources of some nodes, in groups that are told as one number. */
function groupSources(
  context: NarrationContext,
  nodes: readonly SimNode[],
  keyOf: (source: Source) => string | null,
): Source[][] {
  const { places } = context.session.model.catalog;
  const byMetric = new Map<string, Source>();
  for (const one of nodes)
    for (const harm of harmsOf(context.kindOf(one)))
      for (const metric of [harm.metric, harm.plus ?? []].flat()) {
        const own = places.get(`${one.id}.${metric}`);
        const place = own ?? places.get(metric);
        if (place)
          byMetric.set(place.name, {
            harm,
            owner: own ? one : null,
            name: place.name,
            index: place.index,
            isGauge: place.type === 'gauge',
          });
      }
  const groups = new Map<string, Source[]>();
  for (const source of byMetric.values()) {
    const key = keyOf(source);
    if (key !== null) groups.set(key, [...(groups.get(key) ?? []), source]);
  }
  return [...groups.values()];
}

const indicesOf = (sources: readonly Source[], isGauge: boolean): number[] =>
  sources.filter((one) => one.isGauge === isGauge).map(({ index }) => index);

/** The growth of the counters per microsecond of the baseline. */
function usualRate({ session, baseline }: NarrationContext, sources: readonly Source[]): number {
  const before = storedWindows(session, baseline.fromUs).filter(({ fromUs }) => fromUs < baseline.toUs);
  return countIn(before, indicesOf(sources, false)) / Math.max(1, baseline.toUs - baseline.fromUs);
}

/** The growth of the counters since the first fault, plus the present value of the gauges. */
function amountOf(context: NarrationContext, sources: readonly Source[], usual: number): Amount {
  const gauges = indicesOf(sources, true);
  const level = Math.round(sum(gauges.map((index) => context.world.metrics.gauges[index] || 0)));
  const total = context.totalOf(indicesOf(sources, false));
  const riseSince = (us: number): number => level - Math.round(context.gaugesBefore(gauges, us));
  const sinceAction = total.sinceAction + riseSince(context.actionUs);
  return {
    harm: sources[0].harm,
    sources: sources.map(({ name }) => name),
    isGauge: gauges.length > 0,
    count: total.count + level,
    inAll: total.inAll + level,
    sinceAction,
    own: total.own + riseSince(context.action.input.atUs),
    usual,
    isNew: sinceAction > 0,
    shares: [],
  };
}

function meanLevel(
  { world, nowUs }: NarrationContext,
  sources: readonly Source[],
  fromUs: number,
  toUs: number,
): number {
  return sum(
    indicesOf(sources, true).map(
      (index) => gaugeMean(world.metrics, index, Math.max(0, fromUs), toUs, nowUs) || 0,
    ),
  );
}

const isUnusual = (value: number, usual: number): boolean => value >= (usual > 0 ? 2 * usual + 2 : 1);

function measureLevel(context: NarrationContext, sources: readonly Source[]): Fact | null {
  const { startUs, actionUs, nowUs, baseline } = context;
  const usual = meanLevel(context, sources, baseline.fromUs, baseline.toUs);
  const amount = amountOf(context, sources, usual);
  const { harm, count, sinceAction } = amount;
  // A short peak does not count.
  const steady = Math.min(
    count,
    meanLevel(context, sources, Math.max(startUs, nowUs - ONGOING_US), nowUs) + 0.01,
  );
  if (!isUnusual(steady, usual) || (usual > 0 && count < MIN_BACKLOG)) return null;
  const [{ owner }] = sources;
  const shares =
    owner && !harm.isShared && context.visibility.isDrawn(owner.id) ? [{ id: owner.id, count }] : [];
  const isNew = actionUs === startUs || !isUnusual(count - sinceAction, usual);
  return {
    kind: 'harm',
    amount: { ...amount, isNew, shares },
    nodes: shares.map(({ id }) => id),
    metrics: [harm.metric],
  };
}

function measureCount(context: NarrationContext, sources: readonly Source[]): Fact | null {
  const { session, startUs, actionUs, nowUs } = context;
  const counters = indicesOf(sources, false);
  if (context.total(counters) === 0) return null;
  const usualPerUs = usualRate(context, sources);
  const amount = amountOf(context, sources, usualPerUs * (nowUs - startUs));
  const recent = countIn(storedWindows(session, Math.max(startUs, nowUs - ONGOING_US)), counters);
  const isOngoing = isUnusual(recent, usualPerUs * ONGOING_US);
  if (!isUnusual(amount.count, amount.usual)) return null;
  // What has ended before the action is no effect of it.
  if (!isOngoing && amount.own === 0) return null;
  const isNew = isUnusual(amount.sinceAction, usualPerUs * (nowUs - actionUs));
  const hasPaused = countIn(storedWindows(session, nowUs - PAUSE_US), counters) === 0;
  return {
    kind: isOngoing ? 'harm' : 'pastHarm',
    amount: { ...amount, isNew, hasPaused, ...(usualPerUs > 0 && { exceedsUsual: true }) },
    metrics: [amount.harm.metric],
  };
}

/** An isolated node has no reliable view of the system, so it proves no harm. A total includes its count all the same. */
function measureSources(context: NarrationContext, sources: readonly Source[]): Fact | null {
  const measure = sources[0].isGauge ? measureLevel : measureCount;
  const isolated = context.isolatedIds();
  // The gauge of a node that is down stands still. That is right only for work that it has stored.
  const isFrozen = ({ harm, owner, isGauge }: Source): boolean =>
    isGauge && owner?.up === false && !harm.isBacklog;
  const reliable = sources.filter(
    (one) => one.harm.isShared ?? !(isolated.includes(one.owner?.id ?? '') || isFrozen(one)),
  );
  const fact = reliable.length > 0 ? measure(context, reliable) : null;
  return fact && reliable.length < sources.length ? measure(context, sources) : fact;
}

/** The harm that exceeds its baseline most: one that goes on, or else a past one. Null when there is none. */
export function measureHarm(context: NarrationContext): Extract<Fact, { amount: Amount }> | null {
  const measured = groupSources(context, context.nodes, ({ harm, owner, isGauge }) =>
    harm.stays ? null : `${harm.metric} ${harm.many} ${isGauge && !harm.isShared ? owner?.id : ''}`,
  ).flatMap((sources) => {
    const fact = measureSources(context, sources);
    const [{ owner }] = sources;
    return fact && 'amount' in fact ? { fact, owner, kind: owner?.kind } : [];
  });
  // Work moves between the backlogs of a node. The one from before the action stays, and so does its chart.
  const olderBacklogs = measured.filter(({ fact: { amount } }) => amount.harm.isBacklog && !amount.isNew);
  const candidates = measured.filter(
    ({ fact: { amount }, owner }) =>
      !(amount.harm.isBacklog && amount.isNew && olderBacklogs.some((one) => one.owner === owner)),
  );
  // A kind declares its worst harm first. The square root makes metrics of different sizes comparable.
  const worst = candidates.filter(
    ({ fact, kind }) =>
      candidates.find((one) => one.kind === kind && one.fact.kind === fact.kind)?.fact.amount.harm ===
      fact.amount.harm,
  );
  const excess = ({ count, usual }: Amount): number => (count - usual) / Math.sqrt(usual + 1);
  const facts = worst.map(({ fact }) => fact).sort((a, b) => excess(b.amount) - excess(a.amount));
  const fact = facts.find(({ kind }) => kind === 'harm') ?? facts.at(0);
  if (!fact) return null;
  const others = measured.map((one) => one.fact.amount).filter((one) => one.isGauge && one !== fact.amount);
  return { ...fact, amount: { ...fact.amount, peers: peersOf(context, fact.amount) }, others };
}

/** The other drawn members of a node's group whose gauge is about as high as its own. */
function peersOf(context: NarrationContext, { harm, count, shares }: Amount): string[] {
  const owner = context.nodes.find(({ id }) => id === shares.at(0)?.id);
  const isAlike = (one: SimNode): boolean => {
    const place = context.session.model.catalog.places.get(`${one.id}.${harm.metric}`);
    return (
      place?.type === 'gauge' && Math.abs(context.world.metrics.gauges[place.index] - count) <= count / 4
    );
  };
  return context.nodes
    .filter((one) => owner && one !== owner && context.groupOf(one) === context.groupOf(owner))
    .filter((one) => one.up && context.visibility.isDrawn(one.id) && isAlike(one))
    .map(({ id }) => id);
}

/** The sources by the words of their loss. A node that has left still counts. */
function lossSources(context: NarrationContext): Source[][] {
  const nodes = context.world.nodes.filter(({ id }) => context.visibility.isRelated(id));
  // A standby that has taken over has the gauges of the former primary too.
  const isReplaced = (one: SimNode): boolean =>
    nodes.some(
      (other) => other.leadsSinceUs > one.leadsSinceUs && context.groupOf(other) === context.groupOf(one),
    );
  return groupSources(context, nodes, ({ harm, owner, isGauge }) =>
    harm.stays && !(isGauge && owner && isReplaced(owner)) ? harm.many : null,
  );
}

export function hasPermanentLoss(context: NarrationContext): boolean {
  return lossSources(context).some(
    (sources) => amountOf(context, sources, 0).count > 0 || context.total(indicesOf(sources, false), 0) > 0,
  );
}

/** Every permanent loss since the first fault: those that have grown since the action, then the largest. */
export function measureLosses(context: NarrationContext): Amount[] {
  const { toUs } = context.baseline;
  const grown = lossSources(context)
    .map((sources) => ({
      parts: sources,
      ...amountOf(context, sources, meanLevel(context, sources, toUs - US_PER_S, toUs)),
    }))
    .filter(({ count, usual }) => count - usual >= 1)
    .sort((a, b) => Number(b.isNew) - Number(a.isNew) || b.count - b.usual - (a.count - a.usual));
  const keyOf = ({ harm }: Amount): string => harm.sameLoss ?? harm.many;
  return grown
    .filter((loss) => loss === grown.find((other) => keyOf(other) === keyOf(loss)))
    .map(({ parts, ...loss }) => {
      const expected = usualRate(context, parts) * (context.nowUs - context.startUs);
      const exceedsUsual = expected > 0 ? isUnusual(loss.count, expected) : undefined;
      return { ...loss, exceedsUsual, shares: sharesOf(context, parts) };
    });
}

/** Where a loss happened, if a card shows it, or if several cards could: a chart or a card may count only one. */
function sharesOf(context: NarrationContext, sources: readonly Source[]): Amount['shares'] {
  const owners = [...new Set(sources.map(({ owner }) => owner))];
  const groups = new Set(owners.map((owner) => owner && context.groupOf(owner)));
  const [{ isGauge, harm }] = sources;
  if (groups.has(null) || harm.isShared || (groups.size < 2 && !isGauge)) return [];
  const shares = owners
    .filter((one) => one !== null)
    .map((one) => ({
      id: one.id,
      count: amountOf(
        context,
        sources.filter(({ owner }) => owner === one),
        0,
      ).count,
    }))
    .filter(({ count }) => count > 0);
  return shares.length <= MAX_SHARES && shares.every(({ id }) => context.visibility.isDrawn(id))
    ? shares
    : [];
}
