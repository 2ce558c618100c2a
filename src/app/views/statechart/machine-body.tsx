/** The body of the state machine view: the diagram of one machine, its last event, and its history of transitions. */
import { useMemo, type ReactNode } from 'react';
import { useMedia } from '../../../ui/use-media';
import { useLab } from '../../state/run/store';
import { ChartInWords } from './chart-in-words';
import type { MachineOfNode } from './choose';
import { TransitionHistory } from './history-list';
import { lacksBeginning, transitionIndexAt } from './history';
import { LastChange } from './last-change-text';
import { describeCurrentState, highlightsOf } from '../../../drawing/views/statechart/last-change';
import { fitView, VIEW_WIDTH_PX } from '../../../drawing/views/statechart/fit';
import { useDrawnChart, useNodeMachines, useTrail, useTransitions } from './live-machine';
import { useMachineHint, useMachineNotice } from './notice';
import { ScaledChart } from './scaled-chart';
import styles from './statechart.module.css';
import { formatStay } from './trail';
import { TrailText } from './trail-text';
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
  const history = operation?.history;
  const changes = useTransitions(selected, liveMachine);
  const chart = useDrawnChart(selected, all, liveMachine);
  const width = useMedia(PHONE_SCREEN) ? VIEW_WIDTH_PX.phone : VIEW_WIDTH_PX.usual;
  const hasCounts = machine.others !== undefined;
  const measure = useMeasure();
  const layout = useMemo(() => fitView(chart, width, hasCounts, measure), [chart, width, hasCounts, measure]);
  const currentIndex = useLab(({ position }) => transitionIndexAt(changes, position.events));
  const trail = useTrail(node, liveMachine, changes, chart);
  const since = `for ${formatStay((details?.atUs ?? 0) - (liveMachine?.sinceUs ?? 0))}`;
  const last = liveMachine?.last ?? null;
  // While the run plays, the last event is another one at each snapshot.
  const isRunning = useLab(({ life }) => life === 'running');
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
          highlights={highlightsOf(chart, trail, trail.at(-1), isRunning ? null : last)}
          others={liveMachine?.others}
          label={`State machine of ${name}. ${describeCurrentState(chart, liveMachine)}`}
        />
        <div className={styles.textPanel} role="group" aria-label="Status and history" tabIndex={0}>
          {notice && (
            <p className={styles.notice}>
              <b>{notice.status}.</b> {notice.effect}
            </p>
          )}
          {liveMachine && <TrailText chart={fullChart} trail={trail} current={liveMachine.mode} />}
          {!notice && hint !== null && <p>{hint}</p>}
          <TransitionHistory
            node={node}
            chart={fullChart}
            changes={changes}
            currentIndex={currentIndex}
            hasTransitioned={last !== null}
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
