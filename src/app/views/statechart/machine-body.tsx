/** The body of the state machine view: the diagram of one machine, its last event, and its history of transitions. */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { MachineView, StateChart, NodeDetails } from '../../../protocol/messages';
import { useSize } from '../../../ui/use-size';
import { formatSince, formatSpan } from '../../../ui/format';
import { useInspection } from '../../state/run/use-inspection';
import { useLab } from '../../state/run/store';
import { Chart, type Flash } from './chart';
import { ChartInWords } from './chart-in-words';
import type { MachineOfNode } from './choose';
import { TransitionHistory } from './history-list';
import { historyOf, transitionIndexAt, type RecordedTransition } from './history';
import { LastChange } from './last-change-text';
import { highlightsOf, stateLabel } from './last-change';
import { layoutChart, type ChartLayout, type AvailableSpace } from './layout';
import { filterChart, usedOptions } from './filter-chart';
import styles from './statechart.module.css';
import { useMeasure } from './use-measure';

/** From this width on, the text is beside the chart and not below it. */
const SIDE_TEXT_MIN_PX = 720;
const TEXT_WIDTH_PX = 264;
const PAD = 12;
/** The height of the text below the chart that should be visible without scrolling. */
const TEXT_HEIGHT_PX = 120;

/** Shows the machine `selected`. The options of `all` machines decide which optional states are drawn. */
export function MachineBody({
  selected,
  all,
  name,
}: {
  selected: MachineOfNode;
  all: readonly MachineOfNode[];
  name: string;
}) {
  const { node, machine } = selected;
  const body = useRef<HTMLDivElement>(null);
  const size = useSize(body);
  const details = useInspection(node);
  const liveMachine = details?.machines.find(({ id }) => id === machine.id) ?? null;
  const fullChart = machine.chart;
  const marks = useLab((state) => state.marks);
  const events = useLab((state) => state.position.events);
  const changes = useMemo(
    () => historyOf(marks, { node, machine: machine.id, chart: fullChart }),
    [marks, node, machine.id, fullChart],
  );
  const options = [
    ...all.flatMap((one) => one.machine.options ?? []),
    ...useUsedOptions(fullChart, liveMachine),
  ];
  const { chart, layout } = useLayout(
    filterChart(fullChart, options, changes[0]?.change),
    useDebouncedSize(chartSpaceIn(size)),
  );
  const currentIndex = transitionIndexAt(changes, events);
  const flash = useFlash(changes[currentIndex], `${node} ${machine.id}`);
  const since = useTimeInState(liveMachine?.sinceUs ?? 0);
  const last = liveMachine?.last ?? null;
  const wide = size !== null && size.width >= SIDE_TEXT_MIN_PX;
  return (
    <div ref={body} className={styles.body} data-beside={wide || undefined}>
      {layout && (
        <div className={styles.figure}>
          <Chart
            chart={chart}
            layout={layout}
            now={liveMachine && { mode: liveMachine.mode, since }}
            highlights={highlightsOf(chart, changes[currentIndex]?.change ?? null, last)}
            flash={flash}
            label={`State machine of ${name}. ${describeCurrentState(chart, liveMachine)}`}
          />
        </div>
      )}
      <div className={styles.textPanel}>
        {liveMachine || !details ? (
          <LastChange chart={fullChart} shown={chart} last={last} />
        ) : (
          <p className={styles.note}>{explainAbsence(details)}</p>
        )}
        <ChartInWords chart={chart} mode={liveMachine?.mode ?? null} visible={layout?.shortened ?? false} />
        <TransitionHistory
          node={node}
          chart={fullChart}
          changes={changes}
          currentIndex={currentIndex}
          hasTransitioned={last !== null}
        />
      </div>
    </div>
  );
}

/**
 * The optional features of the machine that this run has used. Routine transitions are not recorded as marks, so the
 * features seen live are remembered here.
 */
