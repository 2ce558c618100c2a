/** UI state of the timeline tools: which of their popovers is open. */
import { create } from 'zustand';

export type TimeTool = 'clips' | 'branches' | 'bookmarks' | 'until';

interface TimeTools {
  open: TimeTool | null;
  /** The bookmark whose note the user is about to write. */
  editingNoteId: string | null;
}

export const useTimeTools = create<TimeTools>(() => ({
  open: null,
  editingNoteId: null,
}));

export function openTool(open: TimeTool, editingNoteId: string | null = null): void {
  useTimeTools.setState({ open, editingNoteId });
}

export function closeTools(): void {
  useTimeTools.setState({ open: null });
}
