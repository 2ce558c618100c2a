/** What narration rules read: the metrics of the run at its playhead, and the baseline before the action. */
import { askedBetween, type AskedSums } from '../../kernel/asked';
import type { AnyNodeKind } from '../../kernel/contract';
import { quantile } from '../../kernel/histogram';
import { takesDown, type Input } from '../../kernel/input';
import type { Metrics } from '../../kernel/metrics';
import { countBetween, gaugeMean, histogramBetween } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import type { SimNode, World } from '../../kernel/world';
import type { ChartContext } from '../../scenario/signals';
import type { Mark } from '../history/marks';
import type { Session } from '../session';
import type { UserAction } from './user-action';

/** The length of the baseline period before an action. */
const USUAL_US = 8 * US_PER_S;
/** Responses may get slower after an action, but a request counts as overdue after this time in any case. */
const SLOWEST_US = 2.5 * US_PER_S;
const LEAST_PATIENCE_US = 200 * US_PER_MS;

/** Whether a fault keeps its node from responding to anybody. */
export function takesAway(input: Input): boolean {
  return takesDown(input.action) || ['isolate', 'pause'].includes(input.action);
}

export class Look {
  readonly session: Session;
  readonly action: UserAction;
  readonly charts: ChartContext;
  readonly world: Readonly<World>;
  readonly metrics: Metrics;
  readonly nowUs: number;
  /** When the action began, and when the baseline period before it begins. */
  readonly atUs: number;
  readonly usualFromUs: number;
  /** How long a response may normally take, from the baseline p99. Until then, a missing response means nothing. */
  readonly patienceUs: number;
  /** Requests sent before this time should have a response by now, given the recent latency. */
  readonly dueUs: number;
  /** The marks up to the playhead. After a rewind, the session also holds later ones. */
  readonly marks: readonly Mark[];

  /** @param world by default the session's; pass that of another run at the same time to read its metrics */
  constructor(
    session: Session,
    action: UserAction,
    charts: ChartContext,
    world: Readonly<World> = session.sim.world,
  ) {
    const { sim, playheadUs } = session;
    this.session = session;
    this.action = action;
    this.charts = charts;
    this.world = world;
    this.metrics = world.metrics;
    this.nowUs = playheadUs;
    this.atUs = Math.min(action.beganUs, playheadUs);
    this.usualFromUs = Math.max(0, this.atUs - USUAL_US);
    this.marks = session.marks.filter(({ event }) => event <= sim.world.events);
    const usual = quantile(this.responseTimes(this.usualFromUs, this.atUs), 0.99);
    this.patienceUs = Math.max(LEAST_PATIENCE_US, Number.isNaN(usual) ? 0 : 1.2 * US_PER_MS * usual);
    const lately = quantile(this.responseTimes(Math.max(this.atUs, playheadUs - SLOWEST_US), playheadUs), 1);
    const slowUs = Number.isNaN(lately) ? 0 : Math.min(SLOWEST_US, 1.2 * US_PER_MS * lately);
    this.dueUs = playheadUs - Math.max(this.patienceUs, slowUs);
  }

  /** The node that the action targets; undefined when it targets something else, such as a link. */
  get victim(): SimNode | undefined {
    const index = this.session.model.nodeIndex.get(this.action.input.target);
    return index === undefined ? undefined : this.world.nodes[index];
  }

  /** Whether the action keeps its target from responding to anybody. */
  get isVictimGone(): boolean {
    return takesAway(this.action.input);
  }

  /** The time since the action, or since it was healed. */
  get sinceUs(): number {
    return this.nowUs - (this.action.healedUs ?? this.atUs);
  }

  kindOf({ index }: SimNode): AnyNodeKind {
    return this.session.model.nodes[index].kind;
  }

  /** The growth of a counter between two times; 0 when the run has none of that name. */
  count(metric: string, fromUs: number, toUs = this.nowUs): number {
    const place = this.session.model.catalog.places.get(metric);
    return place === undefined ? 0 : countBetween(this.metrics, place.index, fromUs, toUs, this.nowUs);
  }

  /** The requests that all clients sent between two times: how many there were, succeeded and failed. */
  asked(fromUs: number, toUs = Infinity): AskedSums {
    const all = { asked: 0, answered: 0, givenUp: 0 };
    for (const node of this.world.nodes.filter((one) => this.kindOf(one).isSource === true)) {
      const own = askedBetween(this.metrics, fromUs, toUs, node.index);
      all.asked += own.asked;
      all.answered += own.answered;
      all.givenUp += own.givenUp;
    }
    return all;
  }

  /** The growth of a counter that the baseline predicts for an interval of this length. */
  usualCount(metric: string, lengthUs: number): number {
    const usualUs = this.atUs - this.usualFromUs;
    return usualUs > 0 ? (this.count(metric, this.usualFromUs, this.atUs) * lengthUs) / usualUs : 0;
  }

  /** Mean of a gauge between two times. */
  gauge(index: number, fromUs: number, toUs = this.nowUs): number {
    const mean = gaugeMean(this.metrics, index, fromUs, toUs, this.nowUs);
    return Number.isNaN(mean) ? 0 : mean;
  }

  /** The latency histogram of successful requests. The interval has a resolution of whole seconds. */
  responseTimes(fromUs: number, toUs: number): ReturnType<typeof histogramBetween> {
    return histogramBetween(this.metrics, this.session.model.responseTime, fromUs, toUs - 1);
  }
}
