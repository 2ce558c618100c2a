/** Adds, edits, deletes and seeks to bookmarks. A bookmark is a position in a run, with a note. */
import type { Bookmark } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';
import { useDialogs } from '../../state/dialogs';
import { controller } from '../../state/run/controller';
import { changeLog } from '../../state/run/log-changes';
import { notify, useLab, type Notice } from '../../state/run/store';
import { openTool } from './tools';

/** Adds a bookmark at the current moment, unless there is one. */
export async function addBookmark(note = ''): Promise<void> {
  const { log } = useLab.getState();
  const { branch, us, events } = controller.frames.latest?.position ?? useLab.getState().position;
  const bookmarks = log?.bookmarks ?? [];
  const existing = bookmarks.find(
    (mark) => mark.branch === branch && mark.us === us && mark.events === events,
  );
  if (existing) {
    notify(`${formatMoment(us)} is bookmarked already.`, 'calm', addNoteAction(existing.id));
    return;
  }
  const used = new Set(bookmarks.map(({ id }) => id));
  let number = used.size + 1;
  while (used.has(`m${number}`)) number++;
  const bookmark = { id: `m${number}`, branch, us, events, note };
  if (!(await changeLog(`bookmark ${formatMoment(us)}`, { kind: 'bookmark', bookmark }))) return;
  // The guide editor shows it as a slide.
  if (useDialogs.getState().guideMaker !== null) return;
  notify(`Bookmarked ${formatMoment(us)}.`, 'calm', addNoteAction(bookmark.id));
}

function addNoteAction(id: string): Notice['action'] {
  return {
    title: 'Add a note',
    run: () => {
      openTool('bookmarks', id);
    },
  };
}

export async function renameBookmark(bookmark: Bookmark, note: string): Promise<void> {
  await changeLog(`note at ${formatMoment(bookmark.us)}`, {
    kind: 'bookmark',
    bookmark: { ...bookmark, note },
  });
}

export function deleteBookmark({ id, us }: Bookmark): void {
  void changeLog(`delete bookmark ${formatMoment(us)}`, { kind: 'unmark', id });
}

/** Goes to a bookmark and to its branch. */
export async function goToBookmark({ branch, us, events }: Bookmark): Promise<void> {
  if (useLab.getState().log?.current !== branch) await controller.switchBranch(branch);
  await controller.seek(us, events, true);
}
