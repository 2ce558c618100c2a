import { useRef } from 'react';
import { isOutage } from '../../../scenario/guide';
import { useSize } from '../../../ui/use-size';
import { ChartRow } from '../../charts/live/chart-row';
import { SingleChart } from '../../charts/live/single-chart';
import { USABLE_HEIGHT } from '../../state/embed-height';
import { isGuideLeading, guideFocusOf, useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import styles from './embed.module.css';
import { Room } from './room';

/** From this width of the frame on it has the whole row of charts, and below it the first chart, as a phone has. */
const WIDE = 1100;
const CHARTS_HEIGHT = { wide: 164, narrow: 124 };

/** The picture, and below it the charts if the frame is high enough for both. */
export function Scene({ isLocked }: { isLocked: boolean }) {
  const scene = useRef<HTMLDivElement>(null);
  const size = useSize(scene);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  // The words of an outage bring their own chart.
  const isOfOutage = useGuide(
    (state) => isGuideLeading(state) && state.guide !== null && isOutage(state.guide),
  );
  const chart = useGuide((state) => (state.phase === 'standing' ? guideFocusOf(state)?.chart : undefined));
  const isWide = size !== null && size.width >= WIDE;
  const height = isOfOutage || awaitsGuide ? 0 : CHARTS_HEIGHT[isWide ? 'wide' : 'narrow'];
  return (
    <div ref={scene} className={styles.scene}>
      <Room isLocked={isLocked} chartsHeight={height} />
      {size && height > 0 && size.height - height >= USABLE_HEIGHT && (
        <div className={styles.charts} style={{ height }} inert={isLocked}>
          {chart === undefined ? <ChartRow leastWidth={isWide ? 0 : Infinity} /> : <SingleChart id={chart} />}
        </div>
      )}
    </div>
  );
}
