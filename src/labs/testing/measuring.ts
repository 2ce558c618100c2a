/** Runs for measurements over many seeds. They keep no trace and no windows, so counters count from the start. */
import { Simulation } from '../../kernel/simulation';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Lab } from '../../scenario/lab/types';
import { inputsOf } from './runs';

const LOOK_US = 5 * US_PER_MS;

export function presetOf({ presets = [] }: Lab, id: string): KnobValues {
  const found = presets.find((one) => one.id === id);
  if (!found) throw new Error(`There is no preset called ${id}.`);
  return found.knobs;
}

/** The runs of seeds from 1 on, each at `atSec` and a part of `spreadSec`. So faults meet all phases of timers. */
export function* runsOf(
  lab: Lab,
  knobs: KnobValues,
  seeds: number,
  atSec: number,
  spreadSec: number,
): Generator<Measured> {
  const model = buildModel(builtIn, lab.scenario, knobs, 1, []);
  for (let seed = 1; seed <= seeds; seed++) {
    const sim = new Simulation(model, { seed, without: ['windows', 'hash'] });
    yield new Measured(sim, Math.round((atSec + (spreadSec * (seed - 0.5)) / seeds) * US_PER_S));
  }
}

/** A run from the time of its faults on. */
export class Measured {
  readonly sim: Simulation;
  private readonly startUs: number;
  private nowUs: number;

  constructor(sim: Simulation, startUs: number) {
    this.sim = sim;
    this.nowUs = this.startUs = startUs;
    sim.advance(startUs - 1);
  }

  /** Sets the inputs. Their times count from the start of the measurement. */
  give(...inputs: string[]): this {
    const { startUs } = this;
    this.sim.setInputs(
      inputsOf(inputs).map((input) => ({
        ...input,
        atUs: startUs + input.atUs,
        untilUs: input.untilUs === null ? null : startUs + input.untilUs,
      })),
    );
    return this;
  }

  goTo(sec: number): this {
    this.nowUs = this.startUs + sec * US_PER_S;
    this.sim.advance(this.nowUs);
    return this;
  }

  /** Goes on until something is true. @returns the seconds since the start, to 5 ms; Infinity after a minute */
  until(isTrue: () => boolean): number {
    while (!isTrue()) {
      if (this.nowUs - this.startUs > 60 * US_PER_S) return Infinity;
      this.sim.advance((this.nowUs += LOOK_US));
    }
    return (this.nowUs - this.startUs) / US_PER_S;
  }

  /** Goes on until the sum of some counters has grown. */
  untilMore(...metrics: string[]): number {
    const before = this.count(...metrics);
    return this.until(() => this.count(...metrics) > before);
  }

  count(...metrics: string[]): number {
    return metrics.reduce((sum, metric) => sum + this.sim.world.metrics.counters[this.indexOf(metric)], 0);
  }

  gauge(metric: string): number {
    return this.sim.world.metrics.gauges[this.indexOf(metric)];
  }

  private indexOf(metric: string): number {
    const place = this.sim.model.catalog.places.get(metric);
    if (!place) throw new Error(`There is no metric called ${metric}.`);
    return place.index;
  }

  /** The running nodes in a mode. */
  inMode(wanted: string): string[] {
    return this.sim.world.nodes.filter(({ mode }) => mode === wanted).map(({ id }) => id);
  }
}
