/** The waterfall chart: a bar for each call of a request on a shared time axis, with the critical path highlighted. */
import { useEffect, useRef, type CSSProperties, type KeyboardEvent } from 'react';
import type { Hop, Journey } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { useSize } from '../../../ui/use-size';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { ticksIn } from '../role-timeline/window';
import styles from './waterfall.module.css';
import {
  drawnHops,
  criticalPathUs,
  attemptLabel,
  describeHop,
  formatLatency,
  SPAN_HOP_TYPE,
} from './describe';

const TICK_EVERY_PX = 90;

interface TimeRange {
  fromUs: number;
  toUs: number;
}

/** The position of a time range within the whole journey, as a CSS style. */
function barStyleOf({ fromUs, toUs }: TimeRange, timeRange: TimeRange): CSSProperties {
  const length = timeRange.toUs - timeRange.fromUs;
  const left = (100 * (fromUs - timeRange.fromUs)) / length;
  return { left: `${left.toFixed(3)}%`, width: `${((100 * (toUs - fromUs)) / length).toFixed(3)}%` };
}

/**
 * The time range of the chart. It ends with the last call of the request, even if that response was no longer needed.
 */
function timeRangeOf({ startedUs, endedUs, hops }: Journey): TimeRange {
  const last = Math.max(
    endedUs ?? startedUs,
    ...hops.flatMap((hop) => [hop.endedUs ?? hop.sentUs, ...hop.spans.map(({ toUs }) => toUs)]),
  );
  // The spans of a service with a wrong clock can lie outside their request.
  const first = Math.min(startedUs, ...hops.map(({ arrivedUs }) => arrivedUs ?? startedUs));
  return { fromUs: first, toUs: Math.max(last, first + 1) };
}

/** One row per call. Arrow keys move between the rows, and a click on the time axis goes to that time. */
export function WaterfallChart({
  journey,
  slowest,
  chosen,
  onChoose,
  onPin,
}: {
  journey: Journey;
  slowest: Hop | null;
  chosen: Hop | null;
  onChoose: (hop: Hop) => void;
  /** Keeps this request in the view, so that seeking does not replace it. */
  onPin: (request: number) => void;
}) {
  const timeRange = timeRangeOf(journey);
  const { hops, omittedCount } = drawnHops(journey.hops);
  const tabStop = chosen ?? slowest ?? hops[0];
  const onKey = (event: KeyboardEvent<HTMLElement>): void => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step === undefined || !(event.target instanceof HTMLElement)) return;
    event.preventDefault();
    event.stopPropagation();
    const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('button')];
    rows[rows.indexOf(event.target) + step]?.focus();
  };
  return (
    <div className={styles.chart}>
      <Ruler timeRange={timeRange} request={journey.request} onPin={onPin} />
      <div className={styles.rows} role="group" aria-label="Calls made for the request" onKeyDown={onKey}>
        {hops.map((hop) => (
          <Row
            key={`${hop.from} ${hop.call} ${hop.attempt}`}
            hop={hop}
            journey={journey}
            timeRange={timeRange}
            slowest={hop === slowest}
            chosen={hop === chosen}
            isTabStop={hop === tabStop}
            onChoose={onChoose}
          />
        ))}
        <Playhead timeRange={timeRange} />
      </div>
      {omittedCount > 0 && <p className={styles.omittedNote}>{omittedCount} more calls were faster.</p>}
    </div>
  );
}

function Row({
  hop,
  journey,
  timeRange,
  slowest,
  chosen,
  isTabStop,
  onChoose,
}: {
  hop: Hop;
  journey: Journey;
  timeRange: TimeRange;
  slowest: boolean;
  chosen: boolean;
  /** The Tab key moves the focus to this row. */
  isTabStop: boolean;
  onChoose: (hop: Hop) => void;
}) {
  const { to, depth, sentUs, arrivedUs, answeredUs, endedUs, end, spans, critical } = hop;
  const selected = useLab((state) => state.selection?.kind === 'node' && state.selection.id === to);
  const attempt = attemptLabel(hop, journey.hops);
  const says = describeHop(hop, journey);
  const until = endedUs ?? timeRange.toUs;
  // The duration of a span excludes the network time to its service and back.
  const tookUs = hop.type === SPAN_HOP_TYPE ? (answeredUs ?? until) - (arrivedUs ?? sentUs) : until - sentUs;
  return (
    <button
      type="button"
      className={classes(styles.row, criticalPathUs(hop) > 0 && styles.onCriticalPath)}
      aria-pressed={chosen}
      aria-label={says}
      title={says}
      tabIndex={isTabStop ? 0 : -1}
      data-end={end}
      data-slowest={slowest || undefined}
      data-selected={selected || undefined}
      onClick={() => {
        onChoose(hop);
      }}
    >
      <span className={styles.name} style={{ paddingLeft: 4 + 10 * Math.min(4, depth) }}>
        {to}
        {attempt !== '' && <small>{attempt}</small>}
      </span>
      <span className={styles.track}>
        <i className={styles.inFlight} style={barStyleOf({ fromUs: sentUs, toUs: until }, timeRange)} />
        {arrivedUs !== null && (
          <i
            className={styles.atCallee}
            style={barStyleOf({ fromUs: arrivedUs, toUs: answeredUs ?? until }, timeRange)}
          />
        )}
        {spans.map((span) => (
          <i
            key={`${span.name} ${span.fromUs}`}
            className={styles.span}
            data-name={span.name}
            title={`${span.name} ${formatLatency(span.toUs - span.fromUs)}`}
            style={barStyleOf(span, timeRange)}
          />
        ))}
        {critical.map((interval) => (
          <i key={interval.fromUs} className={styles.critical} style={barStyleOf(interval, timeRange)} />
        ))}
      </span>
      <span className={styles.duration}>{formatLatency(tookUs)}</span>
    </button>
  );
}

function Ruler({
  timeRange,
  request,
  onPin,
}: {
  timeRange: TimeRange;
  request: number;
  onPin: (request: number) => void;
}) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 400;
  const length = timeRange.toUs - timeRange.fromUs;
  return (
    <div
      ref={box}
      className={styles.ruler}
      aria-hidden="true"
      onClick={({ clientX, currentTarget }) => {
        const { left } = currentTarget.getBoundingClientRect();
        onPin(request);
        void controller.seek(timeRange.fromUs + Math.max(0, ((clientX - left) * length) / width));
      }}
    >
      {ticksIn({ fromUs: 0, toUs: length }, width / TICK_EVERY_PX).map((us) => (
        <span key={us} style={{ left: `${((100 * us) / length).toFixed(3)}%` }}>
          {us === 0 ? '0' : formatLatency(us)}
        </span>
      ))}
    </div>
  );
}

/** The playhead, while it is within the journey. It is updated with every frame without a React render. */
function Playhead({ timeRange: { fromUs, toUs } }: { timeRange: TimeRange }) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      controller.frames.subscribe(({ position }) => {
        if (!line.current) return;
        const at = (position.us - fromUs) / (toUs - fromUs);
        line.current.style.opacity = at >= 0 && at <= 1 ? '1' : '0';
        line.current.style.setProperty('--at', at.toFixed(5));
      }),
    [fromUs, toUs],
  );
  return <div ref={line} className={styles.playhead} aria-hidden="true" />;
}
