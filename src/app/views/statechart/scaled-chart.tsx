/** A state machine that is scaled to the space that its flex column leaves, and keeps its layout. */
import type { ComponentProps, ReactNode } from 'react';
import { Chart } from './chart';
import styles from './chart.module.css';

/** Below this scale the labels cannot be read, so the column scrolls instead. */
const MIN_SCALE = 0.75;

export function ScaledChart({
  maxScale,
  ...props
}: ComponentProps<typeof Chart> & { maxScale: number }): ReactNode {
  const { w, h } = props.layout.view;
  return (
    <div
      className={styles.scaled}
      style={{ aspectRatio: w / h, maxWidth: w * maxScale, minHeight: h * MIN_SCALE }}
    >
      <Chart {...props} />
    </div>
  );
}
