/** Replays the last seconds of a run in a separate simulation, and groups the trace entries by request. */
import type { CallTimer } from '../../kernel/events';
import { STATUSES, type LostMessage, type Message, type Status } from '../../kernel/message';
import { requestOffset } from '../../kernel/metrics';
import type { Simulation } from '../../kernel/simulation';
import type { Impact } from '../../kernel/narration';
import { createRecorder, entryAt, entryCount, type TraceEntry } from '../../kernel/trace';
import type { SimNode, World } from '../../kernel/world';
import { checkpointAtEvent, checkpointAtTime } from '../history/checkpoints';
import { replayFrom, type TraceSource } from '../history/past';
import { isStale, isAnomaly, type AnomalyName } from './anomalies';

/** An event at a node. */
export interface NodeEvent {
  atUs: number;
  event: number;
  node: string;
}

/** The arrival of one of a request's messages at a node. */
export interface Arrival extends NodeEvent {
  message: Message;
  /** The length of the node's queue just before. */
  ahead: number;
  isQueued: boolean;
}

/** Everything that the scan has observed about one client request. */
export interface ScannedRequest {
  number: number;
  start: NodeEvent;
  end: (NodeEvent & { status: Status }) | null;
  /** The sends, deliveries and losses of its messages, and the spans of work done for it. */
  entries: TraceEntry[];
  arrivals: Arrival[];
  /** Calls that a client-side policy, such as a circuit breaker, rejected before they were sent. */
  refusals: (NodeEvent & { policy: string; to: string })[];
  /** When a retry was due, but the retry budget had no token for it. */
  unpaid: NodeEvent | null;
  /** The consistency anomaly that it met, such as a stale read or a lost write. */
  wrong: (NodeEvent & { name: AnomalyName }) | null;
}

export interface Scan {
  traced: TraceSource;
  fromUs: number;
  untilUs: number;
  /** By request number, in the order in which they began. */
  requests: Map<number, ScannedRequest>;
  losses: (LostMessage & { atUs: number; event: number })[];
  /** Each increase of an impact counter, with the name of the metric without its node. */
  counts: (NodeEvent & { metric: string; by: number })[];
  /** The violations of invariants. */
  broken: TraceEntry[];
  /** The impact gauges, such as queue lengths, at the start and at the end of the scan. */
  piled: { node: string; impact: Impact; before: number; now: number }[];
}

/** The size of the trace buffer. It holds the entries of one event, and any beyond this number are not read. */
const MAX_ENTRIES_PER_EVENT = 1_024;
const MAX_EVENTS = 250_000;

export function scanRun(traced: TraceSource, fromUs: number, untilUs: number): Scan {
  const recorder = createRecorder(MAX_ENTRIES_PER_EVENT);
  const sim = replayFrom(traced, checkpointAtTime(traced.kept, fromUs - 1), recorder);
  sim.advance(fromUs - 1);
  const before = readImpactGauges(sim);
  const scan: Scan = {
    traced,
    fromUs,
    untilUs,
    requests: new Map(),
    losses: [],
    counts: [],
    broken: [],
    piled: [],
  };
  const reader = new ScanReader(scan, sim);
  for (let eventsLeft = MAX_EVENTS; eventsLeft > 0; eventsLeft--) {
    const call = nextCall(sim);
    recorder.first = recorder.written;
    if (sim.advance(untilUs, 1) === 0) break;
    reader.read(
      Array.from({ length: entryCount(recorder) }, (_, i) => entryAt(recorder, i)),
      call,
    );
    if (eventsLeft === 1) scan.untilUs = sim.world.nowUs;
  }
  scan.piled = readImpactGauges(sim).map((gauge, i) => ({ ...gauge, before: before[i].now }));
  return scan;
}

function readImpactGauges({ model, world }: Simulation): Omit<Scan['piled'][number], 'before'>[] {
  return model.nodes.flatMap(({ id, kind }) =>
    (kind.narration?.impact ?? []).flatMap((impact) => {
      const metric = model.catalog.places.get(`${id}.${impact.metric}`);
      return metric?.type === 'gauge'
        ? { node: id, impact, now: Math.round(world.metrics.gauges[metric.index] || 0) }
        : [];
    }),
  );
}

