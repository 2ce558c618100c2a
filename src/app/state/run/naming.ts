/** The names that labels of inputs use for the run on screen. */
import type { ActionRequest } from '../../../protocol/messages';
import { inputLabel, type Naming } from '../../../scenario/text/input-label';
import { useShownCards } from '../open-views';
import { isNodePresent } from './nodes';
import { useLab } from './store';

/** Closed-loop clients have a think time instead of a rate. */
export const THINK_TIME_PARAMS = ['thinkTimeMs', 'thinkMs'];

export function currentNaming(shown = useShownCards.getState().cards): Naming {
  const state = useLab.getState();
  return {
    nodes: state.opened?.nodes.map((node) => ({ ...node, present: isNodePresent(state, node.id) })) ?? [],
    params: state.opened?.params ?? {},
    knobs: state.lab?.knobs,
    keys: state.lab?.names?.keys,
    shown,
  };
}

/** The label of an input of the run on screen. */
export function labelOf(input: ActionRequest): string {
  return inputLabel(input, currentNaming());
}
