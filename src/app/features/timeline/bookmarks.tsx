/** The toolbar button for bookmarks, and their flags on the timeline. */
import { Bookmark as BookmarkIcon } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { cssPercent, formatMoment } from '../../../ui/format';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { NONE, useLab } from '../../state/run/store';
import { goToBookmark } from './bookmark-actions';
import styles from './bookmarks.module.css';
import { useTimeTools } from './tools';

const BookmarkList = lazyComponent(
  'The list of bookmarks',
  async () => (await import('./bookmark-list')).BookmarkList,
);

/** The button that opens the list of bookmarks. */
export function Bookmarks() {
  const open = useTimeTools((tools) => tools.open === 'bookmarks');
  const count = useLab((state) => state.log?.bookmarks?.length) ?? 0;
  return (
    <PopoverButton
      title="Bookmarks"
      open={open}
      onOpen={(to) => {
        useTimeTools.setState({ open: to ? 'bookmarks' : null });
      }}
      button={<IconButton label={`Bookmarks: ${count}`} icon={<BookmarkIcon size={16} />} />}
    >
      <BookmarkList />
    </PopoverButton>
  );
}

/** The bookmarks of the current branch, as flags on the timeline. */
export function BookmarkFlags({ rangeUs }: { rangeUs: number }) {
  const bookmarks = useLab((state) => state.log?.bookmarks) ?? NONE;
  const current = useLab((state) => state.log?.current);
  return bookmarks
    .filter(({ branch }) => branch === current)
    .map((bookmark) => {
      const label = `Bookmark at ${formatMoment(bookmark.us)}${bookmark.note === '' ? '' : `: ${bookmark.note}`}`;
      return (
        <button
          key={bookmark.id}
          type="button"
          className={styles.flag}
          style={{ left: cssPercent(bookmark.us, rangeUs) }}
          aria-label={label}
          title={label}
          onClick={() => void goToBookmark(bookmark)}
        />
      );
    });
}
