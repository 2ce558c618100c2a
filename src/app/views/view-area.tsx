/** The main area of a lab's page: the open views, and the toolbar that switches between them. */
import { useRef, type ComponentType, type ReactNode } from 'react';
import { classes } from '../../ui/classes';
import { ActionBar } from '../diagram/canvas/action-bar';
import { ActionMenu } from '../diagram/canvas/action-menu';
import { CanScale } from '../diagram/canvas/can-scale';
import { ChosenMessage } from '../diagram/canvas/letter';
import { Legend } from '../diagram/canvas/legend';
import { SystemButtons } from '../diagram/canvas/system-buttons';
import { AggregationNotice } from '../diagram/canvas/aggregation-notice';
import { LoadError } from '../state/loading/load-error';
import { lazyComponent } from '../state/loading/lazy-component';
import { useLab } from '../state/run/store';
import { useSize } from '../../ui/use-size';
import { useShare } from '../state/share';
import { WIDE_SCREEN } from '../state/sheet';
import { useMedia } from '../../ui/use-media';
import { useOpeningCards } from './use-opening-cards';
import { ViewLayout } from './view-layout';
import { TOPOLOGY } from '../state/view-choice';
import { ViewButtons } from './view-buttons';
import { useShownViews } from './use-shown-views';
import styles from './view-area.module.css';

const RunCaption = lazyComponent(
  'The name of the run',
  async () => (await import('./twin/run-caption')).RunCaption,
  {
    waiting: null,
  },
);

/** The toolbar is narrower than this beside a tool. */
const NARROW_BAR_PX = 1100;

interface ViewAreaProps {
  tools: ReactNode;
  /** Rendered at the right end of the toolbar. `availablePx` is the width that the buttons leave free. */
  Settings?: ComponentType<{ availablePx?: number }>;
}

/** The canvas, and at most one more view beside it. */
export function ViewArea({ tools, Settings }: ViewAreaProps) {
  const loadError = useLab((state) => state.missing);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  const isWideScreen = useMedia(WIDE_SCREEN);
  const bar = useRef<HTMLDivElement>(null);
  const barSize = useSize(bar);
  const views = useShownViews();
  const { open, opening } = views;
  const cards = useOpeningCards(opening);
  if (loadError) {
    return (
      <main className={styles.loadError}>
        <LoadError {...loadError} />
      </main>
    );
  }
  // The toolbar overlays a corner of the node diagram when that is the only view. Other views end above it.
  const isBarOverlaid = isWideScreen && open.length === 1 && open[0] === TOPOLOGY;
  return (
    <main
      className={classes(
        styles.area,
        isBarOverlaid && styles.barOverlaid,
        open.some((id) => id !== TOPOLOGY) && styles.pageColumn,
        opening?.view && styles.defaultLayout,
        awaitsGuide && styles.awaitingGuide,
      )}
    >
      <CanScale value>
        <ViewLayout
          open={open}
          opening={opening}
          cards={cards}
          isResizable={!opening}
          className={styles.group}
          caption={open.includes('twin') ? <RunCaption side="own" /> : undefined}
          canvas={{ corner: isBarOverlaid ? barSize : null }}
        />
      </CanScale>
      <div ref={bar} className={classes(styles.bar, Settings && styles.fullWidthBar)}>
        <SystemButtons />
        <ViewButtons {...views} isNarrow={isWideScreen && (barSize?.width ?? Infinity) < NARROW_BAR_PX} />
        {tools}
        <Legend />
        <BarEnd Settings={Settings} />
      </div>
      <ActionBar />
      <ActionMenu />
      <ChosenMessage />
    </main>
  );
}

function BarEnd({ Settings }: Pick<ViewAreaProps, 'Settings'>) {
  const box = useRef<HTMLDivElement>(null);
  const availablePx = useSize(box)?.width ?? 0;
  return (
    <div ref={box} className={styles.barEnd}>
      <AggregationNotice />
      {Settings && <Settings availablePx={availablePx} />}
    </div>
  );
}
