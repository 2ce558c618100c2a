/** Decides whether the action bar comes with the selected node's main values. */
import { isSource } from '../../state/run/nodes';
import { hasProtocol } from '../../state/run/steps';
import type { LabState } from '../../state/run/store';

/** True when the run has a protocol and the selected node is a server, not a traffic source. */
export function showsMainValues(state: LabState): boolean {
  return hasProtocol(state) && state.selection?.kind === 'node' && !isSource(state, state.selection.id);
}
