/** Finds the edges that a machine's last event highlights, and describes that event and edges in words. Pure. */
import type { ChartEdge, MachineView, StateChange, StateChart } from '../../../protocol/messages';
import { spell } from '../../../scenario/text/wording';
import { formatMoment } from '../../text/format';
import { edgeKey } from './arrows';
import { edgeText } from './labels';

/** The highlighted edges. */
export interface EdgeHighlights {
  /** The edge of the last change of state; null when there was none. */
  taken: ChartEdge | null;
  /** The transitions that led to the current state, oldest first. */
  trail: readonly StateChange[];
  /** The keys of the edges whose guards rejected the event. */
  refused: ReadonlySet<string>;
}

/**
 * Highlights a trail, the edge of one transition, and the edges whose guards rejected the last event, which may be later.
 */
export function highlightsOf(
  chart: StateChart,
  trail: readonly StateChange[],
  transition: StateChange | null = trail.at(-1) ?? null,
  last: StateChange | null = null,
): EdgeHighlights {
  const refused = last?.refused.map(({ guard, to }) => edgeKey({ ...last, guard, to }));
  return { taken: transition && takenEdge(chart, transition), trail, refused: new Set(refused) };
}

/**
 * The edge that a transition followed. If all guards rejected the event and the state stayed the same, there is none,
 * unless the state has an unguarded self-loop.
 */
export function takenEdge({ edges }: StateChart, { from, event, guard, to }: ChartEdge): ChartEdge | null {
  return (
    edges.find(
      (edge) => edge.from === from && edge.event === event && edge.guard === guard && edge.to === to,
    ) ?? null
  );
}

/** The title of a state for use within a sentence. */
export function stateLabel(chart: StateChart, id: string): string {
  const title = chart.modes.find((mode) => mode.id === id)?.title ?? id;
  return lowerFirst(title);
}

export function describeCurrentState(chart: StateChart, live: MachineView | null): string {
  return live ? `It is ${stateLabel(chart, live.mode)}.` : 'It is not running.';
}

/** Lower-cases the first letter, unless the text begins with an abbreviation. */
export function lowerFirst(text: string): string {
  return /^[A-Z](?![A-Z])/.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text;
}

/** The last change in one sentence. */
export function describeChange(chart: StateChart, last: StateChange): string {
  const { from, to, event, guard, atUs } = last;
  const timeText = formatMoment(atUs);
  const cause = takenEdge(chart, last)?.says ?? spell(guard === '' ? event : `${event}, ${guard}`);
  if (from !== to) return `${stateLabel(chart, from)} → ${stateLabel(chart, to)} at ${timeText}: ${cause}`;
  const isTaken = takenEdge(chart, last) !== null;
  if (!isTaken && chart.edges.some(({ says }) => says !== undefined))
    return `still ${stateLabel(chart, to)} at ${timeText}`;
  const isRejected = !isTaken && last.refused.length > 0;
  return `still ${stateLabel(chart, to)} at ${timeText}: ${isRejected ? `${spell(event)}, but every guard is false` : cause}`;
}

/** A description of each guard that rejected the last event. */
export function describeRejections(chart: StateChart, last: StateChange): string[] {
  const texts = last.refused.flatMap((rejection) => {
    const edge = takenEdge(chart, { ...last, ...rejection });
    if (!edge) return [];
    if (edge.says === undefined) return `${spell(last.event)}: guard “${spell(rejection.guard)}” is false`;
    return edge.says === takenEdge(chart, last)?.says ? [] : `guard is false: ${edge.says}`;
  });
  return [...new Set(texts)];
}

/** An edge in words, beginning with its event. */
export function describeEdge(chart: StateChart, edge: ChartEdge): string {
  const { from, to, says } = edge;
  const where = from === to ? `stays ${stateLabel(chart, to)}` : `to ${stateLabel(chart, to)}`;
  if (says !== undefined) return `${says}: ${where}`;
  return `${edgeText(edge)} ${where}`;
}
