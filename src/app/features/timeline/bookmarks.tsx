/** The flags of bookmarks on the timeline. */
import { cssPercent, formatMoment } from '../../../drawing/text/format';
import { NONE, useLab } from '../../state/run/store';
import { goToBookmark } from './bookmark-actions';
import styles from './bookmarks.module.css';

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
