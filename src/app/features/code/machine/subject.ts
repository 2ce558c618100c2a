/** Chooses the machine that the strip shows, and the transition that it lights. Pure. */
import type { CodeCall, CodeEvent, MachineView, StateChange } from '../../../../protocol/messages';
import { concernsNode, firstMachineOf, type MachineOfNode } from '../../../views/statechart/choose';
import { isTransitionOf } from '../../../views/statechart/history';
import { takenEdge } from '../../../../drawing/views/statechart/last-change';

/** What the lit code is about, and the transitions of its event. */
export type Explained = Pick<CodeCall, 'node' | 'subject'> & Pick<CodeEvent, 'transitions'>;

/** @param calls those on screen, the one of the heading first */
export function explainedBy(event: CodeEvent | null, calls: readonly CodeCall[]): Explained | null {
  const node = calls.at(0)?.node;
  if (event === null || node === undefined) return null;
  const subject = calls.find((call) => call.node === node && call.subject)?.subject;
  return { node, subject, transitions: event.transitions };
}

/** The transitions that one machine took in the event. An event that every guard refused is none. */
function transitionsOf(event: Explained | null, { node, machine }: MachineOfNode): StateChange[] {
  return (event?.transitions ?? [])
    .filter((one) => one.node === node && isTransitionOf(one, machine.id, machine.chart))
    .filter(({ operation }) => operation === machine.operation?.name)
    .map(({ change }) => change)
    .filter((change) => takenEdge(machine.chart, change) !== null);
}

/**
 * The machine that the code is about, else one of its node, else one that concerns the selected node, else the main one.
 * @param main the machine that changed its state last
 */
export function machineFor(
  all: readonly MachineOfNode[],
  event: Explained | null,
  selected: string | null,
  main: MachineOfNode | undefined,
): MachineOfNode | undefined {
  const own = all.filter(({ node }) => node === event?.node);
  const isMain = ({ node, machine }: MachineOfNode): boolean =>
    node === main?.node && machine.id === main.machine.id;
  return (
    own.find(({ machine }) => machine.id === event?.subject?.machine) ??
    own.find((one) => transitionsOf(event, one).some(({ from, to }) => from !== to)) ??
    own.find((one) => transitionsOf(event, one).length > 0) ??
    own.find((one) => concernsNode(one, selected)) ??
    own.find(isMain) ??
    own.at(0) ??
    firstMachineOf(all, event?.node ?? null) ??
    firstMachineOf(all, selected) ??
    all.find(isMain) ??
    all.at(0)
  );
}

/**
 * Whether the state of a machine may stand above the lit code. It must not be that of another operation, key or server.
 * Code that is about no machine can have that of its node, or one that no second node runs.
 */
export function belongsTo(
  one: MachineOfNode,
  event: Explained | null,
  all: readonly MachineOfNode[],
): boolean {
  if (event === null) return true;
  const { node, subject } = event;
  const { id, operation, chart } = one.machine;
  if (subject) return one.node === node && id === subject.machine && operation?.name === subject.operation;
  if (operation) return false;
  return (
    concernsNode(one, node) ||
    all.every((other) => other.node === one.node || other.machine.chart.id !== chart.id)
  );
}

/** The transition of the event that led to the machine's current state. A change of state goes before a loop. */
export function justTaken(event: Explained | null, node: string, machine: MachineView): StateChange | null {
  const taken = transitionsOf(event, { node, machine }).filter(({ to }) => to === machine.mode);
  return taken.findLast(({ from, to }) => from !== to) ?? taken.at(-1) ?? null;
}
