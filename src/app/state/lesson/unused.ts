/** Leaves out the nodes and views that the settings at the playhead do not use. */
import type { Opening } from '../../../scenario/lab/types';
import type { Variant } from '../../../scenario/lab/variants';
import { NONE, type LabState } from '../run/store';
import { lessonFor } from './store';
import { variantDiagram } from './variant';

function variantWithUnused(state: LabState): Variant | undefined {
  return lessonFor(state)?.variants?.list.find(
    ({ unused, diagram }) => unused && diagram === variantDiagram(state),
  );
}

export function unusedNodes(state: LabState): readonly string[] {
  return variantWithUnused(state)?.unused?.nodes ?? NONE;
}

export function unusedViews(state: LabState): readonly string[] {
  return variantWithUnused(state)?.unused?.views ?? NONE;
}

/** The cards of a topology without the unused nodes; null if all are used. */
export function usedCards(state: LabState): readonly string[] | null {
  return variantWithUnused(state)?.diagram?.cards ?? null;
}

export function steppingLayout(state: LabState): Opening | undefined {
  return variantWithUnused(state)?.stepping ?? state.lab?.stepping;
}
