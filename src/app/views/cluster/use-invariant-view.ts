import type { NodeView } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';

/** The picture `V` of a `view.ts` as an invariant of the lab gives it. Null when none does. */
export function useInvariantView<V extends NodeView>(name: V['name']): V['picture'] | null {
  const shown = useLab((state) => state.invariants.find(({ shows }) => shows?.name === name)?.shows);
  // The invariant gives the picture of this name in the very type that `V` has.
  return shown?.picture ?? null;
}
