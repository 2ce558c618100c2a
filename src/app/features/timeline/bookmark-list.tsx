/** The list of bookmarks in time order. The user can add one, seek to one, edit its note, or delete it. */
import { Trash2 } from 'lucide-react';
import { useEffect, useEffectEvent, useId } from 'react';
import type { Bookmark } from '../../../protocol/messages';
import { Button, IconButton } from '../../../ui/button';
import { openGuideMaker } from '../../state/dialogs';
import { shortcutOf } from '../../state/actions/keys';
import { formatMoment } from '../../../drawing/text/format';
import { NONE, useLab } from '../../state/run/store';
import { addBookmark, deleteBookmark, goToBookmark, renameBookmark } from './bookmark-actions';
import { useTypedText } from '../../state/storage/typed';
import styles from './bookmarks.module.css';
import { useTimeTools } from './tools';

export function BookmarkList() {
  const bookmarks = useLab((state) => state.log?.bookmarks) ?? NONE;
  const us = useLab((state) => state.position.us);
  const sorted = [...bookmarks].sort((a, b) => a.us - b.us);
  return (
    <>
      <Button size="small" shortcut={shortcutOf('bookmark')} onClick={() => void addBookmark()}>
        Bookmark {formatMoment(us)}
      </Button>
      {sorted.length === 0 && <p className={styles.empty}>No moment is bookmarked yet.</p>}
      <ul className={styles.list}>
        {sorted.map((bookmark) => (
          <BookmarkRow key={bookmark.id} mark={bookmark} />
        ))}
      </ul>
      {sorted.length > 0 && (
        <Button
          size="small"
          onClick={() => {
            useTimeTools.setState({ open: null });
            openGuideMaker();
          }}
        >
          Make a guide of these
        </Button>
      )}
    </>
  );
}

function BookmarkRow({ mark: bookmark }: { mark: Bookmark }) {
  const id = useId();
  const otherBranchTitle = useLab(({ log }) =>
    log && log.current !== bookmark.branch
      ? log.branches.find((one) => one.id === bookmark.branch)?.title
      : undefined,
  );
  const isEditingNote = useTimeTools((tools) => tools.editingNoteId === bookmark.id);
  const time = formatMoment(bookmark.us);
  const labId = useLab((state) => state.labId);
  const [typed, setTyped] = useTypedText(
    'bookmarks',
    `${labId} ${bookmark.id} ${bookmark.us}`,
    bookmark.note,
  );
  const commitNote = async (): Promise<void> => {
    if (typed.trim() !== bookmark.note) await renameBookmark(bookmark, typed.trim());
    setTyped(bookmark.note);
  };
  // Closing the list removes the field without a `blur` event.
  const commitUnlessDeleted = useEffectEvent(() => {
    const bookmarks = useLab.getState().log?.bookmarks ?? [];
    if (bookmarks.includes(bookmark)) void commitNote();
  });
  useEffect(
    () => () => {
      commitUnlessDeleted();
    },
    [],
  );
  return (
    <li className={styles.row}>
      <Button
        size="small"
        title={otherBranchTitle ? `On branch ${otherBranchTitle}` : undefined}
        onClick={() => void goToBookmark(bookmark)}
      >
        {time}
        {otherBranchTitle !== undefined && <span className={styles.branchName}>{otherBranchTitle}</span>}
      </Button>
      <label htmlFor={id} className="visually-hidden">
        Note at {time}
      </label>
      <input
        id={id}
        className={styles.note}
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
        }}
        placeholder="What happens here?"
        maxLength={200}
        autoComplete="off"
        autoFocus={isEditingNote}
        onFocus={() => {
          useTimeTools.setState({ editingNoteId: null });
        }}
        onBlur={() => void commitNote()}
        onKeyDown={(event) => {
          if (event.key === 'Enter') event.currentTarget.blur();
        }}
      />
      <IconButton
        label={`Delete the bookmark at ${time}`}
        look="ghost"
        size="small"
        icon={<Trash2 size={14} />}
        onClick={() => {
          deleteBookmark(bookmark);
        }}
      />
    </li>
  );
}
