/** A copy of a run that counts failed and slow requests, other harm, and the system's reactions. */
import type { CallTimer } from '../../../kernel/events/events';
import { RunStopped } from '../../../kernel/events/stopped';
import type { Model } from '../../../kernel/model';
import { isGood, type LostMessage, type Message, type Status } from '../../../kernel/network/message';
import type { LifecycleEntry } from '../../../kernel/node/lifecycle';
import { copyPlain } from '../../../kernel/plain';
import { isFaultName, type Input } from '../../../kernel/shared/input';
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import { Simulation } from '../../../kernel/simulation';
import { ENTRY } from '../../../kernel/trace/trace';
import { copyWorld, type World } from '../../../kernel/world';
import { STUCK_MS } from '../../../scenario/text/signal-format';
import { isHigh, readGrowth, readPeak, sampleLevel, type LevelWatch } from './meter-reader';
import { readMeter, type Meter } from './meters';
import type { OpenRequest, OpenRequests } from './open-requests';
import { lifecycleReaction, transitionReaction, type Reaction } from './reactions';
import { lostAtClient, type Reason } from './reasons';
import { createOpenRequests, RequestTracker } from './request-tracker';
import { addTo, createTally, type RequestRow, type Tally } from './tally';

/** What all recordings of one run share. */
export interface Setup {
  model: Model;
  meters: readonly Meter[];
  /** By node. `charted`: a client that the charts count. `drawn`: on screen. `unrelated`: of another variant. */
  roles: readonly ('charted' | 'drawn' | 'hidden' | 'unrelated')[];
  /** The simulated time of one real second. */
  secondUs: number;
}

/** What was normal before the first action. */
export interface Baseline {
  /** The longest latency of a success, for the charted clients and for the others; 0 without any. */
  slowestUs: { charted: number; others: number };
  /** Null until the first action. */
  topics: ReadonlySet<string> | null;
}

interface Counts {
  requests: OpenRequests;
  tally: Tally;
  baseline: Baseline;
  /** By meter. */
  levels: LevelWatch[];
  /** The number of the first request that has not been checked for being slow. */
  slowCursor: number;
  /** Since the failures began: the last one, the first success after it and their count, and the most between two. */
  failing: { lastUs: number; resumedUs: number; successes: number; longestPause: number } | null;
  /** A backlog has been high, and has not drained since. */
  hasBacklog: boolean;
  isStopped: boolean;
}

export interface SavedRecording {
  world: World;
  counts: Counts;
}

/** An example stays for this many real seconds. */
const EXAMPLE_SEC = 3;
/** While a fault lasts, a short pause in the failures may be chance. */
const RECOVERY = { duringFault: { sec: 2, successes: 20 }, afterFault: { sec: 1, successes: 3 } };
const RECOVERED = 'failures stopped';
const RESUMED = 'requests succeeded again';
const DRAINED = 'the backlog was down to its usual size';

/** The latency from which a request is slow: a round number well above the longest of the baseline. */
export function slowThresholdUs(slowestUs: number): number {
  if (slowestUs === 0) return STUCK_MS * US_PER_MS;
  const atLeastUs = Math.max(1.4 * slowestUs, 50 * US_PER_MS);
  const power = 10 ** Math.floor(Math.log10(atLeastUs));
  return power * ([1, 1.5, 2, 3, 5, 7].find((factor) => factor * power >= atLeastUs) ?? 10);
}

export function startRecording({ meters }: Setup, world: World): SavedRecording {
  world.metrics.warmUpUs = 0;
  const violated = world.invariants.flatMap(({ brokenAtUs }, index) => (brokenAtUs < 0 ? [] : index));
  const counts: Counts = {
    requests: createOpenRequests(world),
    tally: createTally(
      meters.map((meter) => readMeter(world, meter)),
      violated,
    ),
    baseline: { slowestUs: { charted: 0, others: 0 }, topics: null },
    levels: meters.map(() => ({ usualPeak: 0, usualReasons: [], streak: 0 })),
    slowCursor: world.requests + 1,
    failing: null,
    hasBacklog: false,
    isStopped: false,
  };
  return { world, counts };
}

