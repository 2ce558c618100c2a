/** The content of the card below the diagram: the lab's state machine, and its latest transitions. */
import { Maximize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../../ui/button';
import { machineNameOf } from '../../../views/statechart/choose';
import { describeCurrentState, highlightsOf } from '../../../../drawing/views/statechart/last-change';
import { useDrawnChart, useTrail, useTransitions } from '../../../views/statechart/live-machine';
import { ScaledChart } from '../../../views/statechart/scaled-chart';
import { TrailText } from '../../../views/statechart/trail-text';
import styles from './machine-panel.module.css';
import { useDrawing } from './use-drawing';
import { useStripMachine, type StripMachine } from './use-strip-machine';

/** The machine is laid out for this width and then scaled, so that it keeps its layout beside Settings. */
const LAYOUT_WIDTH_PX = 720;
const MAX_SCALE = 1.2;

export function MachinePanel({ onExpand }: { onExpand: () => void }): ReactNode {
  const machine = useStripMachine(null);
  return (
    <section className={styles.panel} aria-label="Current state">
      <h2>State machine</h2>
      {machine && <LiveMachine {...machine} />}
      <IconButton
        className={styles.expand}
        look="ghost"
        size="small"
        label="Open the full view"
        icon={<Maximize2 size={14} aria-hidden="true" />}
        onClick={onExpand}
      />
    </section>
  );
}

function LiveMachine({ shown, name, live, absence, notice, all }: StripMachine): ReactNode {
  const chart = useDrawnChart(shown, all, live);
  const trail = useTrail(shown.node, live, useTransitions(shown, live), chart);
  const highlights = highlightsOf(chart, trail);
  const hasCounts = shown.machine.others !== undefined;
  const drawing = useDrawing(
    chart,
    LAYOUT_WIDTH_PX,
    hasCounts,
    live?.mode ?? chart.initial,
    highlights.taken,
    false,
  );
  const subject = live || absence !== null ? name : machineNameOf(shown, all);
  return (
    <>
      <p>
        {subject}
        {drawing?.isTooLarge && ' (excerpt)'}
      </p>
      <div className={styles.status}>
        {live && <TrailText chart={shown.machine.chart} trail={trail} current={live.mode} isOneLine />}
        {(notice ?? absence) && (
          <p className={styles.notice} title={notice?.effect}>
            {notice && <b>{notice.status}.</b>} {live ? null : (notice?.effect ?? absence)}
          </p>
        )}
      </div>
      <div className={styles.figure}>
        {drawing && (
          <ScaledChart
            maxScale={MAX_SCALE}
            chart={chart}
            layout={drawing.layout}
            now={live && { mode: live.mode, since: 'now' }}
            others={hasCounts ? (live?.others ?? {}) : undefined}
            highlights={highlights}
            label={`State machine of ${subject}. ${describeCurrentState(chart, live)}`}
          />
        )}
      </div>
    </>
  );
}
