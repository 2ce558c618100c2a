/**
 * Derives the states of nodes over time (such as leader or follower) from the marks, the run's notable events. Pure.
 */
import type { ClusterLabels, Mark } from '../../protocol/messages';

/** A time range in which a machine keeps its state and its term. */
export interface Span {
  fromUs: number;
  /** The end; Infinity while the state lasts. */
  toUs: number;
  /** The state; empty while the node is down or its state is unknown. */
  mode: string;
  down: boolean;
  /** The node is paused and keeps its state. */
  paused: boolean;
  /** The term, ballot or epoch; null when the machine counts none. */
  epoch: number | null;
  /** The number of the event at which it began; 0 for the start of the run. */
  event: number;
}

/** One machine of one node. */
export interface Lane {
  node: string;
  /** The id of the machine; empty for the state of the node itself. */
  machine: string;
  spans: readonly Span[];
  /** The role labels that the node's kind declares, if any. */
  words?: ClusterLabels;
}

/** The states of a node at the start of the run and now. Its changes come from the marks. */
export interface KnownStates {
  id: string;
  /** The state of the node at the start of the run. */
  first: string;
  /** The current state of the node; empty while it is down. */
  mode: string;
}

/** The title of a lane: the node, and the subject of its machine if this is not the node itself. */
export function laneName({ node, machine }: Lane): string {
  const subject = machine.split('/')[0] ?? '';
  return subject === '' ? node : `${node}: ${subject}`;
}

/** A lane for each machine that has a state, in the order of the nodes. */
export function lanesOf(
  nodes: readonly string[],
  marks: readonly Mark[],
  knownStates: readonly KnownStates[],
): Lane[] {
  const marksByNode = new Map(nodes.map((node): [string, Mark[]] => [node, []]));
  for (const mark of marks) if (mark.node !== '') marksByNode.get(mark.node)?.push(mark);
  return [...marksByNode].flatMap(([node, nodeMarks]) => {
    const machines = [...new Set(nodeMarks.flatMap(({ moved }) => (moved ? [moved.machine] : [])))];
    const states = knownStates.find(({ id }) => id === node);
    if (machines.length === 0 && states) machines.push('');
    return machines.map((machine) => ({ node, machine, spans: spansOf(nodeMarks, machine, states) }));
  });
}

/**
 * The state of a machine at the start of its node. It is found from later data: the first change names the previous
 * state, and without a change it is the current state. It is empty when the node starts again before the first change.
 */
function stateAtStart(laterMarks: readonly Mark[], machine: string, currentState: string): string {
  const next = laterMarks.find(({ moved, life }) => (moved ? moved.machine === machine : life === 'begins'));
  return next ? (next.moved?.change.from ?? '') : currentState;
}

function spansOf(marks: readonly Mark[], machine: string, states?: KnownStates): Span[] {
  const spans: Span[] = [];
  const beginSpan = (fromUs: number, event: number, changes: Partial<Span>): void => {
    const last = spans.at(-1);
    if (last) last.toUs = fromUs;
    // A state that lasted no time is not drawn.
    if (last?.fromUs === fromUs) spans.pop();
    const before = last ?? { mode: '', down: false, paused: false, epoch: null };
    spans.push({ ...before, ...changes, fromUs, toUs: Infinity, event });
  };
  const currentState = states?.mode ?? '';
  beginSpan(0, 0, { mode: stateAtStart(marks, machine, currentState) || (states?.first ?? '') });
  for (const [index, mark] of marks.entries()) {
    const currentSpan = spans.at(-1);
    if (!currentSpan) continue;
    const epoch = mark.epoch ?? currentSpan.epoch;
    if (mark.moved) {
      if (mark.moved.machine !== machine) continue;
      beginSpan(mark.atUs, mark.event, { mode: mark.moved.change.to, down: false, epoch });
    } else if (mark.kind === 'epoch') beginSpan(mark.atUs, mark.event, { epoch });
    else if (mark.life === 'ends') beginSpan(mark.atUs, mark.event, { mode: '', down: true });
    else if (mark.life === 'begins' && currentSpan.down)
      beginSpan(mark.atUs, mark.event, {
        mode: stateAtStart(marks.slice(index + 1), machine, currentState),
        down: false,
      });
    else if (mark.life === 'pauses' || mark.life === 'resumes')
      beginSpan(mark.atUs, mark.event, { paused: mark.life === 'pauses' });
  }
  return spans;
}

/** The bars that are visible in a time range, cut to this range and to the simulated time. */
export function spansIn(lane: Lane, fromUs: number, toUs: number, headUs: number): Span[] {
  return lane.spans.flatMap((span) => {
    const from = Math.max(span.fromUs, fromUs);
    const to = Math.min(span.toUs, toUs, headUs);
    return to > from ? [{ ...span, fromUs: from, toUs: to }] : [];
  });
}

/** The previous or next state transition in any lane; null if there is none. */
export function adjacentTransition(
  lanes: readonly Lane[],
  { us, event }: { us: number; event: number },
  direction: 'before' | 'after',
): { us: number; event: number } | null {
  let best: { us: number; event: number } | null = null;
  for (const { spans } of lanes) {
    for (const span of spans) {
      const isLater = span.event > event || (span.event === event && span.fromUs > us);
      const isEarlier = span.event < event && span.fromUs <= us;
      if (direction === 'after' ? !isLater : !isEarlier) continue;
      const isNearer =
        best === null || (direction === 'after' ? span.event < best.event : span.event > best.event);
      if (isNearer) best = { us: span.fromUs, event: span.event };
    }
  }
  return best;
}
