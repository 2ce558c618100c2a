/** Samples the load on each node during a run, and whether the consumers of queues and topics keep up. */
import { namesIn } from '../../kernel/shared/params';
import type { Simulation } from '../../kernel/simulation';
import type { SimNode } from '../../kernel/world';
import { readMetric } from './simulation-factory';
import type { Backlog, NodeLoad } from '../shared/jobs';

/** The sampling interval. */
export const SAMPLE_INTERVAL_US = 100_000;
export const QUEUE_METRIC = 'queueLength';
const INITIAL_SAMPLES = 30;
/** With this many messages, random variation in the unprocessed share is about 3 %. */
const ENOUGH_MESSAGES = 2_000;
const NEARLY_FULL = 0.8;
/** Consumers lag when they leave this share of the messages unprocessed, and messages wait nearly all the time. */
const LAG_THRESHOLD = { share: 0.02, waits: 0.8 };
/** The metrics of messages that wait or were dropped for lack of space, and of those that a consumer failed on. */
const [UNPROCESSED_METRICS, FAILED_METRICS] = [
  ['waiting', 'lost'],
  ['postponed', 'dead'],
];

class NodeMonitor {
  readonly node: SimNode;
  /** The requests in flight, summed over the samples. */
  inFlightSum = 0;
  /** The number of samples in which the queue was not empty. */
  queued = 0;
  private lastEmptySample = 0;
  /** The busy workers and the busy cores, each summed over the samples. */
  private workers = 0;
  private cores = 0;
  private diskBusySamples = 0;
  private initialUtilisation = 0;
  private readonly sim: Simulation;
  private readonly before: Record<string, number> = {};
  private readonly gauges: string[];
  private readonly inFlightBefore: number;

  constructor(sim: Simulation, node: SimNode) {
    this.sim = sim;
    this.node = node;
    this.inFlightBefore = node.openRequests;
    this.gauges = [QUEUE_METRIC, 'busyWorkers', 'busyCores', 'diskQueue'].map((name) => `${node.id}.${name}`);
    for (const name of ['arrived', 'completed', 'failed', 'rejected', 'dropped'])
      this.before[name] = this.count(name);
  }

  /** The growth of a request counter of the node since monitoring began. */
  count(name: string): number {
    return readMetric(this.sim, `${this.node.id}.requests.${name}`) - (this.before[name] ?? 0);
  }

  read(samples: number): void {
    const { sim, gauges } = this;
    this.inFlightSum += this.node.openRequests;
    // A disk serves the first write of its queue, so only the others are waiting.
    const writes = readMetric(sim, gauges[3]);
    if (writes > 0) this.diskBusySamples++;
    if (readMetric(sim, gauges[0]) > 0 || writes > 1) this.queued++;
    else this.lastEmptySample = samples;
    this.workers += readMetric(sim, gauges[1]);
    this.cores += readMetric(sim, gauges[2]);
    if (samples === INITIAL_SAMPLES) this.initialUtilisation = this.load(samples).busy;
  }

  load(samples: number): NodeLoad {
    const arrived = Math.max(1, this.count('arrived'));
    const used = (sum: number, param: string): number =>
      sum / samples / (Number(this.node.params[param]) || Infinity);
    return {
      node: this.node.id,
      queued: this.queued / samples,
      refused: (this.count('rejected') + this.count('dropped')) / arrived,
      piledUp: Math.max(0, this.node.openRequests - this.inFlightBefore) / arrived,
      queuedAtEnd: 1 - this.lastEmptySample / samples,
      // Little's law.
      residenceUs: (this.inFlightSum * SAMPLE_INTERVAL_US) / arrived,
      busy: Math.max(
        used(this.workers, 'workers'),
        used(this.cores, 'cores'),
        this.diskBusySamples / samples,
      ),
      busyAtFirst: this.initialUtilisation,
    };
  }
}

/** Monitors a queue or topic, and the services that consume its messages. */
class ConsumerMonitor {
  /** The number of samples in which messages were waiting. */
  waits = 0;
  private readonly sim: Simulation;
  private readonly node: SimNode;
  private readonly consumers: NodeMonitor[];
  /** The number of samples in which only failed messages were waiting, for their next attempt. */
  retries = 0;
  private readonly before: { left: number; failed: number };

