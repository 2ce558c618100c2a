/** Leaves out the states and edges of options that are off, and that the run has not used. Pure. */
import type { ChartEdge, StateChange, StateChart } from '../../../protocol/messages';
import { takenEdge } from './last-change';

/** A node that starts leaves the initial state at once. The mark of the start stands for that edge. */
function isStart({ initial, start }: StateChart, { from, event }: ChartEdge): boolean {
  return from === initial && event.startsWith(start ?? '\0');
}

/** The options that these changes have used, and that a node in this state uses. */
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

/** The chart with these options. @param first the first change of the node, which tells where it has started */
export function shownChart(chart: StateChart, options: readonly string[], first?: StateChange): StateChart {
  const isOn = ({ needs = [] }: Pick<ChartEdge, 'needs'>): boolean =>
    needs.every((one) => options.includes(one));
  const modes = chart.modes.filter(isOn);
  const isShown = (mode: string): boolean => modes.some(({ id }) => id === mode);
  const starts = chart.edges.filter((edge) => isStart(chart, edge) && isShown(edge.to));
  const own = starts.find(({ to }) => first?.from === chart.initial && to === first.to);
  const usual = starts.findLast(({ event }) => event === chart.start);
  const initial = isShown(chart.initial) ? chart.initial : ((own ?? usual)?.to ?? chart.initial);
  return { ...chart, initial, modes, edges: chart.edges.filter(isOn) };
}
