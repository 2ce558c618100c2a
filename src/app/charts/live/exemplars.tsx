/** The controls with which a chart leads to a request: a diamond in a window, and a button on the time axis. */
import type { ReactNode } from 'react';
import { diamondAt, followLabel, type Exemplar } from '../../../drawing/charts/exemplars';
import type { Box } from '../../../drawing/charts/labels';
import type { Row } from '../../../drawing/charts/row';
import { formatTime, type Range } from '../../../drawing/charts/time-axis';
import styles from './charts.module.css';
import { followExemplar } from './follow-exemplar';

/** The width of the time axis that has room for each label. On a narrower one, the button stands above it. */
const MIN_AXIS_PX = { full: 215, short: 175 };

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

export function FollowButton({
  row,
  exemplar,
  plot,
}: {
  row: Row;
  exemplar: Exemplar;
  plot: Box;
}): ReactNode {
  const which = exemplar.exemplar === 'failed' ? 'a failed' : 'the slowest';
  const shortLabel = exemplar.exemplar === 'failed' ? 'Failed request' : 'Follow slowest';
  return (
    <button
      type="button"
      className={styles.follow}
      style={{ left: plot.x + plot.width / 2 }}
      data-scrolled-out={exemplar.toUs <= row.frame.range.fromUs}
      data-raised={plot.width < MIN_AXIS_PX.short}
      aria-label={followLabel(exemplar)}
      title={`Replays ${which} request of ${exemplar.fromUs / 1e6}–${formatTime(exemplar.toUs)}, and shows where it spent its time`}
      onClick={() => void followExemplar(row, exemplar)}
    >
      {plot.width < MIN_AXIS_PX.full ? shortLabel : followLabel(exemplar)}
    </button>
  );
}