export class Recording {
  readonly sim: Simulation;
  readonly counts: Counts;
  private readonly setup: Setup;
  private readonly tracker: RequestTracker;
  /** The number of the latest event that applied an input. What happens in it is the action, and no reaction. */
  private inputEvent = -1;
  private slowUs: number;

  constructor(setup: Setup, { world, counts }: SavedRecording, inputs: readonly Input[]) {
    const sim = new Simulation(setup.model, { world: copyWorld(world), without: ['hash'] });
    this.sim = sim;
    this.setup = setup;
    this.counts = copyPlain(counts);
    this.tracker = new RequestTracker(sim, this.counts.requests);
    this.slowUs = counts.baseline.topics ? slowThresholdUs(counts.baseline.slowestUs.charted) : Infinity;
    sim.setInputs(inputs);
    sim.onEntry = (code, node, subject) => {
      this.onEntry(code, node, subject);
    };
    sim.onReason = (node, request, id, text) => {
      this.tracker.onReason(node, request, id, text);
    };
    sim.onRequest = (client, startUs, status) => {
      if (status === null) this.tracker.begin(client);
      else this.onEnd(this.tracker.end(client, startUs), status);
    };
  }

  /** The present state. It is not a copy. */
  get state(): SavedRecording {
    return { world: this.sim.world, counts: this.counts };
  }

  advance(untilUs: number): void {
    try {
      if (!this.counts.isStopped) this.sim.advance(untilUs);
    } catch (error) {
      if (!(error instanceof RunStopped)) throw error;
      this.counts.isStopped = true;
    }
  }

  /** Begins a new tally, at an action. */
  restartTally(): void {
    const { counts } = this;
    const { baseline, tally } = counts;
    if (baseline.topics === null) {
      counts.failing = null;
      this.addToBaseline(tally.rows);
    }
    this.slowUs = slowThresholdUs(baseline.slowestUs.charted);
    counts.tally = createTally(tally.values, [...tally.violated]);
    counts.requests.conditions.fill(null);
  }

  /** Notes that these rows also come about without any action. */
  addToBaseline(rows: Tally['rows']): void {
    const { baseline } = this.counts;
    baseline.topics = new Set([...(baseline.topics ?? []), ...[...rows.values()].map(({ topic }) => topic)]);
  }

  /** Counts what no event tells. @param fault the input that was applied since the last sample, if any */
  sample(nowUs: number, fault = ''): Tally {
    const { counts, setup, sim } = this;
    const { baseline, levels, tally } = counts;
    this.flagSlowRequests(nowUs);
    for (const [index, meter] of setup.meters.entries()) {
      const reading = { sim, tally, meter, index, nowUs };
      if (meter.isLevel) sampleLevel(reading, levels[index], baseline.topics === null);
      else readGrowth(reading, fault);
    }
    this.noteDrained(nowUs);
    this.noteRecovery(nowUs);
    return tally;
  }

  /** The tally with the meters as they are now. Unlike a sample, this changes nothing that is counted later. */
  peek(nowUs: number): Tally {
    const tally = copyPlain(this.counts.tally);
    for (const [index, meter] of this.setup.meters.entries()) {
      const reading = { sim: this.sim, tally, meter, index, nowUs };
      if (meter.isLevel) readPeak(reading);
      else readGrowth(reading, '');
    }
    return tally;
  }

  private flagSlowRequests(nowUs: number): void {
    const { counts, setup, sim } = this;
    for (; counts.slowCursor <= sim.world.requests; counts.slowCursor++) {
      const request = counts.requests.byNumber.get(counts.slowCursor);
      if (!request || setup.roles[request.client] !== 'charted') continue;
      if (nowUs - request.startUs <= this.slowUs) break;
      request.slowRow = this.addRequests(request, 'slow', this.tracker.whySlow(request), nowUs);
    }
  }

