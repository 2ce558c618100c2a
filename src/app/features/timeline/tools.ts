/** UI state of the toolbar below the timeline: whether it is expanded, and which of its popovers is open. */
import { create } from 'zustand';
import { usePrefs } from '../../state/storage/prefs';

export type TimeTool = 'branches' | 'bookmarks' | 'until';

interface TimeTools {
  open: TimeTool | null;
  /** The bookmark whose note the user is about to write. */
  editingNoteId: string | null;
  /** The toolbar is expanded. */
  isExpanded: boolean;
}

export const useTimeTools = create<TimeTools>(() => ({
  open: null,
  editingNoteId: null,
  isExpanded: usePrefs.getState().timeTools,
}));

export function openTool(open: TimeTool, editingNoteId: string | null = null): void {
  useTimeTools.setState({ open, editingNoteId, isExpanded: true });
}

export function closeTools(): void {
  useTimeTools.setState({ open: null });
}
