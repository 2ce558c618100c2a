/** The two places of a run's charts: a column beside the diagram, or a row below it. */
import { ChevronDown, ChevronUp } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { useMedia } from '../../../ui/use-media';
import { ChartColumn } from '../../charts/live/chart-column';
import { ChartRow } from '../../charts/live/chart-row';
import { GuideChart } from '../../features/guide/lazy-card';
import { guideFocusOf, useGuide } from '../../state/guide';
import { ErrorGuard } from '../../state/loading/guard';
import { showPanel, WIDE_SCREEN } from '../../state/sheet';
import { setMoreCharts, usePrefs } from '../../state/storage/prefs';
import styles from './workbench.module.css';

const LOW_TABLET = `${WIDE_SCREEN} and (max-height: 719px)`;

/** @param children tools, which take the place of all charts but the first */
export function ChartsBeside({ isNarrow, children }: { isNarrow: boolean; children: ReactNode }): ReactNode {
  const isExpanded = usePrefs((prefs) => prefs.moreCharts);
  const guideChartId = useGuide((state) => (state.guide ? guideFocusOf(state)?.chart : undefined));
  const lead =
    guideChartId === undefined ? undefined : { id: guideChartId, chart: <GuideChart id={guideChartId} /> };
  return (
    <div
      className={classes(
        styles.chartColumn,
        isNarrow && styles.narrow,
        Boolean(children) && styles.withTools,
      )}
    >
      <ErrorGuard what="The charts">
        <ChartColumn shows={children ? 'first' : isExpanded ? 'all' : 'default'} lead={lead} />
      </ErrorGuard>
      {children || <MoreCharts isExpanded={isExpanded} />}
    </div>
  );
}

export function ChartsBelow(): ReactNode {
  const isLow = useMedia(LOW_TABLET);
  return (
    <div className={classes(styles.chartRow, isLow && styles.low)}>
      <ErrorGuard what="The charts">
        <ChartRow isFolded={isLow} />
      </ErrorGuard>
      <MoreCharts isExpanded={false} />
    </div>
  );
}

function MoreCharts({ isExpanded }: { isExpanded: boolean }): ReactNode {
  const Chevron = isExpanded ? ChevronUp : ChevronDown;
  return (
    <Button
      look="ghost"
      className={styles.moreCharts}
      aria-expanded={isExpanded}
      onClick={() => {
        if (isExpanded) setMoreCharts(false);
        else showPanel('charts');
      }}
    >
      {isExpanded ? 'Fewer charts' : 'More charts'}
      <Chevron size={14} aria-hidden="true" />
    </Button>
  );
}
