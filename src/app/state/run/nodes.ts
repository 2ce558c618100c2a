/** Selectors for the nodes of the open run. A source is a node that generates traffic. */
import { leastHealthy } from '../../../drawing/diagram/group-summary';
import type { NodeDescription } from '../../../protocol/messages';
import type { LabState } from './store';

export function isSource(state: LabState, id: string): boolean {
  return state.opened?.nodes.find((node) => node.id === id)?.isSource === true;
}

/** Tells whether a node is part of the system now. A member of a group may join later. */
export function isNodePresent(state: LabState, id: string): boolean {
  const node = state.opened?.nodes.find((one) => one.id === id);
  return node !== undefined && (state.summaries[id]?.life ?? (node.present ? 'up' : 'absent')) !== 'absent';
}

/** The ids of the present nodes, in the order of the scenario. */
export function presentNodes(state: LabState): string[] {
  return (state.opened?.nodes ?? []).map(({ id }) => id).filter((id) => isNodePresent(state, id));
}

/** The group of a node. A node without a group is its own. */
export function groupOfNode({ opened }: LabState, id: string): string {
  return opened?.nodes.find((node) => node.id === id)?.group ?? id;
}

/**
 * The node that a card stands for. In a group, that is the member that the card shows, or else the selected or the least
 * healthy one.
 */
export function nodeOfCard(
  { summaries, selection }: LabState,
  members: readonly string[],
): string | undefined {
  const shown = members.find((id) => document.querySelector(`[data-shown="${CSS.escape(id)}"]`));
  if (shown !== undefined) return shown;
  if (selection?.kind === 'node' && members.includes(selection.id)) return selection.id;
  return leastHealthy(members.flatMap((member) => summaries[member] ?? []))?.id;
}

/** All members of a group, spares included. */
export function declaredMembers({ opened }: LabState, group: string): NodeDescription[] {
  return (opened?.nodes ?? []).filter((node) => node.group === group);
}

/** The ids of the members that a group has now. */
export function presentMembers(state: LabState, group: string): string[] {
  return declaredMembers(state, group).flatMap(({ id }) => (isNodePresent(state, id) ? id : []));
}
