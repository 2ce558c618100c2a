/** What the narration measures: the run at its playhead, and the baseline before the faults. */
import type { AnyNodeKind } from '../../kernel/node/contract';
import { isFaultName, takesDown, type Input } from '../../kernel/shared/input';
import { countBetween, gaugeMean } from '../../kernel/metrics/readings';
import { US_PER_S } from '../../kernel/shared/time';
import type { SimNode, World } from '../../kernel/world';
import { PLAIN_GRID, windowStart, type ChartContext } from '../../scenario/lab/signals';
import type { Mark } from '../history/marks';
import { totalsSince } from '../metrics/exact-count';
import { firstInputUs } from '../metrics/lesson';
import type { Span } from '../metrics/signals';
import type { Session } from '../session';
import { clipsOf } from '../shared/log';
import type { Total } from './facts';
import { affectedNodes } from './group-faults';
import type { NarrationPart } from './narration';
import type { RejectedAction, UserAction } from './user-action';
import type { Visibility } from './visibility';

const BASELINE_US = 8 * US_PER_S;
const MIN_BASELINE_US = 2 * US_PER_S;
/** A system may still be recovering this long after a fault, as while a breaker is open. */
const RECOVERY_US = 20 * US_PER_S;
/** The windows of the metrics that end this long before an action hold nothing of its effect. */
const MARGIN_US = US_PER_S / 4;

/** Whether a fault keeps its node from responding to anybody. */
export function makesUnavailable(input: Input): boolean {
  return takesDown(input.action) || ['isolate', 'pause'].includes(input.action);
}

export const isRunning = ({ up, pauses }: SimNode): boolean => up && pauses === 0;

/** The nodes and groups to which a sentence links. */
export function nodesIn(parts: readonly NarrationPart[]): string[] {
  return parts.flatMap(({ link }) => (link && 'node' in link ? link.node : []));
}

/** The whole seconds before a time. */
function spanBefore(us: number): Span {
  const toUs = windowStart(PLAIN_GRID, us);
  return { fromUs: Math.max(0, toUs - BASELINE_US), toUs };
}

/**
 * The seconds before a time with which later signals are compared. A time with a fault, just after one, or without
 * traffic tells nothing of what is normal, so they move to before it, though not past a change of a setting.
 */
export function baselineBefore({ branch, marks }: Session, us: number): Span {
  const clips = clipsOf(
    branch.inputs.filter(({ atUs }) => atUs < us),
    marks,
  );
  const switches = clips.filter(({ input }) => input.action === 'traffic');
  const setUs = clips.findLast(({ input }) => input.action === 'set')?.input.atUs ?? 0;
  return clips.reduceRight((span, clip) => {
    const { action, target, atUs } = clip.input;
    const isOff = action === 'traffic' && target === 'off';
    // Even a short baseline is better than the load of a spike.
    const isFault = isFaultName(action) && atUs >= setUs + (action === 'spike' ? 0 : MIN_BASELINE_US);
    const endUs = isOff
      ? switches.at(switches.indexOf(clip) + 1)?.input.atUs
      : (clip.endsAtUs ?? Infinity) + RECOVERY_US;
    return (isOff || isFault) && atUs < span.toUs && (endUs ?? Infinity) > span.fromUs
      ? spanBefore(atUs)
      : span;
  }, spanBefore(us));
}

export class NarrationContext {
  readonly session: Session;
  readonly action: UserAction;
  readonly charts: ChartContext;
  readonly visibility: Visibility;
  readonly world: Readonly<World>;
  readonly nowUs: number;
  /** The start of the first of the overlapping faults. Counts begin here. */
  readonly startUs: number;
  /** The time of what the first sentence tells: the action, its end, or a rejected input. */
  readonly actionUs: number;
  readonly baseline: Span;
  readonly isTrafficOff: boolean;
  /** The time since the action, or since it was healed. */
  readonly sinceUs: number;
  /** The present nodes that can affect what is on screen. */
  readonly nodes: readonly SimNode[];
  /** Those of them that send requests. */
  readonly sources: readonly SimNode[];
  /** The node that the action targets; undefined when it targets something else, such as a link. */
  readonly target: SimNode | undefined;
  /** No other fault is open, and the narration begins with this action. */
  readonly isSingleFault: boolean;
  /** The narration begins with a rejected input, and not with the action. */
  readonly followsRejection: boolean;
  /** The marks up to the playhead. After a rewind, the session also holds later ones. */
  readonly marks: readonly Mark[];

