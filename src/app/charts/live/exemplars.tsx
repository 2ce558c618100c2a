/** The controls with which a chart leads to a request: a diamond in a window, and a button in its header. */
import type { ReactNode } from 'react';
import { diamondAt, followLabel, type Exemplar } from '../../../drawing/charts/exemplars';
import type { Box } from '../../../drawing/charts/labels';
import type { Row } from '../../../drawing/charts/row';
import { formatTime, type Range } from '../../../drawing/charts/time-axis';
import styles from './charts.module.css';
import { followExemplar } from './follow-exemplar';

interface DiamondProps {
  exemplar: Exemplar;
  plot: Box;
  range: Range;
  /** The maximum of the y axis. */
  top: number;
}

/** The chart's surface handles the pointer, since a drag may begin on a diamond. */
export function Diamond({ exemplar, plot, range, top }: DiamondProps): ReactNode {
  const { x, y } = diamondAt(exemplar, plot, range, top);
  return <span className={styles.diamond} data-exemplar-us={exemplar.fromUs} style={{ left: x, top: y }} />;
}

export function FollowButton({ row, exemplar }: { row: Row; exemplar: Exemplar }): ReactNode {
  const which = exemplar.exemplar === 'failed' ? 'a failed' : 'the slowest';
  return (
    <button
      type="button"
      className={styles.follow}
      data-scrolled-out={exemplar.toUs <= row.frame.range.fromUs}
      title={`Replays ${which} request of ${exemplar.fromUs / 1e6}–${formatTime(exemplar.toUs)}, and shows where it spent its time`}
      onClick={() => void followExemplar(row, exemplar)}
    >
      {followLabel(exemplar)}
    </button>
  );
}