function useUsedOptions(chart: StateChart, liveMachine: MachineView | null): string[] {
  const marks = useLab((state) => state.marks);
  const opened = useLab((state) => state.opened);
  const recordedOptions = useMemo(
    () =>
      usedOptions(
        chart,
        marks.flatMap(({ moved }) => moved?.change ?? []),
        null,
      ),
    [chart, marks],
  );
  const [seen, setSeen] = useState({ opened, options: [] as string[] });
  const known = seen.opened === opened ? seen.options : [];
  const now = usedOptions(chart, liveMachine?.last ? [liveMachine.last] : [], liveMachine?.mode ?? null);
  const newOptions = now.filter((option) => !known.includes(option));
  if (newOptions.length > 0) setSeen({ opened, options: [...known, ...newOptions] });
  return [...recordedOptions, ...known, ...newOptions];
}

function describeCurrentState(chart: StateChart, liveMachine: MachineView | null): string {
  return liveMachine ? `It is ${stateLabel(chart, liveMachine.mode)}.` : 'It is not running.';
}

/** Explains why the node is not running this machine now. */
function explainAbsence({ id, summary }: NodeDetails): string {
  if (summary.life === 'down') return `${id} is down. Its state machine starts again after a restart.`;
  return `${id} does not have this state machine at the moment.`;
}

/** How long the machine has been in its current state, as text. It updates whenever the playhead moves. */
function useTimeInState(sinceUs: number): string {
  const us = useLab((state) => state.position.us);
  const forUs = us - sinceUs;
  if (forUs < 1_000) return 'just now';
  return `for ${forUs < 1_000_000 ? formatSpan(Math.round(forUs / 1_000) * 1_000) : formatSince(forUs)}`;
}

/**
 * The size changes in steps, so that the chart is not computed again for every pixel while the user drags an edge.
 */
const SIZE_STEP_PX = 20;

function chartSpaceIn(size: AvailableSpace | null): AvailableSpace | null {
  if (!size) return null;
  const beside = size.width >= SIDE_TEXT_MIN_PX;
  const width = size.width - 2 * PAD - (beside ? TEXT_WIDTH_PX + PAD : 0);
  const height = beside ? size.height - 2 * PAD : Math.min(520, size.height - TEXT_HEIGHT_PX);
  return {
    width: Math.floor(width / SIZE_STEP_PX) * SIZE_STEP_PX,
    height: Math.floor(height / SIZE_STEP_PX) * SIZE_STEP_PX,
  };
}

const DEBOUNCE_MS = 150;

/** The last size that did not change for a while. During a change, the old drawing is stretched. */
function useDebouncedSize(space: AvailableSpace | null): AvailableSpace | null {
  const [settled, setSettled] = useState<AvailableSpace | null>(null);
  const width = space?.width ?? 0;
  const height = space?.height ?? 0;
  useEffect(() => {
    if (width === 0) return;
    const timer = setTimeout(() => {
      setSettled({ width, height });
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [width, height]);
  return settled ?? space;
}

/**
 * Lays out a machine for the available space. Every response of the worker contains a new copy of the chart, so it is
 * memoised by its JSON to avoid repeating the layout.
 */
function useLayout(
  latest: StateChart,
  space: AvailableSpace | null,
): { chart: StateChart; layout: ChartLayout | null } {
  const measure = useMeasure();
  const text = JSON.stringify(latest);
  const chart = useMemo(() => JSON.parse(text) as StateChart, [text]);
  const width = space?.width ?? 0;
  const height = space?.height ?? 0;
  const layout = useMemo(
    () => (width > 0 ? layoutChart(chart, { width, height }, measure) : null),
    [chart, width, height, measure],
  );
  return { chart, layout };
}

/** The transition to flash: the latest one, if it happened while the run was playing and the view was open. */
function useFlash(newest: RecordedTransition | undefined, machine: string): Flash | null {
  const running = useLab((state) => state.life === 'running');
  const event = newest?.event ?? 0;
  const [seen, setSeen] = useState({ machine, running, event, flash: false });
  if (seen.machine !== machine || seen.running !== running || seen.event !== event) {
    const wasPlaying = seen.machine === machine && seen.running && running;
    setSeen({ machine, running, event, flash: wasPlaying && event > seen.event });
  }
  return seen.flash && newest ? { event, from: newest.change.from, to: newest.change.to } : null;
}