  constructor(
    session: Session,
    action: UserAction,
    charts: ChartContext,
    visibility: Visibility,
    rejection: RejectedAction | null,
  ) {
    const { sim, playheadUs } = session;
    this.session = session;
    this.action = action;
    this.charts = charts;
    this.visibility = visibility;
    this.world = sim.world;
    this.nowUs = playheadUs;
    this.startUs = action.firstFaultUs;
    this.actionUs = rejection?.input.atUs ?? action.healedUs ?? action.input.atUs;
    this.baseline = baselineBefore(session, this.startUs);
    this.isTrafficOff =
      sim.edges.findLast(({ input }) => input.action === 'traffic' && input.atUs <= playheadUs + 1)?.input
        .target === 'off';
    this.sinceUs = playheadUs - (action.healedUs ?? action.input.atUs);
    this.nodes = sim.world.nodes.filter(({ id, present }) => present && visibility.isRelated(id));
    this.sources = this.nodes.filter((one) => this.kindOf(one).isSource === true);
    this.target = sim.world.nodes.find(({ id }) => id === action.input.target);
    this.followsRejection = rejection !== null;
    this.isSingleFault = action.alsoOpen.length === 0 && !rejection;
    this.marks = session.marks.filter(({ event }) => event <= sim.world.events);
  }

  kindOf({ index }: SimNode): AnyNodeKind {
    return this.session.model.nodes[index].kind;
  }

  groupOf({ index }: SimNode): string {
    return this.session.model.nodes[index].group;
  }

  /** The ids of the nodes that are isolated now. */
  isolatedIds(): string[] {
    const { input, healedUs, alsoOpen } = this.action;
    return [...(healedUs === null ? [input] : []), ...alsoOpen]
      .filter(({ action }) => action === 'isolate')
      .flatMap(affectedNodes);
  }

  /** The ids of the nodes that other open faults keep from responding. */
  othersUnavailable(): string[] {
    return this.action.alsoOpen.filter(makesUnavailable).flatMap(affectedNodes);
  }

  /** The sentence, unless it names a node that is not on screen. */
  ifDrawn(parts: NarrationPart[] | null): NarrationPart[] | null {
    return parts && this.visibility.hiddenIn(parts).length === 0 ? parts : null;
  }

  /** What to call a node that is not drawn, such as `the load balancer`; null if that would be ambiguous. */
  roleOf(id: string): string | null {
    const one = this.nodes.find((other) => other.id === id);
    if (!one || this.nodes.some((other) => other !== one && other.kind === one.kind)) return null;
    return `the ${this.kindOf(one).title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`;
  }

  /** The growth of a counter between two times; 0 when the run has none of that name. */
  count(metric: string, fromUs: number, toUs = this.nowUs): number {
    const place = this.session.model.catalog.places.get(metric);
    return place === undefined ? 0 : countBetween(this.world.metrics, place.index, fromUs, toUs, this.nowUs);
  }

  /** The mean growth of a counter per second; 0 for an empty span. */
  rate(metric: string, { fromUs, toUs }: Span): number {
    return toUs > fromUs ? (this.count(metric, fromUs, toUs) * US_PER_S) / (toUs - fromUs) : 0;
  }

  /** The exact growth of some counters, as the first chart counts it. */
  total(counters: readonly number[], sinceUs = this.startUs): number {
    return Math.round(totalsSince(this.session, counters, sinceUs).at(-1)?.total ?? 0);
  }

  totalOf(counters: readonly number[]): Total {
    const starts = [this.startUs, this.actionUs, this.action.input.atUs, firstInputUs(this.session)];
    const [count, sinceAction, own, inAll] = starts.map((us) =>
      counters.length > 0 ? this.total(counters, us) : 0,
    );
    // A sent request does not count as the first input.
    return { count, sinceAction, own, inAll: Math.max(count, inAll) };
  }

  /** The growth of a counter, given by its full name, since the action began. */
  countSinceAction(metric: string): number {
    const place = this.session.model.catalog.places.get(metric);
    return place?.type === 'counter' ? this.total([place.index], this.action.input.atUs) : 0;
  }

  /** The sum of some gauges just before an input or its end. */
  gaugesBefore(gauges: readonly number[], us: number): number {
    const toUs = Math.max(0, us - MARGIN_US);
    const read = (index: number): number =>
      gaugeMean(this.world.metrics, index, Math.max(0, toUs - MARGIN_US), toUs, this.nowUs) || 0;
    return gauges.reduce((sum, index) => sum + read(index), 0);
  }
}
