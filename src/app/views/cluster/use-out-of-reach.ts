import { useShallow } from 'zustand/react/shallow';
import { activeClips } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { outOfReach } from './reach';

/** Ids of the nodes that `from` cannot ask at the shown moment, as in `outOfReach`. */
export function useOutOfReach(from: string | null): readonly string[] {
  return useLab(
    useShallow((state) =>
      outOfReach(
        Object.values(state.summaries),
        activeClips(state).map(({ input }) => input),
        from,
      ),
    ),
  );
}
