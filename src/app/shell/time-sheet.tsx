import { GuideCard } from '../guide/lazy-card';
import { isLed, useGuide } from '../guide/store';
import { Guard } from '../loading/guard';
import { SpeakingLine } from '../line/speaking-line';
import { Transport } from '../timeline/transport';
import { ReplayPlace } from '../why/replay-places';
import styles from './shell.module.css';

/** Below the picture: the line that speaks, and the run over time, or the card of a guide. */
export function TimeSheet() {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const isGuided = useGuide(isLed);
  return (
    <div className={styles.timeSheet}>
      {hasGuide && <GuideCard />}
      <Guard what="The line below the picture">{!isGuided && <SpeakingLine />}</Guard>
      <Guard what="The timeline">{!isGuided && <Transport />}</Guard>
      {!isGuided && <ReplayPlace />}
    </div>
  );
}
