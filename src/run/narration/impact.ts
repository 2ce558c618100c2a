/**
 * Measures the impact that client requests do not show, such as backlogs and lost data, from the metrics that each
 * node kind declares for it. Also finds violated invariants.
 */
import { windowsBetween } from '../../kernel/readings';
import type { Impact } from '../../kernel/narration';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { endsOf } from './group-faults';
import type { Look } from './look';
import { node, say } from './parts';
import { countWords } from './quantities';
import type { NarrationPart } from './narration';

/** A smaller backlog is normal anywhere. The exception is a gauge that is otherwise always 0. */
const SMALL_PRINT = 5;
/** An impact is ongoing if there was some within this time. */
const LATELY_US = 2 * US_PER_S;
/** Just after a healing, nodes still count old damage that they discover, so this time is ignored. */
const SETTLED_US = 0.7 * US_PER_S;

interface Found {
  /** The node and the metric. */
  name: string;
  /** The number that the sentence quotes. */
  size: number;
  /** The impact is ongoing: a backlog remains, or the counter still grows. */
  goesOn: boolean;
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
export function impactOf(
  look: Look,
  goesOn?: boolean,
  since = 'since the fault began',
): NarrationPart[] | null {
  let worst: Found | null = null;
  for (const found of allImpact(look, goesOn)) if (found.score > (worst?.score ?? 0)) worst = found;
  if (!worst) return null;
  return goesOn && worst.isTotal ? say`${worst.parts} ${since}` : worst.parts;
}

/** The metrics of permanent loss that the kinds of this run declare. */
function lastingOf(look: Look): { one: SimNode; impact: Impact }[] {
  return look.world.nodes.flatMap((one) =>
    (look.kindOf(one).narration?.impact ?? [])
      .filter(({ stays }) => stays)
      .map((impact) => ({ one, impact })),
  );
}

/** Describes the worst permanent loss since the action; null when there is none. */
export function lossOf(look: Look): NarrationPart[] | null {
  const found = lastingOf(look).flatMap(({ one, impact }) => measure(look, one, impact) ?? []);
  return found.sort((a, b) => b.score - a.score).at(0)?.parts ?? null;
}

/** Whether something was permanently lost at any time of the run. */
export function hasLoss(look: Look): boolean {
  const { places } = look.session.model.catalog;
  return lastingOf(look).some(({ one, impact: { metric } }) => {
    const name = places.has(`${one.id}.${metric}`) ? `${one.id}.${metric}` : metric;
    const place = places.get(name);
    return (place?.type === 'gauge' ? look.metrics.gauges[place.index] : look.count(name, 0)) > 0;
  });
}

/** The size of each node's worst impact, keyed by node and metric. */
export function impactsOf(look: Look): Map<string, number> {
  return new Map(allImpact(look).map(({ name, size }) => [name, size]));
}

function allImpact(look: Look, goesOn?: boolean): Found[] {
  const all: Found[] = [];
  const { input, healedUs } = look.action;
  const cutOff = input.action === 'isolate' && !healedUs ? endsOf(input) : [];
  for (const one of look.world.nodes) {
    // An isolated node has no reliable view of the system.
    if (!one.present || cutOff.includes(one.id)) continue;
    // The queue of a sibling is not caused by the slow node.
    if (look.action.input.action === 'slow' && one !== look.victim && isTwin(look, one)) continue;
    for (const impact of look.kindOf(one).narration?.impact ?? []) {
      const found = measure(look, one, impact);
      if (!found || (goesOn !== undefined && found.goesOn !== goesOn)) continue;
      all.push(found);
      // A kind declares its worst impact first.
      break;
    }
  }
  return all;
}

/** Whether a node is a sibling of the action's target: of the same kind, and with the same senders. */
function isTwin({ victim, world }: Look, { kind, index }: SimNode): boolean {
  const sendersTo = (node?: number): string =>
    world.links
      .filter(({ to, sent }) => to === node && sent > 0)
      .map(({ from }) => from)
      .join();
  return kind === victim?.kind && sendersTo(index) === sendersTo(victim.index);
}

function measure(look: Look, one: SimNode, impact: Impact): Found | null {
  const { places } = look.session.model.catalog;
  const own = places.get(`${one.id}.${impact.metric}`);
  const place = own ?? places.get(impact.metric);
  // For a node that is down, only its gauges and its permanent losses count.
  if (!place || (!one.up && place.type !== 'gauge' && !impact.stays)) return null;
  const isGauge = place.type === 'gauge';
  // Counters are summed over all nodes of the kind.
  const counters = own
    ? look.world.nodes.filter(({ kind }) => kind === one.kind).map(({ id }) => `${id}.${impact.metric}`)
    : [impact.metric];
  const excess = isGauge
    ? (impact.stays ? grown : piledUp)(look, place.index)
    : countedUp(look, counters, impact);
  if (!excess) return null;
  const { now, usual, goesOn } = excess;
  const words = countWords(now, impact.one, impact.many);
  const parts = own && isGauge ? say`${words} at ${node(one.id)}` : say`${words}`;
  const score = (now - usual) / Math.sqrt(usual + 1);
  return { name: `${one.id}.${impact.metric}`, size: now, goesOn, isTotal: !isGauge, score, parts };
}

interface Excess {
  now: number;
  usual: number;
  goesOn: boolean;
}

function isUnusual(now: number, usual: number): boolean {
  return now >= (usual > 0 ? 2 * usual + 2 : 1);
}

/** The growth of a gauge of permanent losses since the action. */
function grown(look: Look, index: number): Excess | null {
  const now = Math.round(look.metrics.gauges[index]);
  const usual = look.gauge(index, Math.max(0, look.atUs - US_PER_S), look.atUs);
  return now - usual >= 1 ? { now, usual, goesOn: false } : null;
}

function piledUp(look: Look, index: number): Excess | null {
  const now = Math.round(look.metrics.gauges[index]);
  const usual = look.gauge(index, look.usualFromUs, look.atUs);
  // A short peak does not count as impact.
  const steady = Math.min(now, look.gauge(index, Math.max(look.atUs, look.nowUs - LATELY_US)) + 0.01);
  if (!isUnusual(steady, usual) || (usual > 0 && now < SMALL_PRINT)) return null;
  return { now, usual, goesOn: true };
}

function countedUp(look: Look, metrics: readonly string[], { stays }: Impact): Excess | null {
  const { nowUs, action, usualFromUs } = look;
  // A crash loses data at its very instant, so the metric window that contains the action counts in full.
  const divided = stays && windowsBetween(look.metrics, look.atUs, look.atUs + 1, nowUs).at(0);
  const atUs = divided ? Math.min(look.atUs, divided.fromUs) : look.atUs;
  const count = (fromUs: number, toUs?: number): number =>
    metrics.reduce((sum, metric) => sum + look.count(metric, fromUs, toUs), 0);
  const usualIn = (lengthUs: number): number =>
    atUs > usualFromUs ? (count(usualFromUs, atUs) * lengthUs) / (atUs - usualFromUs) : 0;
  // If the counter also grows in the baseline, its growth after the healing is not attributed to the action.
  const untilUs = usualIn(1) > 0 ? (action.healedUs ?? nowUs) : nowUs;
  const now = Math.round(count(atUs, untilUs));
  const usual = usualIn(untilUs - atUs);
  if (!isUnusual(now, usual)) return null;
  const lately = count(Math.min(nowUs, Math.max((action.healedUs ?? atUs) + SETTLED_US, nowUs - LATELY_US)));
  const goesOn = isUnusual(lately, usualIn(LATELY_US));
  return goesOn
    ? { now: Math.round(count(atUs)), usual: usualIn(nowUs - atUs), goesOn }
    : { now, usual, goesOn };
}

/** The invariant that was violated last since the action, with the first sentence of its message; else null. */
export function newestBreak({
  world,
  session,
  atUs,
}: Look): { id: string; parts: NarrationPart[]; atUs: number; event: number } | null {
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
