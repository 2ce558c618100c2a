import { isSource } from '../../state/run/nodes';
import { hasProtocol } from '../../state/run/steps';
import type { LabState } from '../../state/run/store';

/** Tells whether a server of a protocol is selected, whose main values stand with its actions. */
export function showsState(state: LabState): boolean {
  return hasProtocol(state) && state.selection?.kind === 'node' && !isSource(state, state.selection.id);
}
