/** The open views of each lab. They are chosen by the user, or come from a moment. */
import { create } from 'zustand';
import { useLab } from '../run/store';
import { showCanvas } from '../shell/sheet';

/** From this width on, two views fit side by side. */
export const ROOMY = '(min-width: 1180px)';

/** The views that the user has chosen for a lab. Other labs show their own default views. */
export const useOpenViews = create<{ labId: string; open: readonly string[] }>(() => ({
  labId: '',
  open: [],
}));

/** Ids of the nodes and groups that the canvas is limited to; null for all. */
export const useShownCards = create<{ cards: readonly string[] | null }>(() => ({ cards: null }));

/** The views that the user has chosen for a lab; empty when there is no choice. */
export function openViews(labId: string): readonly string[] {
  const chosen = useOpenViews.getState();
  return chosen.labId === labId ? chosen.open : [];
}

/** Sets the views of a lab. An empty list restores the lab's default views. */
export function setOpenViews(labId: string, open: readonly string[]): void {
  useOpenViews.setState({ labId: open.length > 0 ? labId : '', open });
}

/** Opens a view beside the topology. If there is space for only one, it replaces the topology. */
export function showBeside(id: string): void {
  setOpenViews(useLab.getState().labId, matchMedia(ROOMY).matches ? ['topology', id] : [id]);
  showCanvas();
}
