import { useShallow } from 'zustand/react/shallow';
import { openClips } from '../../run/open-clips';
import { useLab } from '../../run/store';
import { outOfReach } from './reach';

/** Ids of the nodes that `from` cannot ask at the shown moment, as in `outOfReach`. */
export function useOutOfReach(from: string | null): readonly string[] {
  return useLab(
    useShallow((state) =>
      outOfReach(
        Object.values(state.faces),
        openClips(state).map(({ input }) => input),
        from,
      ),
    ),
  );
}
