/** The list of bookmarks in time order. The user can add one, seek to one, edit its note, or delete it. */
import { Trash2 } from 'lucide-react';
import { useId } from 'react';
import type { Bookmark } from '../../../protocol/messages';
import { Button, IconButton } from '../../../ui/button';
import { openGuideMaker } from '../../state/dialogs';
import { shortcutOf } from '../../state/actions/keys';
import { formatMoment } from '../../../ui/format';
import { NONE, useLab } from '../../state/run/store';
import { addBookmark, deleteBookmark, goToBookmark, renameBookmark } from './bookmark-actions';
import styles from './bookmarks.module.css';
import { useTimeTools } from './tools';

export function BookmarkList() {
  const marks = useLab((state) => state.log?.bookmarks) ?? NONE;
  const us = useLab((state) => state.position.us);
  const sorted = [...marks].sort((a, b) => a.us - b.us);
  return (
    <>
      <Button size="small" shortcut={shortcutOf('bookmark')} onClick={() => void addBookmark()}>
        Bookmark {formatMoment(us)}
      </Button>
      {sorted.length === 0 && <p className={styles.empty}>No moment is bookmarked yet.</p>}
      <ul className={styles.list}>
        {sorted.map((mark) => (
          <BookmarkRow key={mark.id} mark={mark} />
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

function BookmarkRow({ mark }: { mark: Bookmark }) {
  const id = useId();
  const otherBranchTitle = useLab(({ log }) =>
    log && log.current !== mark.branch
      ? log.branches.find((one) => one.id === mark.branch)?.title
      : undefined,
  );
  const noting = useTimeTools((tools) => tools.editingNoteId === mark.id);
  const time = formatMoment(mark.us);
  return (
    <li className={styles.row}>
      <Button
        size="small"
        title={otherBranchTitle ? `On branch ${otherBranchTitle}` : undefined}
        onClick={() => void goToBookmark(mark)}
      >
        {time}
        {otherBranchTitle !== undefined && <span className={styles.branchName}>{otherBranchTitle}</span>}
      </Button>
      <label htmlFor={id} className="visually-hidden">
        Note at {time}
      </label>
      <input
        id={id}
        key={mark.note}
        className={styles.note}
        defaultValue={mark.note}
        placeholder="What happens here?"
        maxLength={200}
        autoComplete="off"
        autoFocus={noting}
        onFocus={() => {
          useTimeTools.setState({ editingNoteId: null });
        }}
        onBlur={(event) => {
          const note = event.target.value.trim();
          if (note !== mark.note) renameBookmark(mark, note);
        }}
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
          deleteBookmark(mark);
        }}
      />
    </li>
  );
}
