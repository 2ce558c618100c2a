/** Groups the edges of a state machine into the arrows that are drawn. One arrow can stand for several edges. */
import type { ChartEdge, StateChart } from '../../../protocol/messages';

/**
 * One arrow with its edges. A `bundle` leads from one state to another, and a `loop` from a state to itself. An arrow
 * from `anywhere` stands for an event that leads from every other state to the same one.
 */
export interface ChartArrow {
  kind: 'bundle' | 'loop' | 'anywhere';
  /** The source; empty for `anywhere`. */
  from: string;
  to: string;
  edges: readonly ChartEdge[];
}

/** An arrow from anywhere must replace at least this number of edges. */
const MIN_SOURCES = 3;

/** A text that identifies an edge of a chart. */
export function edgeKey({ from, event, guard, to }: ChartEdge): string {
  return [from, event, guard, to].join(' ');
}

export function arrowsOf(chart: StateChart): ChartArrow[] {
  const fromAnywhere = chart.edges.filter((edge) => leadsFromAnywhere(chart, edge));
  const rest = chart.edges.filter((edge) => !fromAnywhere.includes(edge));
  return [
    ...groupEdges(rest, ({ from, to }) => ({ kind: from === to ? 'loop' : 'bundle', from, to })),
    ...groupEdges(fromAnywhere, ({ to }) => ({ kind: 'anywhere', from: '', to })),
  ];
}

/** Tells whether the same event, without a guard, leads from every other state to this one. */
function leadsFromAnywhere({ modes, edges }: StateChart, { event, guard, to }: ChartEdge): boolean {
  const others = modes.filter(({ id }) => id !== to);
  return (
    guard === '' &&
    others.length >= MIN_SOURCES &&
    others.every(({ id }) =>
      edges.some((edge) => edge.from === id && edge.event === event && edge.guard === '' && edge.to === to),
    )
  );
}

function groupEdges(
  edges: readonly ChartEdge[],
  endsOf: (edge: ChartEdge) => Omit<ChartArrow, 'edges'>,
): ChartArrow[] {
  const parts = new Map<string, ChartArrow>();
  for (const edge of edges) {
    const ends = endsOf(edge);
    const key = `${ends.from} ${ends.to}`;
    parts.set(key, { ...ends, edges: [...(parts.get(key)?.edges ?? []), edge] });
  }
  return [...parts.values()];
}
