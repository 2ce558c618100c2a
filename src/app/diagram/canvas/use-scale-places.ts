/** Hooks for the groups that show + and −. */
import { use, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { scalableGroups, sizeLabel } from '../../state/actions/scaling';
import { declaredMembers } from '../../state/run/nodes';
import { useLab, type LabState } from '../../state/run/store';
import type { Diagram } from '../../../drawing/layout/types';
import { CanScale } from './can-scale';
import { placeScaleButtons, type ScalableGroup, type ScalePlace } from './scale-place';

export type ScalePlaces = readonly (ScalePlace & { group: string })[];

export function useScalableGroups(): string[] {
  const canScale = use(CanScale);
  return useLab(useShallow((state) => (canScale ? scalableGroups(state) : [])));
}

/** Lays out the diagram without the given nodes. */
type LayOut = (absent: readonly string[]) => Diagram;

/** Each size costs a layout, so of a large group only the sizes this near to its initial one are tried. */
const MAX_SIZE_CHANGE = 8;

export function scalableGroupOf(state: LabState, name: string, layOutWithout: LayOut): ScalableGroup {
  const members = declaredMembers(state, name).map(({ id }) => id);
  const spares = state.opened?.nodes.flatMap(({ id, present }) => (present ? [] : id)) ?? [];
  const otherSpares = spares.filter((id) => !members.includes(id));
  const initialSize = members.filter((id) => !spares.includes(id)).length;
  const resized = members
    .map((_, index) => index + 1)
    .filter((size) => size !== initialSize && Math.abs(size - initialSize) <= MAX_SIZE_CHANGE)
    .map((size) => [...otherSpares, ...members.slice(size)]);
  return {
    members,
    label: sizeLabel(state, name, members.length),
    layouts: [spares, ...resized].map(layOutWithout),
  };
}

/** The place of the buttons of each group that the diagram draws. For `canGrow`, see `placeScaleButtons`. */
export function useScalePlaces(diagram: Diagram, layOutWithout: LayOut, canGrow: boolean): ScalePlaces {
  const names = useScalableGroups();
  const groups = useMemo(
    () => names.map((name) => scalableGroupOf(useLab.getState(), name, layOutWithout)),
    [names, layOutWithout],
  );
  return useMemo(() => {
    const places = placeScaleButtons(diagram, groups, canGrow);
    return names.flatMap((group, i) => {
      const place = places.at(i);
      return place ? { ...place, group } : [];
    });
  }, [diagram, names, groups, canGrow]);
}
