/** Hooks for a machine as it runs: its current state, and the part of its chart that the run uses. */
import { useEffect, useMemo, useState } from 'react';
import type { MachineView, NodeDetails, StateChange, StateChart } from '../../../protocol/messages';
import { useDetails } from '../../diagram/detail/feed';
import { guidedOperation } from '../../state/lesson/paced';
import { useLab } from '../../state/run/store';
import { useInspection } from '../../state/run/use-inspection';
import type { MachineOfNode } from './choose';
import { filterChart, usedOptions } from '../../../drawing/views/statechart/filter-chart';
import { follow, followedOperation, LINGER_MS, NOT_FOLLOWING, operationOfCard } from './following';
import { historyOf, operationHistory, type RecordedTransition } from './history';
import { trailOf } from './trail';

/**
 * The details of a node. Until they arrive, it gives those of the node before, so that nothing flickers.
 *
 * A machine that stands for many operations shows `wanted`, else the one that stepping, a lesson step or the node's card
 * follows. Without any, it stays with one operation until its end has been seen.
 */
export function useNodeMachines(
  node: string | null,
  wanted?: string,
): { node: string | null; details: NodeDetails | null } {
  const stepped = useLab((state) => state.step?.of);
  const guided = useLab(guidedOperation);
  const ofCard = useDetails(({ details }) => operationOfCard(details?.cards[node ?? '']));
  const requested = useMemo(
    () => [wanted, stepped, guided, ofCard].filter((name) => typeof name === 'string'),
    [wanted, stepped, guided, ofCard],
  );
  const [following, setFollowing] = useState(NOT_FOLLOWING);
  const { name, isOver } = followedOperation(following) ?? {};
  const operations = useMemo(
    () => (name === undefined ? requested : [...requested, name]),
    [requested, name],
  );
  const details = useInspection(node, operations);
  const isRunning = useLab(({ life }) => life === 'running');
  if (details && details !== following.received)
    setFollowing(follow(following, details, requested, isRunning));
  useEffect(() => {
    if (!isOver || !isRunning) return;
    const timer = setTimeout(() => {
      setFollowing((before) => ({ ...before, isReleased: true }));
    }, LINGER_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [name, isOver, isRunning]);
  const shown = node === null ? null : following.shown;
  return { node: shown?.id ?? node, details: shown };
}

/** The recorded transitions of a machine, or of the operation that it follows. */
export function useTransitions(
  { node, machine: { id, chart } }: MachineOfNode,
  live: MachineView | null,
): RecordedTransition[] {
  const marks = useLab((state) => state.marks);
  const marked = useMemo(() => historyOf(marks, { node, machine: id, chart }), [marks, node, id, chart]);
  const history = live?.operation?.history;
  return useMemo(() => (history ? operationHistory(history, marked) : marked), [history, marked]);
}

/** The transitions that led to the current state. @param drawn the result of `useDrawnChart` */
export function useTrail(
  node: string,
  live: MachineView | null,
  recorded: readonly RecordedTransition[],
  drawn: StateChart,
): StateChange[] {
  const upSinceUs = useLab(({ summaries }) => summaries[node]?.sinceUs ?? 0);
  return live ? trailOf(live, recorded, drawn, upSinceUs) : [];
}

/**
 * The optional features of the machine that this run has used. Routine transitions are not recorded as marks, so the
 * features seen live are remembered here.
 */
function useUsedOptions(chart: StateChart, live: MachineView | null, taken: StateChange | null): string[] {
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
  const changes = [live?.operation?.history ?? [], live?.last ?? [], taken ?? []].flat();
  const now = usedOptions(chart, changes, live?.mode ?? null);
  const newOptions = now.filter((option) => !known.includes(option));
  if (newOptions.length > 0) setSeen({ opened, options: [...known, ...newOptions] });
  return [...recordedOptions, ...known, ...newOptions];
}

/** Every response of the worker has a new copy of the chart. This keeps one, so that the layout is not repeated. */
function useSameChart(chart: StateChart): StateChart {
  const text = JSON.stringify(chart);
  return useMemo(() => JSON.parse(text) as StateChart, [text]);
}

/** The chart without the options that `all` machines have switched off, and that the run has not used. */
export function useDrawnChart(
  { node, machine }: MachineOfNode,
  all: readonly MachineOfNode[],
  live: MachineView | null,
  taken: StateChange | null = null,
): StateChart {
  const chart = useSameChart(machine.chart);
  const marks = useLab((state) => state.marks);
  const first = useMemo(
    () => historyOf(marks, { node, machine: machine.id, chart }).at(0)?.change,
    [marks, node, machine.id, chart],
  );
  const options = [...all.flatMap((one) => one.machine.options ?? []), ...useUsedOptions(chart, live, taken)];
  return useSameChart(filterChart(chart, options, first));
}
