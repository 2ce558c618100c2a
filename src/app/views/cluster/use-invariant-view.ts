/** A hook for view data that comes from an invariant instead of from the nodes. */
import type { NodeView } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';

/** The data for the view `V`, a type from a module's `view.ts`. Null when no invariant of the lab supplies it. */
export function useInvariantView<V extends NodeView>(name: V['name']): V['picture'] | null {
  const viewData = useLab((state) => state.invariants.find(({ shows }) => shows?.name === name)?.shows);
  // An invariant that supplies data under this name uses exactly the type that `V` declares.
  return viewData?.picture ?? null;
}
