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
  const marks = useLab((state) => state.log?.bookmarks) ?? NONE;
  const current = useLab((state) => state.log?.current);
  return marks
    .filter(({ branch }) => branch === current)
    .map((mark) => {
      const words = `Bookmark at ${formatMoment(mark.us)}${mark.note === '' ? '' : `: ${mark.note}`}`;
      return (
        <button
          key={mark.id}
          type="button"
          className={styles.flag}
          style={{ left: cssPercent(mark.us, rangeUs) }}
          aria-label={words}
          title={words}
          onClick={() => void goToBookmark(mark)}
        />
      );
    });
}
