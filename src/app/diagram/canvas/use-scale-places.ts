/** Hooks for the groups that show + and −. */
import { use, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { scalableGroups, sizeLabel } from '../../state/actions/scaling';
import { declaredMembers } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';
import type { Diagram } from '../layout/types';
import { CanScale } from './can-scale';
import type { Box } from './geometry';
import { placeScaleButtons, type ScalePlace } from './scale-place';

export type ScalePlaces = readonly (ScalePlace & { group: string })[];

export function useScalableGroups(): string[] {
  const canScale = use(CanScale);
  return useLab(useShallow((state) => (canScale ? scalableGroups(state) : [])));
}

/** The place of the buttons of each group that the diagram draws. The parameters are those of `placeScaleButtons`. */
export function useScalePlaces(diagram: Diagram, corner: Box | null, canGrow: boolean): ScalePlaces {
  const names = useScalableGroups();
  return useMemo(() => {
    const state = useLab.getState();
    const groups = names.map((name) => {
      const members = declaredMembers(state, name).map(({ id }) => id);
      return { members, label: sizeLabel(state, name, members.length) };
    });
    const places = placeScaleButtons(diagram, groups, corner, canGrow);
    return names.flatMap((group, i) => {
      const place = places.at(i);
      return place ? { ...place, group } : [];
    });
  }, [diagram, names, corner, canGrow]);
}
