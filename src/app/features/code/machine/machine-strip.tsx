/** The state machine above the code, with its current state, its trail, and the transition that the explained event took. */
import { useRef, useState } from 'react';
import { useSize } from '../../../../ui/use-size';
import { Chart } from '../../../views/statechart/chart';
import { STRIP_HEIGHT_PX } from '../../../../drawing/views/statechart/fit';
import {
  describeCurrentState,
  describeEdge,
  highlightsOf,
} from '../../../../drawing/views/statechart/last-change';
import { useDrawnChart, useTrail, useTransitions } from '../../../views/statechart/live-machine';
import { TrailText } from '../../../views/statechart/trail-text';
import styles from './machine-strip.module.css';
import { justTaken } from './subject';
import { useDrawing } from './use-drawing';
import type { StripMachine } from './use-strip-machine';

/** The height of the caption in the usual type. Its real height gives the scale of the drawing. */
const CAPTION_PX = 18;
/** The width changes in steps, so that dragging an edge does not start a layout for every pixel. */
const WIDTH_STEP_PX = 20;

export function MachineStrip({ shown, name, live, absence, notice, all, event }: StripMachine) {
  const { node, machine } = shown;
  const caption = useRef<HTMLDivElement>(null);
  const size = useSize(caption);
  const scale = size ? size.height / CAPTION_PX : 1;
  const width = Math.floor((size?.width ?? 0) / scale / WIDTH_STEP_PX) * WIDTH_STEP_PX;
  const [isExpanded, setExpanded] = useState(false);
  const change = live && justTaken(event, node, live);
  const chart = useDrawnChart(shown, all, live, change);
  const trail = useTrail(node, live, useTransitions(shown, live), chart);
  const highlights = highlightsOf(chart, trail, change);
  const { taken } = highlights;
  const hasCounts = machine.others !== undefined;
  const drawing = useDrawing(chart, width, hasCounts, live?.mode ?? chart.initial, taken, isExpanded);
  const isLoop = taken !== null && taken.from === taken.to;
  const remark =
    notice?.status ?? absence ?? (hasCounts && !drawing?.isTooLarge ? 'Numbers count the others' : '');
  return (
    <section className={styles.strip} aria-label="State machine of the code">
      <div ref={caption} className={styles.caption}>
        <b title={name}>{name}</b>
        {isLoop ? (
          <span className={styles.loop} data-taken title={describeEdge(chart, taken)}>
            {describeEdge(chart, taken)}
          </span>
        ) : (
          <span title={notice?.effect ?? remark}>{remark}</span>
        )}
        {drawing?.isTooLarge && (
          <button
            type="button"
            className={styles.link}
            aria-expanded={isExpanded}
            onClick={() => {
              setExpanded(!isExpanded);
            }}
          >
            {isExpanded ? 'Show less' : 'Excerpt: show all'}
          </button>
        )}
      </div>
      {drawing && (
        <div
          className={styles.figure}
          // An excerpt changes with the state, and must not move the code below it.
          style={{
            width: width * scale,
            minHeight: drawing.isTooLarge ? STRIP_HEIGHT_PX * scale : undefined,
          }}
          tabIndex={drawing.isTooLarge && isExpanded ? 0 : undefined}
        >
          <Chart
            chart={chart}
            layout={drawing.layout}
            now={live && { mode: live.mode, since: 'now' }}
            others={hasCounts ? (live?.others ?? {}) : undefined}
            highlights={highlights}
            label={`State machine of ${name}. ${describeCurrentState(chart, live)}`}
          />
        </div>
      )}
      <div className={styles.trail}>
        {live && <TrailText chart={machine.chart} trail={trail} current={live.mode} isOneLine />}
      </div>
    </section>
  );
}
