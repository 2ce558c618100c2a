/** The body of the state machine view: the diagram of one machine, its last event, and its history of transitions. */
import { useMemo, useState, type ReactNode } from 'react';
import { useMedia } from '../../../ui/use-media';
import { formatSince, formatSpan } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import type { Flash } from './chart';
import { ChartInWords } from './chart-in-words';
import type { MachineOfNode } from './choose';
import { TransitionHistory } from './history-list';
import { lacksBeginning, recentTransitions, transitionIndexAt, type RecordedTransition } from './history';
import { LastChange } from './last-change-text';
import { describeChange, describeCurrentState, highlightsOf, stateLabel } from './last-change';
import { fitView, VIEW_WIDTH_PX } from './fit';
import { useDrawnChart, useNodeMachines, useTransitions } from './live-machine';
import { useMachineHint, useMachineNotice } from './notice';
import { ScaledChart } from './scaled-chart';
import styles from './statechart.module.css';
import { useMeasure } from './use-measure';

const PHONE_SCREEN = '(max-width: 459px)';
const MAX_SCALE = 1.5;

/** Shows the machine `selected`. The options of `all` machines decide which optional states are drawn. */
export function MachineBody({
  selected,
  all,
  name,
  children,
}: {
  selected: MachineOfNode;
  all: readonly MachineOfNode[];
  name: string;
  /** The choice of the machine. */
  children: ReactNode;
}) {
  const { node, machine } = selected;
  const inspected = useNodeMachines(node).details;
  const details = inspected?.id === node ? inspected : null;
  const liveMachine = details?.machines.find(({ id }) => id === machine.id) ?? null;
  const operation = liveMachine?.operation;
  const fullChart = machine.chart;
  const events = useLab((state) => state.position.events);
  const history = operation?.history;
  const changes = useTransitions(selected, liveMachine);
  const chart = useDrawnChart(selected, all, liveMachine);
  const width = useMedia(PHONE_SCREEN) ? VIEW_WIDTH_PX.phone : VIEW_WIDTH_PX.usual;
  const hasCounts = machine.others !== undefined;
  const measure = useMeasure();
  const layout = useMemo(() => fitView(chart, width, hasCounts, measure), [chart, width, hasCounts, measure]);
  const currentIndex = transitionIndexAt(changes, events);
  const flash = useFlash(changes[currentIndex], `${node} ${machine.id}`);
  const since = useTimeInState(liveMachine?.sinceUs ?? 0);
  const last = liveMachine?.last ?? null;
  const taken = (liveMachine && recentTransitions(liveMachine, changes, 1).at(0)) ?? null;
  const hint = useMachineHint(liveMachine);
  const notice = useMachineNotice(node, details !== null && !liveMachine);
  return (
    <>
      <div className={styles.head}>
        {children}
        {operation && (
          <p>
            Following <b>{operation.name}</b>
          </p>
        )}
      </div>
      <div className={styles.body}>
        <ScaledChart
          maxScale={MAX_SCALE}
          chart={chart}
          layout={layout}
          now={liveMachine && { mode: liveMachine.mode, since }}
          highlights={highlightsOf(chart, taken, last)}
          flash={flash}
          others={liveMachine?.others}
          label={`State machine of ${name}. ${describeCurrentState(chart, liveMachine)}`}
        />
        <div className={styles.textPanel} role="group" aria-label="Status and history" tabIndex={0}>
          {notice && (
            <p className={styles.notice}>
              <b>{notice.status}.</b> {notice.effect}
            </p>
          )}
          {!notice && hint !== null && <p>{hint}</p>}
          {liveMachine && (
            <p className={styles.taken}>
              {taken
                ? describeChange(fullChart, taken)
                : `Current state: ${stateLabel(fullChart, liveMachine.mode)}`}
            </p>
          )}
          <TransitionHistory
            node={node}
            chart={fullChart}
            changes={changes}
            currentIndex={currentIndex}
            hasTransitioned={last !== null && !history}
            lacksBeginning={liveMachine !== null && lacksBeginning(liveMachine)}
            operation={history && operation.name}
          />
          <ChartInWords chart={chart} mode={liveMachine?.mode ?? null} visible={layout.shortened} />
          {last && <LastChange chart={fullChart} shown={chart} last={last} />}
        </div>
      </div>
    </>
  );
}

/** How long the machine has been in its current state, as text. It updates whenever the playhead moves. */
function useTimeInState(sinceUs: number): string {
  const us = useLab((state) => state.position.us);
  const forUs = us - sinceUs;
  if (forUs < 1_000) return 'just now';
  return `for ${forUs < 1_000_000 ? formatSpan(Math.round(forUs / 1_000) * 1_000) : formatSince(forUs)}`;
}

/** The transition to flash: the latest one, if it happened while the run was playing and the view was open. */
function useFlash(newest: RecordedTransition | undefined, machine: string): Flash | null {
  const running = useLab((state) => state.life === 'running');
  const atUs = newest?.change.atUs ?? 0;
  const [seen, setSeen] = useState({ machine, running, atUs, flash: false });
  if (seen.machine !== machine || seen.running !== running || seen.atUs !== atUs) {
    const wasPlaying = seen.machine === machine && seen.running && running;
    setSeen({ machine, running, atUs, flash: wasPlaying && atUs > seen.atUs });
  }
  return seen.flash && newest ? { atUs, from: newest.change.from, to: newest.change.to } : null;
}
