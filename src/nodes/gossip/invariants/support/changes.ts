/** Changes in the lists of members, as invariants read them from the trace. */
import { stateOf, type StateChange, type SeenWorld, type TraceEntry } from '../../../../kernel/index';
import { GOSSIP_MEMBER } from '../../kinds';

export interface ListChange {
  /** The member whose list has changed, and the member of the entry. */
  observer: string;
  about: string;
  /** Both, as a key. */
  pair: string;
  change: StateChange;
  /** After the change; −1 when the entry is gone. */
  incarnation: number;
}

/** Null for every other entry of the trace. */
export function listChangeIn({ kind, node, subject }: TraceEntry, world: SeenWorld): ListChange | null {
  const state = kind === 'mode' ? stateOf(world.nodes[node], GOSSIP_MEMBER) : null;
  if (!state) return null;
  const { machine: about, change } = subject as { machine: string; change: StateChange };
  const incarnation = state.list.get(about)?.incarnation ?? -1;
  return { observer: state.id, about, pair: pairOf(state.id, about), change, incarnation };
}

export function pairOf(observer: string, about: string): string {
  return `${observer} ${about}`;
}
