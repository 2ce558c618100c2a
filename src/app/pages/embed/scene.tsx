/** The upper area of an embedded lab: the diagram and the charts. */
import { useRef } from 'react';
import { isOutage } from '../../../scenario/formats/guides/guide';
import { useSize } from '../../../ui/use-size';
import { ChartRow } from '../../charts/live/chart-row';
import { SingleChart } from '../../charts/live/single-chart';
import { MIN_DIAGRAM_HEIGHT } from '../../state/embed-height';
import { isGuideLeading, guideFocusOf, useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import type { CodeLayout } from './code-layout';
import styles from './embed.module.css';
import { EmbedDiagram } from './diagram';

/**
 * An iframe of at least this width shows the whole row of charts. A narrower one shows only the first, like a phone.
 */
const WIDE_MIN_PX = 1100;
const CHARTS_HEIGHT = { wide: 164, narrow: 124 };

/** The charts are left out if the iframe is not tall enough for both, and above the code. */
export function Scene({ isLocked, codeLayout }: { isLocked: boolean; codeLayout: CodeLayout }) {
  const scene = useRef<HTMLDivElement>(null);
  const size = useSize(scene);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  // The story of an outage includes its own chart.
  const isOutageGuide = useGuide(
    (state) => isGuideLeading(state) && state.guide !== null && isOutage(state.guide),
  );
  const chart = useGuide((state) => (state.phase === 'standing' ? guideFocusOf(state)?.chart : undefined));
  const isWide = size !== null && size.width >= WIDE_MIN_PX;
  const hasCharts = !isOutageGuide && !awaitsGuide && codeLayout !== 'below';
  const chartsHeight = hasCharts ? CHARTS_HEIGHT[isWide ? 'wide' : 'narrow'] : 0;
  return (
    <div ref={scene} className={styles.scene}>
      <EmbedDiagram isLocked={isLocked} chartsHeight={chartsHeight} codeLayout={codeLayout} />
      {size && chartsHeight > 0 && size.height - chartsHeight >= MIN_DIAGRAM_HEIGHT && (
        <div className={styles.charts} style={{ height: chartsHeight }} inert={isLocked}>
          {chart === undefined ? <ChartRow leastWidth={isWide ? 0 : Infinity} /> : <SingleChart id={chart} />}
        </div>
      )}
    </div>
  );
}
