/** Decides whether a run has settled, so that the rest of its window can be extrapolated from its steady end. */
import { sum } from '../../kernel/shared/numbers';
import { isRelevant } from '../../kernel/shared/params';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { hasDrained } from '../../run/recovery/backlogs';
import { SAMPLE_INTERVAL_US } from './load-monitor';
import type { DataMonitor } from './data-monitor';
import type { RequestCounts } from '../shared/jobs';

const MIN_STEADY_US = 4 * US_PER_S;
/** With fewer requests in the steady stretch, a run costs little and a trend would hide in the noise. */
const MIN_STEADY_REQUESTS = 2_000;
/**
 * The most that the share of a steady stretch may vary by chance (its standard error). A drift can hide in that noise,
 * as when cache entries expire during an outage, and puts the extrapolated share off by up to five times as much.
 */
const MAX_SHARE_ERROR = 0.004;
/** The quarters of a steady stretch differ by at most this share of their requests, plus random variation. */
const SHARE_TOLERANCE = 0.002;
/** The beginning of a steady stretch has at most this multiple of the share of its rest, plus random variation. */
const HEAD_TOLERANCE = 1.25;
/** A queue is steady while it is at most this many times as long as before, plus some requests or messages. */
const QUEUE_TOLERANCE = { factor: 1.1, items: 5 };
/** Times that limit a wait which does not happen while the other parameter is 0. */
const IDLE_WITHOUT: Partial<Record<string, string>> = {
  hangMs: 'hangRatio',
  connectionWaitMs: 'connections',
};

/**
 * How long a run must be steady before no timer can change its course. One timer often starts the next, as a breaker's
 * window and its open time do, so the two longest of a node are added. A timer that cannot fire by `endUs` is ignored.
 */
export function requiredSteadyUs(sim: Simulation, endUs: number): number {
  const chains = sim.world.nodes.map((node) => {
    const { params } = node;
    const [longest = 0, second = 0] = Object.entries(sim.kindOf(node).params)
      .filter(([, spec]) => spec.type === 'number' && spec.unit === 'ms' && isRelevant(spec, params))
      .filter(
        ([name]) =>
          params[IDLE_WITHOUT[name] ?? ''] !== 0 ||
          (name === 'connectionWaitMs' && params.protocol === 'grpc'),
      )
      .map(([name]) => {
        const repeats = name === 'probeIntervalMs' ? Number(params.unhealthyThreshold) || 1 : 1;
        return Number(params[name]) * repeats * US_PER_MS;
      })
      .filter((us) => us < endUs)
      .sort((a, b) => b - a);
    return longest + second + US_PER_S;
  });
  return Math.max(MIN_STEADY_US, ...chains);
}

function quartersOf(values: readonly number[]): number[] {
  const size = values.length >> 2;
  return [3, 2, 1, 0].map((i) => sum(values.slice(values.length - (i + 1) * size, values.length - i * size)));
}

function isShareSteady(sent: readonly number[], harmed: readonly number[]): boolean {
  const share = sum(harmed) / sum(sent);
  if (Math.sqrt((share * (1 - share)) / sum(sent)) > MAX_SHARE_ERROR) return false;
  const [sentQuarters, harmedQuarters] = [quartersOf(sent), quartersOf(harmed)];
  const meanSent = sum(sentQuarters) / 4;
  return sentQuarters.every(
    (count, i) =>
      Math.abs(count - meanSent) <= 4 * Math.sqrt(meanSent) &&
      Math.abs(harmedQuarters[i] - share * count) <=
        SHARE_TOLERANCE * count + 2.5 * Math.sqrt(count * share * (1 - share)),
  );
}

/** The last requests of an incident would be extrapolated as a lasting share, and even a few can exceed an error budget. */
function beginsWithIncident(sent: readonly number[], harmed: readonly number[]): boolean {
  for (let head = 1; head <= sent.length / 2; head *= 2) {
    const expected = (sum(sent.slice(0, head)) * sum(harmed.slice(head))) / sum(sent.slice(head));
    if (sum(harmed.slice(0, head)) > HEAD_TOLERANCE * expected + 3 * Math.sqrt(expected)) return true;
  }
  return false;
}

/** A slow but constant rise counts too, since it ends at a limit some time. */
function isGrowing(lengths: readonly number[]): boolean {
  const [a, b, c, d] = quartersOf(lengths).map((total) => total / (lengths.length >> 2));
  const { factor, items } = QUEUE_TOLERANCE;
  return d > factor * a + items || (a < b && b < c && c < d && d > a + items);
}

export class SettlingMonitor {
  /** The length of the steady stretch that is required, in samples. */
  readonly steadySamples: number;
  private readonly sim: Simulation;
  private readonly data: DataMonitor;
  private readonly queued: number[][];

  constructor(sim: Simulation, data: DataMonitor, endUs: number) {
    this.sim = sim;
    this.data = data;
    this.steadySamples = Math.ceil(requiredSteadyUs(sim, endUs) / SAMPLE_INTERVAL_US);
    this.queued = sim.model.nodes.map(() => []);
  }

  read(): void {
    for (const { index, openRequests, openLogical } of this.sim.world.nodes)
      this.queued[index].push(openRequests + openLogical);
  }

  /** @param counts those of each sample whose requests have all ended or passed the latency limit */
  isSettled(counts: readonly RequestCounts[]): boolean {
    const from = counts.length - this.steadySamples;
    if (from < 1) return false;
    const steady = counts.slice(from);
    const [sent, harmed] = [steady.map(({ asked }) => asked), steady.map((one) => one.harmed)];
    return (
      sum(sent) >= MIN_STEADY_REQUESTS &&
      isShareSteady(sent, harmed) &&
      !beginsWithIncident(sent, harmed) &&
      !this.data.losesSince(from) &&
      [...this.data.backlogs.values()].every((lengths) =>
        hasDrained(lengths.slice(-this.steadySamples >> 1), lengths.slice(0, 1)),
      ) &&
      ![this.data.backlog, ...this.queued].some((lengths) => isGrowing(lengths.slice(from)))
    );
  }
}
