/** Runs one trial: a simulation with one fault or load change, and the measurement of its impact. */
import { sampleGauges } from '../../kernel/gauges';
import type { Input } from '../../kernel/input';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { valueOf, type Ground } from './ground';
import type { Sliced, Tally, Trial, Tried } from './jobs';
import { Ledger } from './ledger';
import { scalingInputs } from './scaling';
import { Gauges, QUEUE, STEP_US } from './strain';
import { membersOf } from './survey';

/** A load test is extended until it shows whether a node is saturated: up to this time, and this multiple of events. */
const WATCH = { us: 600 * US_PER_S, events: 3 };

export function* runTrial(ground: Ground, trial: Trial): Sliced<Tried> {
  const { seed, fault, fromUs, limitUs, mostEvents } = trial;
  const isLoad = fault?.action === 'spike';
  const isLess = isLoad && fault.factor < 1;
  const early = isLess ? lessLoad(ground, fault.factor) : trial.isScaled ? scalingInputs(ground.model) : [];
  // Load tests skip the invariants, since some take longer to check under load than the run itself.
  const sim = yield* ground.before(fromUs, !isLoad, seed, early);
  const hit = isLess ? [] : targetsOf(ground, sim, trial);
  const hitLeader = hit.length === 1 && leads(sim, hit[0]);
  const args = fault && 'factor' in fault ? [fault.factor] : [];
  const action = fault?.action ?? '';
  const inputs = early.concat(
    hit.map(({ id: target }, i): Input => {
      return { id: `i${i + 1}`, atUs: fromUs, untilUs: null, action, target, args, muted: false };
    }),
  );
  sim.setInputs(inputs);
  const ledger = new Ledger(sim, mostEvents);
  const gauges = fault && 'part' in fault ? null : new Gauges(sim);
  const tailUs = Math.ceil(limitUs / STEP_US) * STEP_US;
  let us = fromUs;
  const isUnsure = (): boolean => isLoad && us < fromUs + WATCH.us && gauges?.isUnsure() === true;
  function* runWhile(goesOn: () => boolean): Sliced<void> {
    while (goesOn() && (yield* ledger.runTo(us + STEP_US))) {
      us += STEP_US;
      gauges?.read();
    }
  }
  yield* runWhile(() => us < trial.toUs + tailUs);
  ledger.mostEvents = WATCH.events * mostEvents;
  yield* runWhile(isUnsure);
  const toUs = Math.max(fromUs, us - tailUs);
  return {
    ...tally(ledger, toUs, limitUs),
    events: sim.world.events,
    inputs,
    hitLeader,
    fromUs,
    toUs,
    strains: gauges?.strains() ?? [],
    backlog: gauges?.backlog() ?? null,
    others: otherImpacts(sim),
    broken: sim.model.invariants
      .filter((_, index) => sim.world.invariants[index].brokenAtUs >= 0)
      .map(({ title }) => title),
  };
}

/** A reduced load applies from time 0, so that it meets no queues that the normal load has filled. */
function lessLoad({ model }: Ground, factor: number): Input[] {
  return model.nodes
    .filter(({ kind, present }) => kind.isSource && present)
    .map(({ id }) => ({
      id,
      atUs: 0,
      untilUs: null,
      action: 'spike',
      target: id,
      args: [factor],
      muted: false,
    }));
}

function leads(sim: Simulation, node: SimNode): boolean {
  const kind = sim.kindOf(node);
  if (node.up && node.leadsSinceUs >= 0) return true;
  if (!node.up || !kind.narration?.leads) return false;
  if (node.mode !== '') return node.mode === kind.narration.leads.mode;
  const { nodes, nowUs } = sim.world;
  // A node's `mode` is empty before its first transition, so the initial primary shows only in its summary.
  return kind.summary(node.state, node.params, node.policies, nodes, nowUs).leads === true;
}

/** The nodes that a fault hits: all clients, a whole zone, or one member of a group (its leader, else its busiest). */
function targetsOf(ground: Ground, sim: Simulation, { fault }: Trial): SimNode[] {
  const there = sim.world.nodes.filter(({ present }) => present);
  if (!fault) return [];
  if (fault.action === 'spike') return there.filter((node) => sim.kindOf(node).isSource);
  const indices = membersOf(ground, fault.part);
  const members = there.filter(({ index }) => indices.includes(index));
  if (!sim.model.groups.has(fault.part)) return members;
  const load = ({ id }: SimNode): number => valueOf(sim, `${id}.requests.arrived`);
  return members
    .filter((node) => !fault.sparesLeader || !leads(sim, node))
    .sort((a, b) => Number(leads(sim, b)) - Number(leads(sim, a)) || load(b) - load(a))
    .slice(0, 1);
}

function tally(ledger: Ledger, toUs: number, limitUs: number) {
  const all = { asked: 0, harmed: 0 };
  const sorts = new Map<string, Tally>();
  const good = { count: 0, us: 0 };
  let firstImpactUs: number | null = null;
  for (const request of ledger.requests) {
    if (request.sentUs >= toUs) break;
    const name = ledger.sortOf(request);
    const sort = sorts.get(name) ?? { asked: 0, harmed: 0 };
    sorts.set(name, sort);
    all.asked++;
    sort.asked++;
    if (request.isGood) {
      good.count++;
      good.us += request.endedUs - request.sentUs;
    }
    if (request.isGood && request.endedUs - request.sentUs <= limitUs) continue;
    all.harmed++;
    sort.harmed++;
    firstImpactUs ??= request.sentUs;
  }
  return { ...all, sorts, firstImpactUs, meanUs: good.us / Math.max(1, good.count) };
}

/** The impact metrics that the node kinds declare, summed over the nodes and keyed by their label. */
function otherImpacts(sim: Simulation): Map<string, number> {
  const words = new Map<string, string>();
  for (const node of sim.world.nodes) {
    sampleGauges(sim, node, sim.world.nowUs);
    for (const { metric, many } of sim.kindOf(node).narration?.impact ?? []) {
      // Queueing already shows in the failed or slow requests, and a retry that succeeds is no impact.
      if (metric === QUEUE || metric === 'retries') continue;
      const own = `${node.id}.${metric}`;
      words.set(sim.model.catalog.places.has(own) ? own : metric, many);
    }
  }
  const sums = new Map<string, number>();
  for (const [metric, many] of words) sums.set(many, (sums.get(many) ?? 0) + valueOf(sim, metric));
  return sums;
}
