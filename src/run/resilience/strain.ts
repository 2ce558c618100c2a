/** Samples the load on each node during a run, and whether the consumers of queues and topics keep up. */
import { namesIn } from '../../kernel/params';
import type { Simulation } from '../../kernel/simulation';
import type { SimNode } from '../../kernel/world';
import { valueOf } from './ground';
import type { Backlog, Strain } from './jobs';

/** The sampling interval. */
export const STEP_US = 100_000;
export const QUEUE = 'queueLength';
const FIRST_READS = 30;
/** With this many messages, random variation in the unprocessed share is about 3 %. */
const ENOUGH = 2_000;
const NEARLY_FULL = 0.8;
/** Consumers lag when they leave this share of the messages unprocessed, and messages wait nearly all the time. */
const BEHIND = { share: 0.02, waits: 0.8 };
/** The metrics of messages that wait or were dropped for lack of space, and of those that a consumer failed on. */
const [LEFT, FAILED] = [
  ['waiting', 'lost'],
  ['postponed', 'dead'],
];

class NodeGauge {
  readonly node: SimNode;
  open = 0;
  queued = 0;
  private lastEmpty = 0;
  private workers = 0;
  private cores = 0;
  private disk = 0;
  private atFirst = 0;
  private readonly sim: Simulation;
  private readonly before: Record<string, number> = {};
  private readonly gauges: string[];

  constructor(sim: Simulation, node: SimNode) {
    this.sim = sim;
    this.node = node;
    this.gauges = [QUEUE, 'busyWorkers', 'busyCores', 'diskQueue'].map((name) => `${node.id}.${name}`);
    for (const name of ['arrived', 'completed', 'failed', 'rejected', 'dropped'])
      this.before[name] = this.count(name);
  }

  /** The growth of a request counter of the node since monitoring began. */
  count(name: string): number {
    return valueOf(this.sim, `${this.node.id}.requests.${name}`) - (this.before[name] ?? 0);
  }

  read(reads: number): void {
    const { sim, gauges } = this;
    this.open += this.node.openRequests;
    // A disk serves the first write of its queue, so only the others are waiting.
    const writes = valueOf(sim, gauges[3]);
    if (writes > 0) this.disk++;
    if (valueOf(sim, gauges[0]) > 0 || writes > 1) this.queued++;
    else this.lastEmpty = reads;
    this.workers += valueOf(sim, gauges[1]);
    this.cores += valueOf(sim, gauges[2]);
    if (reads === FIRST_READS) this.atFirst = this.strain(reads).busy;
  }

  strain(reads: number): Strain {
    const arrived = Math.max(1, this.count('arrived'));
    const used = (sum: number, param: string): number =>
      sum / reads / (Number(this.node.params[param]) || Infinity);
    return {
      node: this.node.id,
      queued: this.queued / reads,
      refused: (this.count('rejected') + this.count('dropped')) / arrived,
      queuedAtEnd: 1 - this.lastEmpty / reads,
      // Little's law.
      stayUs: (this.open * STEP_US) / arrived,
      busy: Math.max(used(this.workers, 'workers'), used(this.cores, 'cores'), this.disk / reads),
      busyAtFirst: this.atFirst,
    };
  }
}

/** Monitors a queue or topic, and the services that consume its messages. */
class FeedGauge {
  waits = 0;
  private readonly sim: Simulation;
  private readonly node: SimNode;
  private readonly takers: NodeGauge[];
  /** The number of samples in which only failed messages were waiting, for their next attempt. */
  retries = 0;
  private readonly before: { left: number; failed: number };

  constructor(sim: Simulation, node: SimNode, takers: NodeGauge[]) {
    this.sim = sim;
    this.node = node;
    this.takers = takers;
    this.before = { left: this.sum(LEFT), failed: this.sum(FAILED) };
  }

  private sum(metrics: readonly string[]): number {
    return metrics.reduce((all, metric) => all + valueOf(this.sim, `${this.node.id}.${metric}`), 0);
  }

  read(): void {
    if (this.sum(['waiting']) > 0) this.waits++;
    else if (this.sum(['postponed']) > 0) this.retries++;
  }

  private slowest(): NodeGauge {
    return this.takers.reduce((a, b) => (b.open > a.open ? b : a));
  }

  /** The messages processed. Consumers share a queue, but each group gets all of a topic, so the slowest counts. */
  done(): number {
    const groupOf = ({ node }: NodeGauge): string => this.sim.model.nodes[node.index].group;
    const isQueue = !('window' in this.node.params);
    const slowest = groupOf(this.slowest());
    return this.takers.reduce(
      (sum, one) => sum + (isQueue || groupOf(one) === slowest ? one.count('completed') : 0),
      0,
    );
  }

  backlog(countsFailed: boolean): Backlog {
    const failed = countsFailed ? this.sum(FAILED) - this.before.failed : 0;
    const left = Math.max(0, this.sum(LEFT) - this.before.left + failed);
    const taker = this.slowest();
    const { id, params } = taker.node;
    const isFailing = taker.count('failed') + taker.count('rejected') > BEHIND.share * taker.count('arrived');
    const size = Number(this.node.params.window);
    const window = size <= Number(params.workers) ? { topic: this.node.id, size } : null;
    return { taker: id, share: left / Math.max(1, left + this.done()), isFailing, window };
  }
}

export class Gauges {
  private reads = 0;
  private readonly nodes: NodeGauge[];
  private readonly feeds: FeedGauge[];

  constructor(sim: Simulation) {
    this.nodes = sim.world.nodes.map((node) => new NodeGauge(sim, node));
    this.feeds = sim.world.nodes.flatMap((node) => {
      const names = [node.id, sim.model.nodes[node.index].group];
      const takers = this.nodes.filter(
        ({ node: { params } }) =>
          'takesFrom' in params &&
          namesIn({ many: true }, params.takesFrom).some((name) => names.includes(name)),
      );
      return takers.length > 0 ? new FeedGauge(sim, node, takers) : [];
    });
  }

  read(): void {
    this.reads++;
    for (const one of this.nodes) one.read(this.reads);
    for (const one of this.feeds) one.read();
  }

  /** Whether a node is nearly saturated or messages often wait, with too few requests yet to tell if that lasts. */
  isUnsure(): boolean {
    const isRare = (one: NodeGauge): boolean =>
      (one.queued > this.reads / 2 || one.strain(this.reads).busy > NEARLY_FULL) &&
      one.count('arrived') < ENOUGH / 4;
    return (
      this.nodes.some(isRare) ||
      this.feeds.some((one) => one.waits + one.retries > this.reads / 2 && one.done() < ENOUGH)
    );
  }

  strains(): Strain[] {
    return this.nodes.map((one) => one.strain(Math.max(1, this.reads)));
  }

  backlog(): Backlog | null {
    // Messages that fail while no node is saturated would fail under any load, so they do not count as backlog.
    const isFull = this.strains().some(
      ({ queued, refused }) => queued > BEHIND.waits || refused > BEHIND.share,
    );
    const all = this.feeds
      .filter(({ waits, retries }) => waits + (isFull ? retries : 0) > BEHIND.waits * this.reads)
      .map((one) => one.backlog(isFull));
    return all.sort((a, b) => b.share - a.share).find(({ share }) => share > BEHIND.share) ?? null;
  }
}
