import { isSource } from '../run/nodes';
import { hasProtocol } from '../run/steps';
import type { LabState } from '../run/store';

/** Tells whether a server of a protocol is selected, whose main values stand with its actions. */
export function showsState(state: LabState): boolean {
  return hasProtocol(state) && state.selection?.kind === 'node' && !isSource(state, state.selection.id);
}
