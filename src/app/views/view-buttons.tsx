/** The toolbar buttons that open and close views. */
import { ArrowLeft, ChevronDown } from 'lucide-react';
import type { MenuItem } from '../../ui/menu';
import { MenuButton } from '../state/loading/menus';
import { isUnderCompare } from '../state/view-choice';
import type { OpenViews } from './use-shown-views';
import { viewTitle } from './titles';
import styles from './view-area.module.css';

/** With more additional views than this, their buttons collapse into a menu. */
const MAX_BUTTONS = 2;

/**
 * A toggle for each of the lab's views, and a button that restores the default layout.
 * @param isNarrow the toolbar has no room for the toggles beside that button, so they collapse too
 */
export function ViewButtons({
  all,
  others,
  open,
  opening,
  toggle,
  showDefault,
  isNarrow,
}: OpenViews & { isNarrow: boolean }) {
  const isLabView = (id: string): boolean => !isUnderCompare(id);
  const offeredIds = (opening ? others : all).filter(isLabView);
  const collapses = others.filter(isLabView).length > MAX_BUTTONS || (isNarrow && !opening);
  const inMenu = collapses ? offeredIds : [];
  const itemOf = (id: string): MenuItem => ({
    id,
    title: viewTitle(id),
    chosen: { of: 'any', is: !opening && open.includes(id) },
    run: () => {
      toggle(id);
    },
  });
  return (
    <div className={styles.views} role="group" aria-label="Views">
      {!opening && (
        <button type="button" className={styles.view} onClick={showDefault}>
          <ArrowLeft size={14} aria-hidden="true" /> Overview
        </button>
      )}
      {offeredIds
        .filter((id) => !inMenu.includes(id))
        .map(itemOf)
        .map(({ id, title, chosen, run }) => (
          <button key={id} type="button" aria-pressed={chosen?.is} className={styles.view} onClick={run}>
            {title}
          </button>
        ))}
      {inMenu.length > 0 && (
        <MenuButton
          button={
            <button type="button" className={styles.view}>
              Other views <ChevronDown size={14} aria-hidden="true" />
            </button>
          }
          align="end"
          groups={() => [{ title: '', items: inMenu.map(itemOf) }]}
        />
      )}
    </div>
  );
}
