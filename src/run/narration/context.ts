/** What narration rules read: the metrics of the run at its playhead, and the baseline before the action. */
import { cohortsBetween, type CohortTotals } from '../../kernel/request-cohorts';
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
const BASELINE_US = 8 * US_PER_S;
/** Responses may get slower after an action, but a request counts as overdue after this time in any case. */
const MAX_OVERDUE_US = 2.5 * US_PER_S;
const MIN_EXPECTED_LATENCY_US = 200 * US_PER_MS;

/** Whether a fault keeps its node from responding to anybody. */
export function makesUnavailable(input: Input): boolean {
  return takesDown(input.action) || ['isolate', 'pause'].includes(input.action);
}

export class NarrationContext {
  readonly session: Session;
  readonly action: UserAction;
  readonly charts: ChartContext;
  readonly world: Readonly<World>;
  readonly metrics: Metrics;
  readonly nowUs: number;
  /** When the action began, and when the baseline period before it begins. */
  readonly atUs: number;
  readonly baselineFromUs: number;
  /** How long a response may normally take, from the baseline p99. Until then, a missing response means nothing. */
  readonly latencyBoundUs: number;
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
    this.baselineFromUs = Math.max(0, this.atUs - BASELINE_US);
    this.marks = session.marks.filter(({ event }) => event <= sim.world.events);
    const baselineP99 = quantile(this.latencies(this.baselineFromUs, this.atUs), 0.99);
    this.latencyBoundUs = Math.max(
      MIN_EXPECTED_LATENCY_US,
      Number.isNaN(baselineP99) ? 0 : 1.2 * US_PER_MS * baselineP99,
    );
    const recentMax = quantile(
      this.latencies(Math.max(this.atUs, playheadUs - MAX_OVERDUE_US), playheadUs),
      1,
    );
    const slowUs = Number.isNaN(recentMax) ? 0 : Math.min(MAX_OVERDUE_US, 1.2 * US_PER_MS * recentMax);
    this.dueUs = playheadUs - Math.max(this.latencyBoundUs, slowUs);
  }

  /** The node that the action targets; undefined when it targets something else, such as a link. */
  get target(): SimNode | undefined {
    const index = this.session.model.nodeIndex.get(this.action.input.target);
    return index === undefined ? undefined : this.world.nodes[index];
  }

  /** Whether the action keeps its target from responding to anybody. */
  get isTargetUnavailable(): boolean {
    return makesUnavailable(this.action.input);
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
  requestsSent(fromUs: number, toUs = Infinity): CohortTotals {
    const all = { asked: 0, answered: 0, givenUp: 0 };
    for (const node of this.world.nodes.filter((one) => this.kindOf(one).isSource === true)) {
      const own = cohortsBetween(this.metrics, fromUs, toUs, node.index);
      all.asked += own.asked;
      all.answered += own.answered;
      all.givenUp += own.givenUp;
    }
    return all;
  }

  /** The growth of a counter that the baseline predicts for an interval of this length. */
  baselineCount(metric: string, lengthUs: number): number {
    const usualUs = this.atUs - this.baselineFromUs;
    return usualUs > 0 ? (this.count(metric, this.baselineFromUs, this.atUs) * lengthUs) / usualUs : 0;
  }

  /** Mean of a gauge between two times. */
  gauge(index: number, fromUs: number, toUs = this.nowUs): number {
    const mean = gaugeMean(this.metrics, index, fromUs, toUs, this.nowUs);
    return Number.isNaN(mean) ? 0 : mean;
  }

  /** The latency histogram of successful requests. The interval has a resolution of whole seconds. */
  latencies(fromUs: number, toUs: number): ReturnType<typeof histogramBetween> {
    return histogramBetween(this.metrics, this.session.model.responseTime, fromUs, toUs - 1);
  }
}
