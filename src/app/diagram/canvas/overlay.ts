/** What code that is loaded on demand lays over the picture. */
import { create } from 'zustand';
import type { Mark } from '../widgets/marks';
import type { Picture } from '../layout/types';

interface Overlay {
  /** It is shown in place of the picture `of`. */
  instead: { of: Picture; picture: Picture } | null;
  /** For the export. */
  marks: readonly Mark[];
}

export const useOverlay = create<Overlay>(() => ({ instead: null, marks: [] }));
