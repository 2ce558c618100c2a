/** Which tab of *Inspect* is shown. It follows the selection, unless the user has chosen one since. */
import { create } from 'zustand';
import { useCause } from './cause';
import { useLab } from './run/store';
import { usePrefs } from './storage/prefs';

export type InspectTab = 'state' | 'events';

export const useInspectTab = create<{ chosen: InspectTab | null }>(() => ({ chosen: null }));

/** With null, the tab follows the selection again. */
export function chooseInspectTab(chosen: InspectTab | null): void {
  useInspectTab.setState({ chosen });
}

useLab.subscribe(({ selection, labId }, before) => {
  if (selection !== before.selection || labId !== before.labId) chooseInspectTab(null);
});

/** Unfolded, the seed and hash count as a selection. The events of an outage are withheld while its cause is open. */
export function currentInspectTab(): InspectTab {
  const { selection, labId } = useLab.getState();
  const hasEvents = useCause.getState().openIn !== labId;
  const hasState = selection !== null || usePrefs.getState().runFacts;
  return useInspectTab.getState().chosen ?? (!hasState && hasEvents ? 'events' : 'state');
}
