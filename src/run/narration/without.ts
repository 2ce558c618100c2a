/** The same run without one action. What is lost there too was not the action's work. */
import { Simulation } from '../../kernel/simulation';
import { RunStopped } from '../../kernel/stopped';
import { copyWorld, type World } from '../../kernel/world';
import { checkpointAtTime } from '../history/checkpoints';
import type { Branch } from '../history/log';
import type { Session } from '../session';
import type { UserAction } from './user-action';
import { inputsIn, type Fault } from './group-faults';

/** Events that are handled at most at one look: some ten milliseconds. */
const MOST_EVENTS = 8_000;

export class Without {
  /** The last look has not come to the playhead. */
  isBehind = false;
  private sim: Simulation | null = null;
  private inputs: Branch['inputs'] | null = null;
  private id = '';
  private atUs = 0;
  private readonly mostEvents: number;

  /** @param mostEvents the events that one look may handle */
  constructor(mostEvents = MOST_EVENTS) {
    this.mostEvents = mostEvents;
  }

  /** Its world at the playhead; null while it has not come there yet: the next look takes it further. */
  at(session: Session, { input }: UserAction): Readonly<World> | null {
    const { playheadUs, branch } = session;
    if (this.inputs !== branch.inputs || this.id !== input.id || this.atUs > playheadUs) {
      this.begin(session, input);
    }
    const { sim } = this;
    if (!sim) return null;
    try {
      const isThere = sim.advance(playheadUs, this.mostEvents) < this.mostEvents;
      this.isBehind = !isThere;
      this.atUs = isThere ? playheadUs : sim.world.nowUs;
      return isThere ? sim.world : null;
    } catch (error) {
      // Without the action the run ends earlier, so there is nothing to compare.
      if (error instanceof RunStopped) return null;
      throw error;
    }
  }

  private begin({ model, kept, branch }: Session, fault: Fault): void {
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
