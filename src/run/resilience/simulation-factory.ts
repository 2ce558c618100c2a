/** Builds the model of a plan once, and creates simulations of it that start at time 0 or from a cached snapshot. */
import type { Input } from '../../kernel/input';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { copyWorld, type World } from '../../kernel/world';
import { buildModel } from '../../scenario/build';
import type { Catalogue } from '../../scenario/catalogue';
import type { Scenario } from '../../scenario/types';
import type { ResiliencePlan, Sliced } from './jobs';

export const SLICE_EVENTS = 1_000;

export function* runTo(sim: Simulation, us: number): Sliced<void> {
  while (sim.advance(us, SLICE_EVENTS) === SLICE_EVENTS) yield;
}

export class SimulationFactory {
  readonly catalogue: Catalogue;
  readonly plan: ResiliencePlan;
  readonly model: Model;
  private readonly snapshots = new Map<string, World>();
  private changed: { text: string; ground: SimulationFactory } | null = null;

  /** @throws ScenarioProblem when the scenario or a knob is invalid */
  constructor(catalogue: Catalogue, plan: ResiliencePlan) {
    this.catalogue = catalogue;
    this.plan = plan;
    this.model = buildModel(catalogue, plan.scenario, plan.knobs, plan.seed, plan.invariants, plan.inputs);
  }

  /** The factory for a modified scenario. The last one is cached, since its runs come one after the other. */
  forScenario(scenario: Scenario): SimulationFactory {
    const text = JSON.stringify(scenario);
    if (this.changed?.text !== text)
      this.changed = {
        text,
        ground: new SimulationFactory(this.catalogue, { ...this.plan, scenario, knobs: {}, invariants: [] }),
      };
    return this.changed.ground;
  }

  /** A simulation at time 0. It closes no metric windows, so its counters are totals since the start. */
  start(checksInvariants: boolean, seed = this.plan.seed): Simulation {
    const without = ['windows', 'hash', ...(checksInvariants ? [] : (['invariants'] as const))] as const;
    const sim = new Simulation(this.model, { seed, without });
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
    early: readonly Input[] = [],
  ): Sliced<Simulation> {
    const sim = this.start(checksInvariants, seed);
    const key = `${seed} ${us} ${String(checksInvariants)} ${JSON.stringify(early)}`;
    if (early.length > 0) sim.setInputs(early);
    if (!this.snapshots.has(key)) yield* runTo(sim, us - 1);
    const world = this.snapshots.get(key) ?? sim.world;
    this.snapshots.set(key, world);
    sim.restore(copyWorld(world));
    return sim;
  }
}

/** The current value of a counter or gauge; 0 if there is none of that name. */
export function readMetric({ model, world }: Simulation, metric: string): number {
  const place = model.catalog.places.get(metric);
  if (!place || place.type === 'histogram') return 0;
  return world.metrics[place.type === 'gauge' ? 'gauges' : 'counters'][place.index] || 0;
}
