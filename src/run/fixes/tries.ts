/** Reruns the trials of a resilience report, on the original system and on modified ones. */
import { US_PER_MS } from '../../kernel/time';
import type { Scenario } from '../../scenario/types';
import { compare, type Compared } from '../resilience/comparing';
import type { Report } from '../resilience/findings';
import type { Ask, Trial, Tried } from '../resilience/jobs';
import { laterUs } from '../resilience/sizing';

/** A run of a modified system may take this multiple of the events of the original. */
const MORE_EVENTS = 5;

export class Tries {
  /** The events of all runs so far. */
  events = 0;
  /** The runs of the original system without a fault, one for each seed. */
  baselines: Tried[] = [];
  private readonly ask: Ask;
  private readonly trials: Trial[];

  constructor(ask: Ask, { seeds, limitMs, failures: [{ run }] }: Report) {
    this.ask = ask;
    this.trials = seeds.map((seed) => {
      const [fromUs, toUs] = [run.fromUs, run.toUs].map((us) => us - laterUs(run.seed) + laterUs(seed));
      return {
        seed,
        fault: null,
        fromUs,
        toUs,
        limitUs: limitMs * US_PER_MS,
        mostEvents: Number.MAX_SAFE_INTEGER,
      };
    });
  }

  async begin(leastEvents: number): Promise<void> {
    this.baselines = await Promise.all(this.trials.map((trial) => this.make(trial)));
    const mostEvents = Math.max(leastEvents, ...this.baselines.map(({ events }) => MORE_EVENTS * events));
    for (const trial of this.trials) trial.mostEvents = mostEvents;
  }

  /** Runs one seed, given by its index. @param changed the modified scenario, or null for the original */
  async one(changed: Scenario | null, fault: Trial['fault'], nth: number): Promise<Compared> {
    const trial = { ...this.trials[nth], fault, ...(changed && { changed }) };
    return compare(trial, await this.make(trial), this.baselines[nth]);
  }

  all(changed: Scenario | null, fault: Trial['fault']): Promise<Compared[]> {
    return Promise.all(this.trials.map((_, nth) => this.one(changed, fault, nth)));
  }

  private async make(trial: Trial): Promise<Tried> {
    const tried = await this.ask({ does: 'trial', ...trial });
    this.events += tried.events;
    return tried;
  }
}
