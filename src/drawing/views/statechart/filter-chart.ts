/** Hides the states and edges of optional features (*options*) that are off and that the run has not used. Pure. */
import type { ChartEdge, StateChange, StateChart } from '../../../protocol/messages';
import { takenEdge } from './last-change';

/** Whether a node takes this edge as soon as it starts. The initial-state marker is drawn in its place. */
function isStart({ initial, start }: StateChart, { from, event }: ChartEdge): boolean {
  return from === initial && event.startsWith(start ?? '\0');
}

/** The options that these transitions, or being in the state `mode`, require. */
export function usedOptions(
  chart: StateChart,
  changes: readonly StateChange[],
  mode: string | null,
): string[] {
  const edges = changes.flatMap((change) => takenEdge(chart, change) ?? []);
  const used = [
    ...edges.filter((edge) => !isStart(chart, edge)),
    ...chart.modes.filter(({ id }) => id === mode),
  ];
  return [...new Set(used.flatMap(({ needs = [] }) => needs))];
}

/**
 * The chart reduced to the given options.
 * @param first the node's first transition, which shows the state in which it started
 */
export function filterChart(chart: StateChart, options: readonly string[], first?: StateChange): StateChart {
  const isOn = ({ needs = [] }: Pick<ChartEdge, 'needs'>): boolean =>
    needs.every((one) => options.includes(one));
  const states = chart.modes.filter(isOn);
  const isShown = (mode: string): boolean => states.some(({ id }) => id === mode);
  const starts = chart.edges.filter((edge) => isStart(chart, edge) && isShown(edge.to));
  const takenStart = starts.find(({ to }) => first?.from === chart.initial && to === first.to);
  const defaultStart = starts.findLast(({ event }) => event === chart.start);
  const initial = isShown(chart.initial)
    ? chart.initial
    : ((takenStart ?? defaultStart)?.to ?? chart.initial);
  return { ...chart, initial, modes: states, edges: chart.edges.filter(isOn) };
}
