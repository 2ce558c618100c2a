/** A hook for the nodes that are currently unreachable. */
import { useShallow } from 'zustand/react/shallow';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { useLab } from '../../state/run/store';
import { unreachableNodes } from '../../../drawing/diagram/reachability';

/** Ids of the nodes that `from` cannot reach at the playhead. See `unreachableNodes`. */
export function useUnreachableNodes(from: string | null): readonly string[] {
  return useLab(
    useShallow((state) =>
      unreachableNodes(
        Object.values(state.summaries),
        activeClips(state).map(({ input }) => input),
        from,
      ),
    ),
  );
}
