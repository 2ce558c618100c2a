/** The upper area of an embedded lab: the diagram and the charts. */
import { useRef } from 'react';
import { isOutage } from '../../../scenario/guide';
import { useSize } from '../../../ui/use-size';
import { ChartRow } from '../../charts/live/chart-row';
import { SingleChart } from '../../charts/live/single-chart';
import { MIN_DIAGRAM_HEIGHT } from '../../state/embed-height';
import { isGuideLeading, guideFocusOf, useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import styles from './embed.module.css';
import { EmbedDiagram } from './diagram';

/**
 * An iframe of at least this width shows the whole row of charts. A narrower one shows only the first, like a phone.
 */
const WIDE_MIN_PX = 1100;
const CHARTS_HEIGHT = { wide: 164, narrow: 124 };

/** The charts are left out if the iframe is not tall enough for both. */
export function Scene({ isLocked }: { isLocked: boolean }) {
  const scene = useRef<HTMLDivElement>(null);
  const size = useSize(scene);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  // The story of an outage includes its own chart.
  const isOutageGuide = useGuide(
    (state) => isGuideLeading(state) && state.guide !== null && isOutage(state.guide),
  );
  const chart = useGuide((state) => (state.phase === 'standing' ? guideFocusOf(state)?.chart : undefined));
  const isWide = size !== null && size.width >= WIDE_MIN_PX;
  const chartsHeight = isOutageGuide || awaitsGuide ? 0 : CHARTS_HEIGHT[isWide ? 'wide' : 'narrow'];
  return (
    <div ref={scene} className={styles.scene}>
      <EmbedDiagram isLocked={isLocked} chartsHeight={chartsHeight} />
      {size && chartsHeight > 0 && size.height - chartsHeight >= MIN_DIAGRAM_HEIGHT && (
        <div className={styles.charts} style={{ height: chartsHeight }} inert={isLocked}>
          {chart === undefined ? <ChartRow leastWidth={isWide ? 0 : Infinity} /> : <SingleChart id={chart} />}
        </div>
      )}
    </div>
  );
}
