/** The main column of a run on a wide screen: toolbar, diagram, narration and transport. Only the diagram can scroll. */
import { useRef, type ReactNode } from 'react';
import { classes } from '../../../ui/classes';
import { Transport } from '../../features/timeline/transport';
import { ReplaySlot } from '../../features/why/replay-slot';
import { isGuideLeading, useGuide } from '../../state/guide';
import { ErrorGuard } from '../../state/loading/guard';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { ViewArea, ViewFooter } from '../../views/view-area';
import { MachineSlot } from './machine-slot';
import { NarrationSlot } from './narration-slot';
import { RunBanners } from './run-banners';
import { Toolbar } from './toolbar';
import styles from './workbench.module.css';

interface RunColumnProps {
  /** An exercise's verdict, which replaces the narration. */
  line?: ReactNode;
  /** The page's own banner, such as that of an outage. */
  banner?: ReactNode;
  /** On a tablet, the row of charts. */
  charts?: ReactNode;
  /** The narration, and the diagram's footer above it. */
  hasLesson?: boolean;
}

export function RunColumn({ line, banner, charts, hasLesson = true }: RunColumnProps): ReactNode {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const isGuided = useGuide(isGuideLeading);
  const isReplaying = useWhy(({ replay }) => replay !== null && !replay.result);
  const hasBaseline = useLab(({ baseline }) => baseline !== null);
  const hasTallCard = hasGuide || hasBaseline || isReplaying || line !== undefined;
  const isStepping = useLab(({ step }) => step !== null);
  const hasStepsRow = hasLesson && !hasGuide && !isStepping && line === undefined;
  const diagram = useRef<HTMLDivElement>(null);
  return (
    <div className={styles.runColumn}>
      <Toolbar hasSettings={line === undefined} />
      <RunBanners>{banner}</RunBanners>
      <div ref={diagram} className={classes(styles.diagram, hasTallCard && styles.aboveCard)}>
        <ErrorGuard what="The system">
          <ViewArea />
        </ErrorGuard>
        <MachineSlot area={diagram} />
      </div>
      <div className={classes(styles.footer, hasStepsRow && styles.besideSteps)}>
        {hasLesson && <ViewFooter />}
      </div>
      <div className={styles.below}>
        {hasLesson && (
          <div className={styles.narration}>
            <NarrationSlot verdict={line} />
          </div>
        )}
        {!isGuided && charts}
        <div className={styles.transport}>
          <ErrorGuard what="The timeline">
            <Transport />
          </ErrorGuard>
        </div>
        {!isGuided && <ReplaySlot />}
      </div>
    </div>
  );
}