  constructor(sim: Simulation, node: SimNode, consumers: NodeMonitor[]) {
    this.sim = sim;
    this.node = node;
    this.consumers = consumers;
    this.before = { left: this.sum(UNPROCESSED_METRICS), failed: this.sum(FAILED_METRICS) };
  }

  private sum(metrics: readonly string[]): number {
    return metrics.reduce((all, metric) => all + readMetric(this.sim, `${this.node.id}.${metric}`), 0);
  }

  read(): void {
    if (this.sum(['waiting']) > 0) this.waits++;
    else if (this.sum(['postponed']) > 0) this.retries++;
  }

  private slowest(): NodeMonitor {
    return this.consumers.reduce((a, b) => (b.inFlightSum > a.inFlightSum ? b : a));
  }

  /** The messages processed. Consumers share a queue, but each group gets all of a topic, so the slowest counts. */
  processed(): number {
    const groupOf = ({ node }: NodeMonitor): string => this.sim.model.nodes[node.index].group;
    const isQueue = !('window' in this.node.params);
    const slowest = groupOf(this.slowest());
    return this.consumers.reduce(
      (sum, one) => sum + (isQueue || groupOf(one) === slowest ? one.count('completed') : 0),
      0,
    );
  }

  backlog(countsFailed: boolean): Backlog {
    const failed = countsFailed ? this.sum(FAILED_METRICS) - this.before.failed : 0;
    const unprocessed = Math.max(0, this.sum(UNPROCESSED_METRICS) - this.before.left + failed);
    const consumer = this.slowest();
    const { id, params } = consumer.node;
    const isFailing =
      consumer.count('failed') + consumer.count('rejected') > LAG_THRESHOLD.share * consumer.count('arrived');
    const size = Number(this.node.params.window);
    const window = size <= Number(params.workers) ? { topic: this.node.id, size } : null;
    const count = params.sharesTopics === true ? Number(this.node.params.partitions) || 0 : 0;
    return {
      consumer: id,
      share: unprocessed / Math.max(1, unprocessed + this.processed()),
      isFailing,
      window,
      partitions: count > 0 ? { topic: this.node.id, count } : null,
    };
  }
}

export class LoadMonitor {
  private samples = 0;
  private readonly nodes: NodeMonitor[];
  private readonly consumerMonitors: ConsumerMonitor[];

  constructor(sim: Simulation) {
    this.nodes = sim.world.nodes.map((node) => new NodeMonitor(sim, node));
    this.consumerMonitors = sim.world.nodes.flatMap((node) => {
      const names = [node.id, sim.model.nodes[node.index].group];
      const consumers = this.nodes.filter(
        ({ node: { params } }) =>
          'takesFrom' in params &&
          namesIn({ many: true }, params.takesFrom).some((name) => names.includes(name)),
      );
      return consumers.length > 0 ? new ConsumerMonitor(sim, node, consumers) : [];
    });
  }

  read(): void {
    this.samples++;
    for (const one of this.nodes) one.read(this.samples);
    for (const one of this.consumerMonitors) one.read();
  }

  /** Whether a node is nearly saturated or messages often wait, with too few requests yet to tell if that lasts. */
  isInconclusive(): boolean {
    const isUndersampled = (one: NodeMonitor): boolean =>
      (one.queued > this.samples / 2 || one.load(this.samples).busy > NEARLY_FULL) &&
      one.count('arrived') < ENOUGH_MESSAGES / 4;
    return (
      this.nodes.some(isUndersampled) ||
      this.consumerMonitors.some(
        (one) => one.waits + one.retries > this.samples / 2 && one.processed() < ENOUGH_MESSAGES,
      )
    );
  }

  nodeLoads(): NodeLoad[] {
    return this.nodes.map((one) => one.load(Math.max(1, this.samples)));
  }

  backlog(): Backlog | null {
    // Messages that fail while no node is saturated would fail under any load, so they do not count as backlog.
    const isSaturated = this.nodeLoads().some(
      ({ queued, refused }) => queued > LAG_THRESHOLD.waits || refused > LAG_THRESHOLD.share,
    );
    const all = this.consumerMonitors
      .filter(
        ({ waits, retries }) => waits + (isSaturated ? retries : 0) > LAG_THRESHOLD.waits * this.samples,
      )
      .map((one) => one.backlog(isSaturated));
    return all.sort((a, b) => b.share - a.share).find(({ share }) => share > LAG_THRESHOLD.share) ?? null;
  }
}