  /** A backlog has drained once no level is high any more, and all backlogs are within the baseline. */
  private noteDrained(nowUs: number): void {
    const { counts, setup } = this;
    const { levels, tally } = counts;
    const backlogs = setup.meters.flatMap(({ harm }, index) => (harm.isBacklog ? index : []));
    if (levels.some(isHigh)) {
      counts.hasBacklog ||= backlogs.some((index) => isHigh(levels[index]));
      tally.rows.delete(DRAINED);
    } else if (
      counts.hasBacklog &&
      backlogs.every((index) => tally.values[index] <= levels[index].usualPeak)
    ) {
      counts.hasBacklog = false;
      this.addReaction(-1, { text: DRAINED, sort: 'recovery', it: -1 }, nowUs);
    }
  }

  private noteRecovery(nowUs: number): void {
    const { counts, setup, sim } = this;
    const { failing } = counts;
    const hasFault = sim.world.clips.some(({ action }) => isFaultName(action));
    const { sec, successes } = hasFault ? RECOVERY.duringFault : RECOVERY.afterFault;
    if (!failing || failing.successes < successes + 3 * failing.longestPause) return;
    if (nowUs - failing.lastUs < sec * Math.min(US_PER_S, setup.secondUs)) return;
    for (const { slowRow } of counts.requests.byNumber.values()) if (slowRow !== null) return;
    // Requests that hang do not fail, so the last failure may be long before the recovery.
    const hasHung = failing.resumedUs - failing.lastUs > US_PER_S;
    const recovery: Reaction = { text: hasHung ? RESUMED : RECOVERED, sort: 'recovery', it: -1 };
    this.addReaction(-1, recovery, nowUs, hasHung ? failing.resumedUs : failing.lastUs);
    counts.failing = null;
  }

  private onEnd(request: OpenRequest, status: Status): void {
    const { counts, tracker } = this;
    const role = this.setup.roles[request.client];
    const tookUs = this.sim.world.nowUs - request.startUs;
    if (status === 'cancelled' || role === 'unrelated') return;
    if (isGood(status) && role === 'charted') {
      counts.tally.succeeded++;
      if (counts.failing?.successes === 0) counts.failing.resumedUs = this.sim.world.nowUs;
      if (counts.failing) counts.failing.successes++;
    }
    if (status !== 'completed') this.addFailures(request, status, tracker.whyFailed(request, status));
    else if (counts.baseline.topics === null) {
      const { slowestUs } = counts.baseline;
      const clients = role === 'charted' ? 'charted' : 'others';
      slowestUs[clients] = Math.max(slowestUs[clients], tookUs);
    } else if (role === 'charted' && tookUs > this.slowUs && request.slowRow === null)
      this.addRequests(request, 'slow', tracker.whySlow(request));
  }

  private addFailures(request: OpenRequest, outcome: RequestRow['outcome'], reason: Reason): void {
    const { counts } = this;
    const slowRow = request.slowRow === null ? undefined : counts.tally.rows.get(request.slowRow);
    if (slowRow && slowRow.count > 0) slowRow.count--;
    this.addRequests(request, outcome, reason);
    if (outcome === 'degraded' || outcome === 'lost' || this.setup.roles[request.client] !== 'charted')
      return;
    const { successes = 0, longestPause = 0 } = counts.failing ?? {};
    counts.failing = {
      lastUs: this.sim.world.nowUs,
      resumedUs: 0,
      successes: 0,
      longestPause: Math.max(longestPause, successes),
    };
    counts.tally.rows.delete(RECOVERED);
    counts.tally.rows.delete(RESUMED);
  }

