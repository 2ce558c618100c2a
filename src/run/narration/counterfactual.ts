/** Simulates the same run without one action, to tell which failures the action did not cause. */
import { Simulation } from '../../kernel/simulation';
import { RunStopped } from '../../kernel/stopped';
import { copyWorld, type World } from '../../kernel/world';
import { checkpointAtTime } from '../history/checkpoints';
import type { Branch } from '../history/log';
import type { Session } from '../session';
import type { UserAction } from './user-action';
import { inputsIn, type MergedFault } from './group-faults';

/** The most events that one call of `worldAt` simulates, which takes about ten milliseconds. */
const MAX_EVENTS_PER_CALL = 8_000;

export class CounterfactualRun {
  /** The last call of `worldAt` did not reach the playhead. */
  isBehind = false;
  private sim: Simulation | null = null;
  private inputs: Branch['inputs'] | null = null;
  private id = '';
  private atUs = 0;
  private readonly mostEvents: number;

  /** @param mostEvents the most events that one call of `worldAt` may simulate */
  constructor(mostEvents = MAX_EVENTS_PER_CALL) {
    this.mostEvents = mostEvents;
  }

  /** The world without the action at the playhead; null while it is catching up, which each call continues. */
  worldAt(session: Session, { input }: UserAction): Readonly<World> | null {
    const { playheadUs, branch } = session;
    if (this.inputs !== branch.inputs || this.id !== input.id || this.atUs > playheadUs) {
      this.begin(session, input);
    }
    const { sim } = this;
    if (!sim) return null;
    try {
      const hasCaughtUp = sim.advance(playheadUs, this.mostEvents) < this.mostEvents;
      this.isBehind = !hasCaughtUp;
      this.atUs = hasCaughtUp ? playheadUs : sim.world.nowUs;
      return hasCaughtUp ? sim.world : null;
    } catch (error) {
      // Without the action the run stops earlier, so there is nothing to compare.
      if (error instanceof RunStopped) return null;
      throw error;
    }
  }

  private begin({ model, kept, branch }: Session, fault: MergedFault): void {
    const { id, atUs } = fault;
    const from = checkpointAtTime(kept, atUs - 1);
    this.sim ??= new Simulation(model, { without: ['hash'] });
    this.sim.restore(copyWorld(from.world));
    this.sim.setInputs(branch.inputs.filter((input) => !inputsIn(fault).includes(input)));
    this.inputs = branch.inputs;
    this.id = id;
    this.atUs = from.nowUs;
  }
}
