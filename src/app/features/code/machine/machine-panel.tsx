/** The content of the card below the diagram: the lab's state machine, and its latest transitions. */
import { Maximize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../../ui/button';
import { machineNameOf } from '../../../views/statechart/choose';
import { recentTransitions } from '../../../views/statechart/history';
import { describeCurrentState, highlightsOf, stateLabel } from '../../../views/statechart/last-change';
import { useDrawnChart, useTransitions } from '../../../views/statechart/live-machine';
import { ScaledChart } from '../../../views/statechart/scaled-chart';
import styles from './machine-panel.module.css';
import { useDrawing } from './use-drawing';
import { useStripMachine, type StripMachine } from './use-strip-machine';

/** The machine is laid out for this width and then scaled, so that it keeps its layout beside Settings. */
const LAYOUT_WIDTH_PX = 720;
const MAX_SCALE = 1.2;
/** Enough for a whole cycle of a circuit breaker, whose half-open state is too brief to read. */
const RECENT_TRANSITIONS = 3;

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
  const recorded = useTransitions(shown, live);
  const recent = live ? recentTransitions(live, recorded, RECENT_TRANSITIONS) : [];
  const chart = useDrawnChart(shown, all, live);
  const highlights = highlightsOf(chart, recent.at(-1) ?? null, null);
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
  const path = recent
    .flatMap(({ from, to }, index) => (index === 0 ? [from, to] : [to]))
    .map((state) => stateLabel(shown.machine.chart, state));
  return (
    <>
      <p>
        {subject}
        {drawing?.isTooLarge && ' (excerpt)'}
      </p>
      <p className={styles.status}>
        {notice ? (
          <>
            <b>{notice.status}.</b> {notice.effect}
          </>
        ) : (
          (absence ?? path.join(' → '))
        )}
      </p>
      <div className={styles.figure}>
        {drawing && (
          <ScaledChart
            maxScale={MAX_SCALE}
            chart={chart}
            layout={drawing.layout}
            now={live && { mode: live.mode, since: 'now' }}
            others={hasCounts ? (live?.others ?? {}) : undefined}
            highlights={highlights}
            flash={null}
            label={`State machine of ${subject}. ${describeCurrentState(chart, live)}`}
          />
        )}
      </div>
    </>
  );
}
