/** The interactive layer of a chart: pointer and keyboard handling for the cursor, scrubbing and zoom. */
import { useRef, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import type { Lab } from '../../../scenario/lab/types';
import { useHoveredLink } from '../../state/hovered-link';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import type { Chart } from '../../../drawing/charts/chart';
import { exemplarAt, followHint, type Exemplar, type Exemplars } from '../../../drawing/charts/exemplars';
import type { Box } from '../../../drawing/charts/labels';
import { clampTo, rangeBetween, zoomBy } from '../../../drawing/charts/ranges';
import { readoutAt, type Readout } from '../../../drawing/charts/readout';
import type { Row } from '../../../drawing/charts/row';
import { pixelOf, timeAt, type Range } from '../../../drawing/charts/time-axis';
import styles from './charts.module.css';
import { Diamond } from './exemplars';
import { followExemplar } from './follow-exemplar';
import { Tooltip } from './tooltip';
import { resetZoom, useChartView } from './view';

interface SurfaceProps {
  row: Row;
  lab: Lab;
  chart: Chart;
  /** The plot area within the surface, and the time range that it shows. */
  plot: Box;
  range: Range;
  exemplars: Exemplars | undefined;
  describedBy: string;
  children: ReactNode;
}

const ZOOM_STEP = 2;
/** A press on a diamond becomes a drag after this distance. */
const DRAG_PX = 6;

/** Hovering highlights a time window in all charts, dragging moves the playhead, and Shift-dragging zooms. */
export function Surface({ row, lab, chart, plot, range, exemplars, describedBy, children }: SurfaceProps) {
  const cursor = useChartView((view) => view.cursor);
  const selected = useChartView((view) => view.selected);
  // The time range of the requests that the hovered text refers to.
  const hoveredRange = useHoveredLink(({ at }) => (at && 'asked' in at ? at.asked : null));
  const surface = useRef<HTMLDivElement>(null);
  const selectsFromUs = useRef<number | null>(null);
  const pressed = useRef<{ exemplar: Exemplar; x: number } | null>(null);
  const readout = cursor && readoutAt(row, lab, chart, cursor.us);
  const isHovered = cursor?.chart === chart.id;
  const pointed = isHovered ? exemplarAt(exemplars, cursor.us) : undefined;
  const diamondUnder = ({ target }: PointerEvent): Exemplar | undefined =>
    exemplarAt(exemplars, Number((target as HTMLElement).dataset.exemplarUs));
  const timeOf = ({ clientX, currentTarget }: PointerEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    // In presentations the page is scaled, so client pixels differ from layout pixels.
    const x = ((clientX - left) * currentTarget.clientWidth) / width;
    return Math.round(timeAt(range, plot.width, x - plot.x));
  };
  const trackPointer = (event: PointerEvent): void => {
    if (pressed.current && Math.abs(event.clientX - pressed.current.x) < DRAG_PX) return;
    pressed.current = null;
    const [us, fromUs] = [timeOf(event), selectsFromUs.current];
    if (useChartView.getState().scrubbed) void controller.seek(Math.min(useLab.getState().headUs, us));
    else if (fromUs !== null)
      useChartView.setState({ selected: { fromUs: Math.min(fromUs, us), toUs: Math.max(fromUs, us) } });
    else
      useChartView.setState({
        cursor: { us: diamondUnder(event)?.fromUs ?? clampTo(range, us), chart: chart.id },
      });
  };
  const endDrag = (): void => {
    selectsFromUs.current = pressed.current = null;
    useChartView.setState({ scrubbed: null, selected: null });
  };
  const leave = (): void => {
    if (isHovered) useChartView.setState({ cursor: null });
  };
  const highlight =
    selected ?? readout?.window ?? (hoveredRange && { fromUs: hoveredRange[0], toUs: hoveredRange[1] });
  const [left = 0, right = 0] = highlight
    ? [highlight.fromUs, highlight.toUs].map((us) => plot.x + pixelOf(range, plot.width, clampTo(range, us)))
    : [];
  return (
    <div
      ref={surface}
      className={styles.surface}
      role="slider"
      tabIndex={0}
      aria-label={`Cursor of ${`${chart.node ?? ''} ${chart.title}`.trim()}`}
      aria-describedby={describedBy}
      aria-keyshortcuts={exemplars?.peak && 'Shift+Enter'}
      aria-valuemin={Math.round(range.fromUs / 1000)}
      aria-valuemax={Math.round(range.toUs / 1000)}
      aria-valuenow={Math.round((cursor?.us ?? range.fromUs) / 1000)}
      aria-valuetext={readout ? readoutText(readout) : 'not set'}
      onPointerDown={(event) => {
        const exemplar = event.button === 0 && !event.shiftKey && diamondUnder(event);
        pressed.current = exemplar ? { exemplar, x: event.clientX } : null;
        // Touch only reads values and scrolls the page. Touch users can scrub on the timeline.
        if (event.button === 0 && event.pointerType !== 'touch') {
          event.currentTarget.setPointerCapture(event.pointerId);
          if (event.shiftKey) selectsFromUs.current = timeOf(event);
          useChartView.setState({ cursor: null, scrubbed: event.shiftKey ? null : range });
        }
        trackPointer(event);
      }}
      onPointerMove={trackPointer}
      onPointerUp={() => {
        if (pressed.current) void followExemplar(row, pressed.current.exemplar);
        else if (selected)
          useChartView.setState({
            zoom: rangeBetween(selected.fromUs, selected.toUs, useLab.getState().headUs),
          });
        endDrag();
      }}
      onPointerCancel={endDrag}
      onPointerLeave={({ pointerType }) => {
        if (pointerType !== 'touch') leave();
      }}
      onBlur={leave}
      onKeyDown={(event) => {
        if (pointed && event.key === 'Enter' && event.shiftKey) void followExemplar(row, pointed);
        else if (event.ctrlKey || event.metaKey || !handleKey(event, row, chart.id)) return;
        event.preventDefault();
        event.stopPropagation();
      }}
    >
      {children}
      {highlight && (
        <div
          className={styles.highlight}
          style={{ left, width: right - left, top: plot.y, height: plot.height }}
        />
      )}
      {[...new Set([pointed, exemplars?.peak])].map(
        (one) => one && <Diamond key={one.fromUs} exemplar={one} plot={plot} range={range} top={chart.top} />,
      )}
      {readout && isHovered && (
        <Tooltip
          readout={readout}
          chartRef={surface}
          left={left}
          right={right}
          action={pointed && followHint(pointed)}
        />
      )}
    </div>
  );
}

function readoutText({ title, rows }: Readout): string {
  return [title, ...rows.map((row) => row.join(' '))].join(', ');
}

/** Returns whether the key was handled. */
function handleKey({ key }: KeyboardEvent, { frame, signals }: Row, chart: string): boolean {
  const { cursor, zoom } = useChartView.getState();
  const { windows } = signals;
  const cursorIndex = cursor ? windows.findIndex(({ toUs }) => toUs > cursor.us) : windows.length;
  const targetIndex = {
    Home: 0,
    End: windows.length,
    ArrowLeft: cursorIndex - 1,
    ArrowRight: cursorIndex + 1,
  }[key];
  const window =
    targetIndex === undefined ? undefined : windows[Math.max(0, Math.min(windows.length - 1, targetIndex))];
  const zoomAround = (factor: number): void => {
    const centreUs = clampTo(frame.range, cursor?.us ?? frame.playheadUs);
    useChartView.setState({ zoom: zoomBy(frame.range, centreUs, factor, useLab.getState().headUs) });
  };
  if (window) useChartView.setState({ cursor: { us: window.fromUs, chart } });
  else if (key === '+' || key === '=') zoomAround(1 / ZOOM_STEP);
  else if (key === '-' || key === '_') zoomAround(ZOOM_STEP);
  else if (key === 'Enter' && cursor) void controller.seek(cursor.us);
  else if (key === 'Escape' && cursor) useChartView.setState({ cursor: null });
  else if (key === '0' || (key === 'Escape' && zoom)) resetZoom();
  else return false;
  return true;
}
