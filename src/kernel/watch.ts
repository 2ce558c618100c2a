/** Passes trace entries to the invariants that observe them, and checks those invariants after the event. */
import { STATE_CHANGED, waitingFor, type Waiting } from './invariant';
import type { Simulation } from './simulation';
import { ENTRY, ENTRY_KINDS, type TraceEntry } from './trace';

/** Index for "any node may have changed". */
const ANY = -1;

const NOBODY = waitingFor([]);

export class InvariantWatch {
  /** The invariants that must be checked after this event, one bit each. */
  pending = 0;
  private readonly sim: Simulation;
  private readonly waiting: readonly Waiting[];
  /** A lifecycle change has occurred in this event, so nodes other than the event's own may have changed. */
  private spread = false;
  /** The entry passed to `observe`. One object is reused, so that the hottest path allocates no memory. */
  private readonly shown: TraceEntry = {
    kind: 'deliver',
    event: 0,
    cause: 0,
    atUs: 0,
    node: 0,
    subject: null,
  };

  constructor(sim: Simulation, on: boolean) {
    this.sim = sim;
    this.waiting = on ? sim.model.waiting : NOBODY;
  }

  /** A node has reported a change of state. Invariants with the trigger `state` must be checked. */
  stateChanged(): void {
    this.pending |= this.waiting[STATE_CHANGED].bits;
  }

  /** Passes an entry to the invariants that subscribe to its kind, or to a narrower trigger such as `request`. */
  show(code: number, node: number, subject: unknown, occasion = code): void {
    const { bits, watchers } = this.waiting[occasion];
    if (bits === 0) return;
    this.pending |= bits;
    if (code === ENTRY.node) this.spread = true;
    if (watchers.length === 0) return;
    const { shown } = this;
    const { world, model, cause } = this.sim;
    shown.kind = ENTRY_KINDS[code];
    shown.event = world.events;
    shown.cause = cause;
    shown.atUs = world.nowUs;
    shown.node = node;
    shown.subject = subject;
    for (const index of watchers) {
      model.invariants[index].observe?.(world.invariants[index].memo, shown, world);
    }
  }

  /**
   * Checks the pending invariants, in the order of the model.
   * @param node index of the node of the event; −1 for an input, which may affect any node
   */
  check(node: number): void {
    const { world, model } = this.sim;
    const only = this.spread ? ANY : node;
    let asked = this.pending;
    this.pending = 0;
    this.spread = false;
    for (; asked !== 0; asked &= asked - 1) {
      const index = 31 - Math.clz32(asked & -asked);
      const state = world.invariants[index];
      const held = model.invariants[index].check(state.memo, world, only);
      if (!held && state.brokenAtUs < 0) this.noteBroken(index);
    }
  }

  private noteBroken(index: number): void {
    const { world, model, happenings } = this.sim;
    const { id, title, says } = model.invariants[index];
    const state = world.invariants[index];
    state.brokenAtUs = world.nowUs;
    state.brokenAtEvent = world.events;
    happenings.invariantsBroken++;
    this.sim.emit(ENTRY.invariant, -1, model.names.hashRare(id), {
      $shared: true,
      id,
      title,
      says: says(state.memo),
    });
  }
}