/** The world just after an event. */
export function worldAfter(traced: TraceSource, event: number): World {
  const sim = replayFrom(
    traced,
    checkpointAtEvent(traced.kept, event),
    createRecorder(MAX_ENTRIES_PER_EVENT),
  );
  sim.advance(Infinity, event - sim.world.events);
  return sim.world;
}

/** The call whose timer fires next. It is read before the event, because its record is reused as soon as it ends. */
function nextCall(sim: Simulation): { request: number; to: string } | null {
  const next = sim.peek();
  if (next?.kind !== 'call') return null;
  const { purpose, slot } = next.subject as CallTimer;
  const call = purpose === 'policy' ? undefined : sim.world.nodes[next.node].calls.at(slot);
  return call ? { request: call.request, to: call.to } : null;
}

export function messageOf({ kind, subject }: TraceEntry): Message | null {
  if (kind === 'send' || kind === 'deliver') return subject as Message;
  return kind === 'drop' || kind === 'span' ? (subject as { message: Message }).message : null;
}

function deniedRetriesAt({ policies }: SimNode): number {
  let sum = 0;
  for (const list of policies.values())
    for (const { id, state } of list) if (id === 'retry') sum += (state as { unpaid: number }).unpaid;
  return sum;
}

/**
 * Fills a `Scan` event by event. The trace has no entries for the end of a request or for impact, so these are
 * detected as counters that grow during an event.
 */
class ScanReader {
  private readonly scan: Scan;
  private readonly sim: Simulation;
  private readonly counters: Float64Array;
  private readonly queueGaugeIndices: (number | undefined)[];
  private readonly queueLengths: number[];
  private readonly unpaid: number[];
  /** For each node, the impact counters that it can increase. */
  private readonly impactCounters: { metric: string; index: number }[][];
  private lastRequestNumber: number;

  constructor(scan: Scan, sim: Simulation) {
    const { model, world } = sim;
    const { places } = model.catalog;
    this.scan = scan;
    this.sim = sim;
    this.counters = world.metrics.counters.slice();
    this.lastRequestNumber = world.requests;
    this.unpaid = world.nodes.map(deniedRetriesAt);
    this.queueGaugeIndices = model.nodes.map(({ id }) => places.get(`${id}.queueLength`)?.index);
    this.queueLengths = model.nodes.map((_, index) => this.queueAt(index));
    this.impactCounters = model.nodes.map(({ id, kind }) =>
      Object.keys({ ...kind.metrics, ...kind.runMetrics }).flatMap((metric) => {
        const place = places.get(`${id}.${metric}`) ?? places.get(metric);
        const isImpact =
          isAnomaly(metric) || kind.narration?.impact?.some((impact) => impact.metric === metric) === true;
        return isImpact && place?.type === 'counter' ? [{ metric, index: place.index }] : [];
      }),
    );
  }

  read(entries: readonly TraceEntry[], call: ReturnType<typeof nextCall>): void {
    const { scan, sim } = this;
    const head = entries.at(0);
    if (!head) return;
    const { atUs, event } = head;
    const index = head.kind === 'drop' ? -1 : head.node;
    const at = { atUs, event, node: index < 0 ? '' : sim.model.nodes[index].id };
    while (this.lastRequestNumber < sim.world.requests) this.begin(at, entries);
    for (const entry of entries) {
      scan.requests.get(messageOf(entry)?.request ?? 0)?.entries.push(entry);
      if (entry.kind === 'drop') scan.losses.push({ ...(entry.subject as LostMessage), atUs, event });
      else if (entry.kind === 'invariant') scan.broken.push(entry);
    }
    if (head.kind === 'input') for (const node of sim.world.nodes) this.readNode(node.index, at);
    if (index < 0) return;
    const message = head.kind === 'deliver' ? (head.subject as Message) : null;
    const replies = entries.flatMap((one) => (one.kind === 'send' ? (one.subject as Message) : []));
    const reply = replies.find(({ role }) => role === 'reply');
    const request = scan.requests.get(call?.request ?? (message?.request || (reply?.request ?? 0)));
    if (request && message?.role === 'request') {
      const ahead = this.queueLengths[index];
      request.arrivals.push({ ...at, message, ahead, isQueued: this.queueAt(index) > ahead });
    }
    const timer = head.subject as CallTimer;
    if (request && call && timer.purpose === 'refused')
      request.refusals.push({ ...at, policy: timer.policy, to: call.to });
    this.readNode(index, at, request);
  }

