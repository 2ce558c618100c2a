/**
 * Compiles a flat XState machine. A pure `transition()` of XState takes microseconds and does not name the guards
 * that refused. The table answers in nanoseconds and names them. The machine stays the only definition of the
 * possible steps.
 *
 * The compiler only reads the declaration of the machine, not what XState computes from it. So in the browser's
 * worker a few lines replace XState (`stand-in.ts`).
 */
import type { AnyStateMachine, EventFromLogic } from 'xstate';
import type { ChartEdge, ModeChart } from '../../kernel/contract';
import { modesOf, readEdge, requireBare, requireFlat, type Mode } from './support';
import type { CompiledMachine, MachineEvent, ModeOf, Row, MachineStep } from './table';
import { withWords, type ChartWords } from './words';

type Guard = (ask: { context: object; event: MachineEvent }, params: undefined) => boolean;

/** Guards only read the event. */
const NO_CONTEXT = Object.freeze({});
const ALWAYS = (): boolean => true;

/**
 * Compiles a machine made with `setup({ types, guards }).createMachine(...)`.
 *
 * The machine must be flat. A mode has `meta.title`, `description` and, unless it is final, `on`. An edge leads to one
 * mode and has at most one named guard, which reads the event. Context, actions, delays, invocations, wildcards and
 * edges of the machine itself are not supported, because a pattern receives the time and returns its effects.
 * @throws Error naming the machine, the mode and the unsupported feature
 */
export function compileMachine<M extends AnyStateMachine>(
  machine: M,
  words?: ChartWords,
): CompiledMachine<ModeOf<M>, EventFromLogic<M>> {
  requireFlat(machine);
  const rows = new Map<string, ReadonlyMap<string, Row<string, MachineEvent>>>();
  const stays = new Map<string, MachineStep>();
  const edges: ChartEdge[] = [];
  for (const [name, mode] of modesOf(machine)) {
    requireBare(machine, name, mode);
    const compiled = compileMode(machine, name, mode);
    rows.set(name, compiled.rows);
    stays.set(name, stayingIn(name, []));
    edges.push(...compiled.edges);
  }
  const chart = chartOf(machine, edges);
  return { chart: words ? withWords(chart, words) : chart, rows, stays };
}

function compileMode(
  machine: AnyStateMachine,
  name: string,
  mode: Mode,
): { rows: Map<string, Row<string, MachineEvent>>; edges: ChartEdge[] } {
  const rows = new Map<string, Row<string, MachineEvent>>();
  const edges: ChartEdge[] = [];
  for (const [event, written] of Object.entries(mode.on ?? {})) {
    const candidates = [written].flat().map((edge) => readEdge(machine, `${name} on ${event}`, edge));
    for (const { guard, to } of candidates) edges.push({ from: name, event, guard, to });
    const guards = candidates.map(({ guard }) => guardNamed(machine, guard));
    rows.set(event, { guards, steps: stepsOf(name, candidates) });
  }
  return { rows, edges };
}

function guardNamed(machine: AnyStateMachine, name: string): (event: MachineEvent) => boolean {
  if (name === '') return ALWAYS;
  const guard = (machine.implementations.guards as Record<string, Guard>)[name];
  return (event) => guard({ context: NO_CONTEXT, event }, undefined);
}

/** All possible steps for an event: one per edge, and one for the case that all guards refuse. */
function stepsOf(mode: string, candidates: readonly { guard: string; to: string }[]): MachineStep[] {
  const taken = candidates.map(({ guard, to }, k): MachineStep => ({
    to,
    taken: true,
    guard,
    refused: candidates.slice(0, k),
  }));
  return [...taken, stayingIn(mode, candidates)];
}

function stayingIn(mode: string, refused: MachineStep['refused']): MachineStep {
  return { to: mode, taken: false, guard: '', refused };
}

function chartOf(machine: AnyStateMachine, edges: ChartEdge[]): ModeChart {
  const modes = modesOf(machine).map(([id, { meta, description = '' }]) => ({
    id,
    title: (meta as { title: string }).title,
    help: description,
  }));
  const { id, initial } = machine.config;
  return { id: id as string, initial: initial as string, modes, edges };
}
