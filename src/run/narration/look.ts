/** The data of a line: the run at its playhead, beside what was usual before the action. */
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

/** The values in this time before an action are the usual ones. */
const USUAL_US = 8 * US_PER_S;
/** Answers may be slower after an action. A request is overdue after this time all the same. */
const SLOWEST_US = 2.5 * US_PER_S;
const LEAST_PATIENCE_US = 200 * US_PER_MS;

/** The fault keeps its node from answering anybody. */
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
  /** When the action began, and where what was usual before it begins. */
  readonly atUs: number;
  readonly usualFromUs: number;
  /** The usual time limit of an answer: before that, silence means nothing. */
  readonly patienceUs: number;
  /** Requests that were asked before this time should be answered by now, as slow as answers are of late. */
  readonly dueUs: number;
  /** The marks until now. A run that went back knows more. */
  readonly marks: readonly Mark[];

  /** @param world that of another run at the same time, to look at its numbers */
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

  /** The node that the action was done to, unless it was done to something else. */
  get victim(): SimNode | undefined {
    const index = this.session.model.nodeIndex.get(this.action.input.target);
    return index === undefined ? undefined : this.world.nodes[index];
  }

  /** The action keeps its node from answering anybody. */
  get isVictimGone(): boolean {
    return takesAway(this.action.input);
  }

  /** The time since the action was done, or undone. */
  get sinceUs(): number {
    return this.nowUs - (this.action.healedUs ?? this.atUs);
  }

  kindOf({ index }: SimNode): AnyNodeKind {
    return this.session.model.nodes[index].kind;
  }

  /** The count of a counter between two times; 0 when the run has none of that name. */
  count(metric: string, fromUs: number, toUs = this.nowUs): number {
    const place = this.session.model.catalog.places.get(metric);
    return place === undefined ? 0 : countBetween(this.metrics, place.index, fromUs, toUs, this.nowUs);
  }

  /** The fate of the requests that all clients have asked between two times. */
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

  /** The usual count of a counter, for a stretch of this length. */
  usualCount(metric: string, lengthUs: number): number {
    const usualUs = this.atUs - this.usualFromUs;
    return usualUs > 0 ? (this.count(metric, this.usualFromUs, this.atUs) * lengthUs) / usualUs : 0;
  }

  /** Mean of a gauge between two times. */
  gauge(index: number, fromUs: number, toUs = this.nowUs): number {
    const mean = gaugeMean(this.metrics, index, fromUs, toUs, this.nowUs);
    return Number.isNaN(mean) ? 0 : mean;
  }

  /** Times from requests to good answers, in whole seconds. */
  responseTimes(fromUs: number, toUs: number): ReturnType<typeof histogramBetween> {
    return histogramBetween(this.metrics, this.session.model.responseTime, fromUs, toUs - 1);
  }
}
