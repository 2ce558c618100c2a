/** One run with one fault, and the harm that it does. */
import { sampleGauges } from '../../kernel/gauges';
import type { Input } from '../../kernel/input';
import type { Simulation } from '../../kernel/simulation';
import type { SimNode } from '../../kernel/world';
import { valueOf, type Ground } from './ground';
import type { Sliced, Strain, Tally, Trial, Tried } from './jobs';
import { Ledger } from './ledger';
import { membersOf } from './survey';

/** Queues are read at this interval. */
const STEP_US = 100_000;
const QUEUE = 'queueLength';

export function* runTrial(ground: Ground, trial: Trial): Sliced<Tried> {
  const { seed, fault, fromUs, limitUs } = trial;
  // Under load, some promises take longer to check than the run itself.
  const sim = yield* ground.before(fromUs, fault?.action !== 'spike', seed);
  const hit = targetsOf(ground, sim, trial);
  const hitLeader = hit.length === 1 && leads(sim, hit[0]);
  const args = fault && 'factor' in fault ? [fault.factor] : [];
  const action = fault?.action ?? '';
  const inputs = hit.map(({ id: target }, i): Input => {
    return { id: `i${i + 1}`, atUs: fromUs, untilUs: null, action, target, args, muted: false };
  });
  sim.setInputs(inputs);
  const ledger = new Ledger(sim, trial.mostEvents);
  const gauges = fault && 'part' in fault ? [] : sim.world.nodes.map((node) => strainGauge(sim, node));
  let us = fromUs;
  while (us < trial.toUs + limitUs && (yield* ledger.runTo(us + STEP_US))) {
    us += STEP_US;
    for (const gauge of gauges) gauge.read();
  }
  const toUs = Math.max(fromUs, Math.min(trial.toUs, us - Math.ceil(limitUs / STEP_US) * STEP_US));
  return {
    ...tally(ledger, toUs, limitUs),
    inputs,
    hitLeader,
    toUs,
    strains: gauges.map((gauge) => gauge.strain()),
    others: otherHarms(sim),
    broken: sim.model.invariants
      .filter((_, index) => sim.world.invariants[index].brokenAtUs >= 0)
      .map(({ title }) => title),
  };
}

function leads(sim: Simulation, node: SimNode): boolean {
  return node.up && sim.kindOf(node).tells?.leads?.mode === node.mode;
}

/** All clients, a whole zone, or one member of a group: its leader, else its busiest. */
function targetsOf(ground: Ground, sim: Simulation, { fault }: Trial): SimNode[] {
  const there = sim.world.nodes.filter(({ present }) => present);
  if (!fault) return [];
  if (fault.action === 'spike') return there.filter((node) => sim.kindOf(node).isSource);
  const indices = membersOf(ground, fault.part);
  const members = there.filter(({ index }) => indices.includes(index));
  if (!sim.model.groups.has(fault.part)) return members;
  const load = ({ id }: SimNode): number => valueOf(sim, `${id}.requests.arrived`);
  return members
    .sort((a, b) => Number(leads(sim, b)) - Number(leads(sim, a)) || load(b) - load(a))
    .slice(0, 1);
}

function tally(ledger: Ledger, toUs: number, limitUs: number) {
  const all = { asked: 0, harmed: 0 };
  const sorts = new Map<string, Tally>();
  let firstHarmUs: number | null = null;
  for (const request of ledger.requests) {
    if (request.sentUs >= toUs) break;
    const name = ledger.sortOf(request);
    const sort = sorts.get(name) ?? { asked: 0, harmed: 0 };
    sorts.set(name, sort);
    all.asked++;
    sort.asked++;
    if (request.isGood && request.endedUs - request.sentUs <= limitUs) continue;
    all.harmed++;
    sort.harmed++;
    firstHarmUs ??= request.sentUs;
  }
  return { ...all, sorts, firstHarmUs };
}

function strainGauge(sim: Simulation, node: SimNode): { read: () => void; strain: () => Strain } {
  const count = (name: string): number => valueOf(sim, `${node.id}.requests.${name}`);
  const refused = (): number => count('rejected') + count('dropped');
  const before = { arrived: count('arrived'), refused: refused() };
  const queue = `${node.id}.${QUEUE}`;
  const sums = { reads: 0, queued: 0, open: 0 };
  return {
    read: () => {
      sums.reads++;
      sums.open += node.openRequests;
      if (valueOf(sim, queue) > 0) sums.queued++;
    },
    strain: () => {
      const arrived = Math.max(1, count('arrived') - before.arrived);
      return {
        node: node.id,
        group: sim.model.nodes[node.index].group,
        queued: sums.queued / Math.max(1, sums.reads),
        refused: (refused() - before.refused) / arrived,
        // Little's law.
        stayUs: (sums.open * STEP_US) / arrived,
      };
    },
  };
}

/** The harms that the kinds declare, summed over the nodes. */
function otherHarms(sim: Simulation): Map<string, number> {
  const words = new Map<string, string>();
  for (const node of sim.world.nodes) {
    sampleGauges(sim, node, sim.world.nowUs);
    for (const { metric, many } of sim.kindOf(node).tells?.harm ?? []) {
      // The harmed requests tell this already.
      if (metric === QUEUE) continue;
      const own = `${node.id}.${metric}`;
      words.set(sim.model.catalog.places.has(own) ? own : metric, many);
    }
  }
  const sums = new Map<string, number>();
  for (const [metric, many] of words) sums.set(many, (sums.get(many) ?? 0) + valueOf(sim, metric));
  return sums;
}