  private begin(at: NodeEvent, entries: readonly TraceEntry[]): void {
    const number = ++this.lastRequestNumber;
    const node = entries.map(messageOf).find((message) => message?.request === number)?.from ?? at.node;
    const emptyFields = { end: null, entries: [], arrivals: [], refusals: [], unpaid: null, wrong: null };
    if (node !== '') this.scan.requests.set(number, { number, start: { ...at, node }, ...emptyFields });
  }

  private readNode(index: number, nodeEvent: NodeEvent, request?: ScannedRequest): void {
    const { model, world } = this.sim;
    const { id, kind } = model.nodes[index];
    const at = { ...nodeEvent, node: id };
    this.queueLengths[index] = this.queueAt(index);
    const deniedRetries = deniedRetriesAt(world.nodes[index]);
    if (request && deniedRetries > this.unpaid[index]) request.unpaid = at;
    this.unpaid[index] = deniedRetries;
    for (const status of kind.isSource ? STATUSES : []) {
      const ended = this.takeCounterIncrease(model.nodeMetrics[index].requests + requestOffset(status));
      if (ended > 0 && request?.start.node === id) request.end = { ...at, status };
    }
    for (const { metric, index: slot } of this.impactCounters[index]) {
      const by = this.takeCounterIncrease(slot);
      if (by <= 0) continue;
      this.scan.counts.push({ ...at, metric, by });
      // Only the source of a read can judge whether the response is stale.
      if (!isAnomaly(metric) || (isStale(metric) && request?.start.node !== id)) continue;
      const victim = metric === 'lostWrites' ? this.findLostWrite(index, at) : request;
      if (victim) victim.wrong ??= { ...at, name: metric };
    }
  }

  /**
   * Finds a request whose write was lost. Writes are lost from the end of a log, so the newest one that the old
   * primary acknowledged is among them. A loss is counted when that node acknowledges too late, or when another takes
   * over.
   */
  private findLostWrite(index: number, { event, node }: NodeEvent): ScannedRequest | undefined {
    const { model, world } = this.sim;
    const { group } = model.nodes[index];
    const { state, stateSinceUs } = world.nodes[index];
    const { durable } = state as { durable?: { primary?: string } };
    const tookOver = durable?.primary === node && stateSinceUs === world.nowUs;
    let [newest, found]: [number, ScannedRequest | undefined] = [-1, undefined];
    for (const one of this.scan.requests.values()) {
      const entry = one.entries.find((each) => {
        const { role, type, status, from } = messageOf(each) ?? {};
        const isConfirmation = role === 'reply' && type === 'write' && status === 'completed';
        return each.kind === 'send' && isConfirmation && this.groupOf(from ?? '') === group;
      });
      if (!entry) continue;
      const fits = tookOver ? messageOf(entry)?.from !== node : entry.event === event;
      if (fits && entry.event > newest) [newest, found] = [entry.event, one];
    }
    return found;
  }

  private groupOf(id: string): string {
    return this.sim.model.nodes[this.sim.indexOf(id)].group;
  }

  private takeCounterIncrease(slot: number): number {
    const now = this.sim.world.metrics.counters[slot];
    const by = now - this.counters[slot];
    this.counters[slot] = now;
    return by;
  }

  private queueAt(index: number): number {
    const slot = this.queueGaugeIndices[index];
    return slot === undefined ? 0 : this.sim.world.metrics.gauges[slot] || 0;
  }
}
