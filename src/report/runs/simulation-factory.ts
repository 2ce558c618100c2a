/** Builds the model of a plan once, and creates simulations of it that start at time 0 or from a cached snapshot. */
import type { Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { copyWorld, type World } from '../../kernel/world';
import { applyKnobs, buildModel } from '../../scenario/model/build';
import type { Catalogue } from '../../scenario/model/catalogue';
import type { Scenario } from '../../scenario/system/types';
import { scaleDown } from './scaling/scale-down';
import type { ResiliencePlan, Sliced } from '../shared/jobs';

export const SLICE_EVENTS = 1_000;
/** Enough for the faults and the load tests of three seeds. A snapshot of a large system takes much memory. */
const MAX_SNAPSHOTS = 9;

export function* runTo(sim: Simulation, us: number): Sliced<void> {
  while (sim.advance(us, SLICE_EVENTS) === SLICE_EVENTS) yield;
}

export class SimulationFactory {
  readonly catalogue: Catalogue;
  readonly plan: ResiliencePlan;
  readonly model: Model;
  /** The factory of the system at full size, and the factor by which this one's is smaller. */
  readonly full: SimulationFactory;
  readonly scale: number;
  private readonly copies = new Map<number, SimulationFactory>();
  private readonly snapshots = new Map<string, World>();
  private modified: { text: string; factory: SimulationFactory } | null = null;

  /** @throws ScenarioProblem when the scenario or a knob is invalid */
  constructor(catalogue: Catalogue, plan: ResiliencePlan, full?: SimulationFactory, scale = 1) {
    this.full = full ?? this;
    this.scale = scale;
    this.catalogue = catalogue;
    this.plan = plan;
    this.model = buildModel(catalogue, plan.scenario, plan.knobs, plan.seed, plan.invariants, plan.inputs);
  }

  /** The factory for a modified scenario. The last one is cached, since its runs come one after the other. */
  forScenario(scenario: Scenario): SimulationFactory {
    const text = JSON.stringify(scenario);
    if (this.modified?.text !== text)
      this.modified = {
        text,
        factory: new SimulationFactory(this.catalogue, { ...this.plan, scenario, knobs: {}, invariants: [] }),
      };
    return this.modified.factory;
  }

  /** The factory for a copy of the system that is scaled down by this factor. */
  scaledBy(scale: number): SimulationFactory {
    if (scale === 1) return this;
    let copy = this.copies.get(scale);
    if (!copy) {
      const { catalogue, plan, model } = this;
      const scenario = scaleDown(model, applyKnobs(catalogue, plan.scenario, plan.knobs), scale);
      copy = new SimulationFactory(catalogue, { ...plan, scenario, knobs: {} }, this, scale);
      this.copies.set(scale, copy);
    }
    return copy;
  }

  /** A simulation at time 0, or of a world. It closes no metric windows, so its counters are totals since the start. */
  start(checksInvariants: boolean, seed = this.plan.seed, world?: World): Simulation {
    const without = [
      'windows',
      'hash',
      'histograms',
      ...(checksInvariants ? [] : (['invariants'] as const)),
    ] as const;
    const sim = new Simulation(this.model, { seed, world, without });
    sim.setInputs(this.plan.inputs);
    return sim;
  }

  /**
   * A simulation just before the time `us`. The warm-up is computed once and then restored from a snapshot.
   * @param warmUpInputs the inputs of the warm-up, in place of the plan's
   */
  *startBefore(
    us: number,
    checksInvariants: boolean,
    seed = this.plan.seed,
    warmUpInputs: readonly Input[] = [],
  ): Sliced<Simulation> {
    const hasInvariants = checksInvariants && this.model.invariants.length > 0;
    const key = `${seed} ${us} ${String(hasInvariants)} ${JSON.stringify(warmUpInputs)}`;
    const snapshot = this.snapshots.get(key);
    const sim = this.start(hasInvariants, seed, snapshot && copyWorld(snapshot));
    if (warmUpInputs.length > 0) sim.setInputs(warmUpInputs);
    if (snapshot) return sim;
    yield* runTo(sim, us - 1);
    this.snapshots.set(key, sim.world);
    for (const old of [...this.snapshots.keys()].slice(0, -MAX_SNAPSHOTS)) this.snapshots.delete(old);
    sim.restore(copyWorld(sim.world));
    return sim;
  }
}

/** The current value of a counter or gauge; 0 if there is none of that name. */
export function readMetric({ model, world }: Simulation, metric: string): number {
  const registered = model.catalog.places.get(metric);
  if (!registered || registered.type === 'histogram') return 0;
  return world.metrics[registered.type === 'gauge' ? 'gauges' : 'counters'][registered.index] || 0;
}
