/** The card around one live chart. */
import { useId, useMemo, useRef, type CSSProperties, type ReactNode } from 'react';
import type { Lab } from '../../../scenario/lab/types';
import { classes } from '../../../ui/classes';
import { useSize } from '../../../ui/use-size';
import { useWhy } from '../../state/why/store';
import type { Chart, Reading } from '../../../drawing/charts/chart';
import type { ChartStyle } from '../../../drawing/charts/layout';
import { cssColour } from '../../../drawing/charts/paint';
import { describeChart, describeFaults, describeTrends } from '../../../drawing/charts/readout';
import type { Row } from '../../../drawing/charts/row';
import { ChartMenu } from './chart-menu';
import styles from './charts.module.css';
import { Drawing } from './drawing';
import { FollowButton } from './exemplars';
import { Surface } from './surface';
import { useChartLayout } from './use-chart-layout';

interface ChartCardProps {
  row: Row;
  lab: Lab;
  chart: Chart;
  /** The chart's position in the row. Only the first chart labels the faults. */
  index: number;
  fontSize?: number;
  /** The numbers have a row of their own, instead of standing at the right of the title. */
  isStacked?: boolean;
  /** Only the title and the numbers. */
  isFolded?: boolean;
  /** In a column, the left edge of all plots. The chart of the lesson then looks like the others. */
  axisPx?: number;
  /** Extra content for the title line. */
  children?: ReactNode;
}

/** Renders the title, the headline numbers and the plot. */
export function ChartCard({
  row,
  lab,
  chart,
  index,
  fontSize = 12,
  isStacked = false,
  isFolded = false,
  axisPx,
  children,
}: ChartCardProps) {
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const isLesson = chart.isLesson === true && axisPx === undefined && !isFolded;
  // During a replay the charts end at its playhead, so their slowest request would keep changing.
  const canFollow = useWhy(({ canReplay, replay }) => canReplay && !replay);
  const chartStyle = useMemo(
    (): ChartStyle | null =>
      size && !isFolded
        ? {
            ...size,
            fontSize,
            axisPx,
            hasDiamond: canFollow,
            namesFaults: index === 0,
            ground: isLesson ? 'raised' : 'panel',
          }
        : null,
    [size, fontSize, axisPx, index, isLesson, isFolded, canFollow],
  );
  const laidOut = useChartLayout(chart, row.frame, chartStyle);
  const exemplars = canFollow ? laidOut?.chart.exemplars : undefined;
  return (
    <figure
      className={classes(
        styles.chart,
        isLesson ? styles.lesson : !isStacked && styles.standard,
        index === 0 && styles.first,
        isFolded && styles.folded,
      )}
      data-chart={chart.id}
      aria-labelledby={id}
      aria-describedby={isFolded ? `${id}words` : undefined}
    >
      <div className={styles.header}>
        <Heading id={id} chart={chart}>
          {children}
        </Heading>
        <Numbers chart={chart} />
        {exemplars?.worst && <FollowButton row={row} exemplar={exemplars.worst} />}
      </div>
      <div ref={box} className={styles.plot}>
        {laidOut && (
          <Surface
            row={row}
            lab={lab}
            chart={chart}
            plot={laidOut.layout.plot}
            range={laidOut.frame.range}
            exemplars={exemplars}
            describedBy={`${id}words`}
          >
            <Drawing {...laidOut} />
          </Surface>
        )}
        {!isFolded && <ChartMenu chart={chart} frame={row.frame} />}
      </div>
      {!isFolded && chart.comparison !== undefined && <p className={styles.comparison}>{chart.comparison}</p>}
      <p id={`${id}words`} hidden>
        {describeChart(chart)} {describeTrends(chart, row.frame)} {index === 0 && describeFaults(row.frame)}{' '}
        {chart.help}
      </p>
    </figure>
  );
}

function Heading({ id, chart, children }: { id: string; chart: Chart; children: ReactNode }): ReactNode {
  return (
    <div
      className={styles.head}
      data-head
      title={`${chart.node ?? ''} ${chart.title}: ${chart.subtitle}. ${chart.help}`.trim()}
    >
      <h2 id={id}>
        {chart.node !== undefined && <span className={styles.node}>{chart.node} </span>}
        {chart.title}
      </h2>
      <span className={styles.subtitle}>{chart.subtitle}</span>
      {children}
    </div>
  );
}

function Numbers({ chart: { readings, top } }: { chart: Chart }): ReactNode {
  const fractionAbove =
    readings.length === 1 ? 1 - Math.min(1, (readings[0]?.value ?? 0) / top || 0) : undefined;
  return (
    <div className={styles.numbers} data-numbers style={{ '--above': fractionAbove } as CSSProperties}>
      {readings.map((reading, i) => (
        <LargeNumber key={i} {...reading} />
      ))}
    </div>
  );
}

function LargeNumber({ number, words, ink, before }: Reading) {
  return (
    <p style={{ color: cssColour(ink) }} data-ink={ink} data-long={number.length > 4}>
      {before !== undefined && <span className={styles.currentValue}>{before} → </span>}
      <b>{number}</b> {words !== '' && <span>{words}</span>}
    </p>
  );
}
