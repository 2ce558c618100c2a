import { useShallow } from 'zustand/react/shallow';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { useLab } from '../../state/run/store';

/** The sides of each active partition, as in `a,b|c`. */
export function usePartitions(): string[] {
  return useLab(
    useShallow((state) =>
      activeClips(state).flatMap(({ input }) => (input.action === 'partition' ? input.target : [])),
    ),
  );
}
