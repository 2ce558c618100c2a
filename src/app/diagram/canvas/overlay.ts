/** A store through which a lazy-loaded layer, such as the failure sketch, overrides what the diagram shows. */
import { create } from 'zustand';
import type { Mark } from '../../../drawing/widgets/marks';
import type { Diagram } from '../../../drawing/layout/types';

interface Overlay {
  /** A layout to show in place of the layout `of`. */
  instead: { of: Diagram; picture: Diagram } | null;
  /** What the layer has drawn, for image export. */
  marks: readonly Mark[];
}

export const useOverlay = create<Overlay>(() => ({ instead: null, marks: [] }));

export function overrideDiagram(instead: Overlay['instead'], marks: readonly Mark[] = []): void {
  useOverlay.setState({ instead, marks });
}
