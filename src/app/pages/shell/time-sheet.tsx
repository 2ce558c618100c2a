import { useRef, type ReactNode } from 'react';
import { useSize } from '../../../ui/use-size';
import { GuideCard } from '../../features/guide/lazy-card';
import { isLed, useGuide } from '../../state/guide';
import { Guard } from '../../state/loading/guard';
import { SpeakingLine } from '../../features/narration/narration-bar';
import { Transport } from '../../features/timeline/transport';
import { ReplayPlace } from '../../features/why/replay-places';
import styles from './shell.module.css';

/** Below the picture: the narration, and the run over time, or the card of a guide. */
export function TimeSheet() {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const isGuided = useGuide(isLed);
  const time = useRef<HTMLDivElement>(null);
  const timePx = useSize(time)?.height ?? 0;
  return (
    <div className={styles.timeSheet} style={{ ['--timeline' as string]: `${timePx}px` }}>
      {hasGuide && <GuideCard />}
      <Guard what="The line below the picture">{!isGuided && <SpeakingLine />}</Guard>
      <div ref={time}>
        <Guard what="The timeline">{!isGuided && <Transport />}</Guard>
      </div>
      {!isGuided && <ReplayPlace />}
    </div>
  );
}

/** The time as one row at the foot of the picture, and a verdict below it. */
export function VerdictSheet({ children }: { children: ReactNode }) {
  return (
    <>
      <div className={styles.slimTime}>
        <Guard what="The timeline">
          <Transport isSlim />
        </Guard>
      </div>
      <Guard what="The line below the picture">{children}</Guard>
      <ReplayPlace />
    </>
  );
}
