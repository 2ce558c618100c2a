/** Finds where two runs diverge, by replaying both in lockstep and comparing a hash of each event. */
import type { Input } from '../../kernel/input';
import { createTraceHash } from '../../kernel/hash';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { createRecorder, entryAt, entryCount, type Recorder } from '../../kernel/trace';
import { copyWorld } from '../../kernel/world';
import type { Checkpoint } from '../history/checkpoints';
import { describeEntry } from '../describe-trace';

/** Descriptions of the event in each run; null for a run that has no event at that time. */
export interface DifferingEvents {
  atUs: number;
  here: string | null;
  there: string | null;
}

export interface Divergence {
  /**
   * The first event that differs, inputs included. Null when there is none in the part that both runs have reached.
   */
  first: DifferingEvents | null;
  /** The first differing event that is not an input: the first effect of the difference. */
  effect: DifferingEvents | null;
}

/** The most events of each run that are compared. */
const MAX_EVENTS = 500_000;
/** Number of events between two checks of the clock. */
const SLICE_EVENTS = 500;

/** One of the two runs to compare, with the checkpoint at which the comparison begins. */
export interface ComparedRun {
  model: Model;
  from: Checkpoint;
  inputs: readonly Input[];
}

/** Replays a run one event at a time. */
class EventReplayer {
  readonly sim: Simulation;
  private readonly model: Model;
  private readonly recorder: Recorder = createRecorder(2_048);
  /** The event handled last: its time, its own hash, and whether it was an input. */
  atUs = -1;
  hash = '';
  isInput = false;

  constructor({ model, from, inputs }: ComparedRun) {
    this.model = model;
    this.sim = new Simulation(model, { recorder: this.recorder, without: ['windows'] });
    this.sim.restore(copyWorld(from.world));
    this.sim.setInputs(inputs);
  }

  /** Handles the next event up to a time. @returns whether there was one */
  next(untilUs: number): boolean {
    const { sim, recorder } = this;
    if (sim.nextUs() > untilUs) {
      this.atUs = Infinity;
      return false;
    }
    this.isInput = sim.peek()?.kind === 'input';
    recorder.first = recorder.written = 0;
    // Each event is hashed from the same start value, so that earlier events and inputs do not count.
    sim.world.hash.set(createTraceHash());
    sim.step();
    this.atUs = sim.world.nowUs;
    this.hash = sim.hashHex();
    return true;
  }

  /** A description of the last event. */
  get description(): string | null {
    if (this.atUs === Infinity) return null;
    for (let i = 0; i < entryCount(this.recorder); i++) {
      const description = describeEntry(this.model, entryAt(this.recorder, i));
      if (description) return description.text;
    }
    return null;
  }
}

/** A comparison of two runs, event by event. */
export interface Comparison {
  /** Continues for about this many milliseconds. @returns the result, or null while the comparison is not finished */
  goOn(budgetMs: number, clockMs: () => number): Divergence | null;
}

/**
 * Starts comparing two runs that are identical up to their checkpoints.
 * @param untilUs the time that both runs have reached
 */
export function compareRuns(here: ComparedRun, there: ComparedRun, untilUs: number): Comparison {
  const a = new EventReplayer(here);
  const b = new EventReplayer(there);
  let first: DifferingEvents | null = null;
  let eventsLeft = MAX_EVENTS;
  /** Compares one event of each run. */
  const compareNext = (): Divergence | null => {
    const [hasEventA, hasEventB] = [a.next(untilUs), b.next(untilUs)];
    if (eventsLeft-- <= 0 || !(hasEventA || hasEventB)) return { first, effect: null };
    first ??= differs(a, b) ? differingEvents(a, b) : null;
    skipInputs(a, untilUs);
    skipInputs(b, untilUs);
    return differs(a, b) ? { first: first ?? differingEvents(a, b), effect: differingEvents(a, b) } : null;
  };
  return {
    goOn: (budgetMs, clockMs) => {
      const startMs = clockMs();
      let found: Divergence | null = null;
      do {
        for (let i = 0; i < SLICE_EVENTS && !found; i++) found = compareNext();
      } while (!found && clockMs() - startMs < budgetMs);
      return found;
    },
  };
}

/**
 * Continues to an event that is not an input. An input that only one branch has causes the difference; it is not an
 * effect.
 */
function skipInputs(replayer: EventReplayer, untilUs: number): void {
  while (replayer.isInput && replayer.atUs !== Infinity) replayer.next(untilUs);
}

function differs(a: EventReplayer, b: EventReplayer): boolean {
  return a.atUs !== b.atUs || (a.atUs !== Infinity && a.hash !== b.hash);
}

function differingEvents(a: EventReplayer, b: EventReplayer): DifferingEvents {
  const atUs = Math.min(a.atUs, b.atUs);
  return {
    atUs,
    here: a.atUs === atUs ? a.description : null,
    there: b.atUs === atUs ? b.description : null,
  };
}
