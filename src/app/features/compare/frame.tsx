/** What stands around the matrix and around a curve. */
import { ArrowLeft, ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { ComparedSituation, Plan } from '../../../compare/shared/comparison';
import { Button } from '../../../ui/button';
import { showInCompare } from '../../state/compare-tab';
import { requestEmbedHeight } from '../../state/embed-height';
import { useLab } from '../../state/run/store';
import { onwardFrom } from '../lesson/onward';
import { isRegularLab } from '../share/title';
import { choose } from './choices';
import styles from './compare-tab.module.css';
import { resetAll } from './edits';
import { keepUnitsAttached } from './keep-units-attached';

export interface PageLinkProps {
  /** In an embed, the link to the whole page. Only there can a cell be watched. */
  pageLink?: ReactNode;
}

/** The control that has opened the tab is gone with the run, unless it is the tab itself. */
function takeFocus(heading: HTMLElement | null): void {
  if (!document.activeElement?.closest('[aria-label="Views"]')) heading?.focus();
}

/** An embed must not take the focus from its page. */
export function Heading({ isEmbedded, children }: { isEmbedded: boolean; children: ReactNode }): ReactNode {
  return (
    <h2 ref={isEmbedded ? undefined : takeFocus} tabIndex={-1}>
      {children}
    </h2>
  );
}

/** In an embed, it asks the page around it for the height at which it needs no scrolling. */
export function Scroller({ isEmbedded, children }: { isEmbedded: boolean; children: ReactNode }): ReactNode {
  const requestRoom = (box: HTMLElement | null): void => {
    if (box) requestEmbedHeight(innerWidth, innerHeight + box.scrollHeight - box.clientHeight);
  };
  return (
    <div className={styles.scroller} ref={isEmbedded ? requestRoom : undefined}>
      {children}
    </div>
  );
}

/** Leads from one situation back to the matrix, if there are others. */
export function AllSituations({ plan, situation }: { plan: Plan; situation: ComparedSituation }): ReactNode {
  const ids = plan.comparison.situations.map(({ id }) => id);
  return (
    ids.length > 1 && (
      <Button
        onClick={() => {
          choose(useLab.getState().labId, { column: ids.indexOf(situation.id) });
          showInCompare();
        }}
      >
        <ArrowLeft size={14} aria-hidden="true" /> All situations
      </Button>
    )
  );
}

export function Notes({ plan: { notes, comparison } }: { plan: Plan }): ReactNode {
  return (
    notes.length > 0 && (
      <p className={styles.notes}>
        {keepUnitsAttached(notes.join(' '))}{' '}
        {Object.keys({ ...comparison.settings, ...comparison.numbers }).length > 0 && (
          <button type="button" onClick={() => void resetAll()}>
            Reset all
          </button>
        )}
      </p>
    )
  );
}

export function NextLab(): ReactNode {
  const labId = useLab((state) => state.labId);
  if (!isRegularLab({ labId })) return null;
  const { title, path, state } = onwardFrom(labId);
  return (
    <Link href={path} state={state} data-main-button>
      {title} <ArrowRight size={14} aria-hidden="true" />
    </Link>
  );
}