  /** @returns the key of the row */
  private addRequests(
    { client, number, startUs }: OpenRequest,
    outcome: RequestRow['outcome'],
    { id, text, me, it, fault, basis }: Reason,
    nowUs = this.sim.world.nowUs,
  ): string {
    const { model, roles, secondUs } = this.setup;
    const others = roles[client] === 'charted' ? '' : model.nodes[client].group;
    const sort = outcome === 'slow' || outcome === 'degraded' ? outcome : 'failed';
    // Where an overloaded system holds a request up is largely chance.
    const topic = `${sort} ${others} ${basis === 'place' ? basis : `${id} ${model.nodes[me].group}`}`;
    const key = `${topic} ${outcome} ${text} ${fault}`;
    const row = addTo(this.counts.tally, key, 1, {
      ...{ type: 'requests', topic, outcome, others, text, me: [me], it: [it], fault, basis },
      ...{ count: 0, fromUs: nowUs, toUs: nowUs, example: number, exampleUs: nowUs, lastStartUs: startUs },
    });
    row.lastStartUs = Math.max(row.lastStartUs, startUs);
    if (nowUs - row.exampleUs > EXAMPLE_SEC * secondUs || row.example === 0) {
      row.example = number;
      row.exampleUs = nowUs;
    }
    return key;
  }

  private addReaction(node: number, { text, sort, it }: Reaction, nowUs: number, fromUs = nowUs): void {
    const { roles, model } = this.setup;
    const isShown = (index: number): boolean => index < 0 || ['charted', 'drawn'].includes(roles[index]);
    if (it >= 0 ? !isShown(it) || roles[node] === 'unrelated' : !isShown(node)) return;
    // Which member wins an election is chance, so the topic has only its group.
    const topic = [text, node < 0 ? [] : model.nodes[node].group, it < 0 ? [] : it].flat().join(' ');
    addTo(this.counts.tally, node < 0 ? topic : `${topic} ${node}`, 1, {
      ...{ type: 'reaction', topic, text, sort, me: node < 0 ? [] : [node], it: it < 0 ? [] : [it] },
      ...{ count: 0, fromUs, toUs: nowUs, fault: '' },
    });
  }

  private onEntry(code: number, node: number, subject: unknown): void {
    const { tracker, sim } = this;
    if (code === ENTRY.send) tracker.onSend(subject as Message);
    else if (code === ENTRY.deliver) tracker.onDeliver(subject as Message);
    else if (code === ENTRY.call) tracker.onCallTimer(node, subject as CallTimer);
    else if (code === ENTRY.drop) this.onDrop(subject as LostMessage);
    else if (code === ENTRY.input) this.inputEvent = sim.world.events;
    else if (code === ENTRY.node) this.onLifecycle(node, subject as LifecycleEntry);
    else if (code === ENTRY.invariant) this.onViolation(subject as { id: string; says: string });
    else if (code === ENTRY.mode) {
      const reaction = transitionReaction(sim, node, subject as Parameters<typeof transitionReaction>[2]);
      if (reaction) this.addReaction(node, reaction, sim.world.nowUs);
    }
  }

  private onDrop(lost: LostMessage): void {
    const { dropped } = this.counts.tally;
    dropped.set(lost.fault, (dropped.get(lost.fault) ?? 0) + 1);
    this.tracker.onDrop(lost);
  }

  private onLifecycle(node: number, entry: LifecycleEntry): void {
    const { sim, counts } = this;
    const reaction = sim.world.events === this.inputEvent ? null : lifecycleReaction(entry);
    if (reaction) this.addReaction(node, reaction, sim.world.nowUs);
    if (!['crashes', 'dies', 'leaves'].includes(entry.change)) return;
    const lost = this.tracker.endAll(node);
    const reason = lostAtClient(node, counts.requests.downFaults[node]);
    if (this.setup.roles[node] !== 'unrelated')
      for (const request of lost) this.addFailures(request, 'lost', reason);
  }

  private onViolation({ id, says }: { id: string; says: string }): void {
    const { model, world } = this.sim;
    const invariant = model.invariants.findIndex((one) => one.id === id);
    const node = model.invariants[invariant].violatedIn?.(world.invariants[invariant].memo);
    if (this.setup.roles[model.nodeIndex.get(node ?? '') ?? -1] === 'unrelated') return;
    const topic = `violation ${id}`;
    this.counts.tally.violated.push(invariant);
    addTo(this.counts.tally, topic, 1, {
      ...{ type: 'violation', topic, invariant, text: says, event: world.events },
      ...{ count: 0, fromUs: world.nowUs, toUs: world.nowUs, fault: '' },
    });
  }
}
