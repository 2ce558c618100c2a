/** Selectors for the nodes of the open run. A source is a node that generates traffic. */
import type { LabState } from './store';

export function isSource(state: LabState, id: string): boolean {
  return state.opened?.nodes.find((node) => node.id === id)?.isSource === true;
}

/** Tells whether a node is part of the system now. A member of a group may join later. */
export function isNodePresent(state: LabState, id: string): boolean {
  const node = state.opened?.nodes.find((one) => one.id === id);
  return node !== undefined && (state.summaries[id]?.life ?? (node.present ? 'up' : 'absent')) !== 'absent';
}
