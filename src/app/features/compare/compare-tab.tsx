/** The tab *Compare*: the matrix of a system's variants and situations, or the curve of one situation. */
import { useEffect, useMemo, type ReactNode } from 'react';
import { curvePlanOf } from '../../../compare/shared/curve';
import { useIsCauseOpen } from '../../state/cause';
import { showInCompare, useCompareTab } from '../../state/compare-tab';
import { notify, useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { Withheld } from '../panels/withheld';
import { shownCurveOf, showsSystems } from './choices';
import styles from './compare-tab.module.css';
import { CurveView } from './curve-view';
import type { PageLinkProps } from './frame';
import { MatrixView } from './matrix-view';
import { SystemsView } from './systems-view';
import { usePlan } from './use-plan';

export function CompareTab({ pageLink }: PageLinkProps): ReactNode {
  const [plan, place, isCauseOpen] = [usePlan(), useCompareTab((tab) => tab.place), useIsCauseOpen()];
  const hasArrived = useShare((share) => share.hasArrived);
  const systems = useLab(({ lab }) => showsSystems(plan, place) && lab?.sideBySide);
  const curve = useMemo(() => {
    const id = plan && shownCurveOf(plan, place);
    return id && curvePlanOf(plan, id);
  }, [plan, place]);
  const problem = hasArrived && curve?.ok === false ? curve.problem : null;
  useEffect(() => {
    if (problem === null) return;
    showInCompare();
    notify(problem, 'warn');
  }, [problem]);
  if (systems)
    return (
      <main className={styles.tab} data-compare>
        <SystemsView comparison={systems} plan={plan} pageLink={pageLink} />
      </main>
    );
  return (
    <main className={styles.tab} data-compare>
      {isCauseOpen
        ? hasArrived && <Withheld what="curves" />
        : curve
          ? curve.ok && <CurveView curvePlan={curve.value} pageLink={pageLink} />
          : plan && <MatrixView key={JSON.stringify(place.cell)} {...{ plan, place, pageLink }} />}
    </main>
  );
}
