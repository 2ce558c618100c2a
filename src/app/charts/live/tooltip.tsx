/** The tooltip of a chart. */
import { Fragment, useLayoutEffect, useRef, type RefObject } from 'react';
import { createPortal } from 'react-dom';
import type { Readout } from '../../../drawing/charts/readout';
import styles from './charts.module.css';

interface TooltipProps {
  readout: Readout;
  /** The chart element. `left` and `right` are the edges of the highlighted window in it. */
  chartRef: RefObject<HTMLElement | null>;
  left: number;
  right: number;
  /** What the window's diamond does, if it has one. */
  action?: string;
}

const GAP = 10;

/** Shows the exact values of a time window, beside that window. It is a portal, as it may be taller than the chart. */
export function Tooltip({ readout, chartRef, left, right, action }: TooltipProps) {
  const tip = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!tip.current || !chartRef.current) return;
    const chart = chartRef.current.getBoundingClientRect();
    const scale = chart.width / chartRef.current.clientWidth;
    const { offsetWidth: width, offsetHeight: height, style } = tip.current;
    const leftIfOnRight = chart.left + right * scale + GAP;
    style.left = `${leftIfOnRight + width < innerWidth ? leftIfOnRight : Math.max(0, chart.left + left * scale - GAP - width)}px`;
    style.top = `${Math.max(0, chart.bottom - 2 * GAP - height)}px`;
  });
  return createPortal(
    <div ref={tip} className={styles.tooltip} role="tooltip">
      <b>{readout.title}</b>
      <dl>
        {readout.rows.map(([name, value], i) => (
          <Fragment key={i}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
      {action !== undefined && (
        <p>
          <b>{action}</b>
          <br />
          Press ◆ or Shift+Enter
        </p>
      )}
    </div>,
    document.fullscreenElement ?? document.body,
  );
}
