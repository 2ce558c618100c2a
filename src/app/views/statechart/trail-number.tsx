/** The place of a transition in the trail, as a number on its arrow. */
import { memo } from 'react';
import styles from './chart.module.css';
import type { ChartLayout, DrawnArrow } from '../../../drawing/views/statechart/layout';
import { NUMBER_RADIUS_PX, numberPosition } from '../../../drawing/views/statechart/number-position';

export const TrailNumber = memo(function TrailNumber({
  layout,
  arrow,
  number,
}: {
  layout: ChartLayout;
  arrow: DrawnArrow;
  number: number;
}) {
  const { x, y } = numberPosition(layout, arrow);
  return (
    <g className={styles.number} data-trail-number={`${arrow.from} ${arrow.to}`}>
      <circle cx={x} cy={y} r={NUMBER_RADIUS_PX} />
      <text x={x} y={y + 4.3}>
        {number}
      </text>
    </g>
  );
});
