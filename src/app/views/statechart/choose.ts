/** Chooses the machine to show, and its name. */
import type { MachineView, Mark } from '../../../protocol/messages';
import { historyOf } from './history';
import { lowerFirst } from './last-change';

/** A machine and the node it belongs to. */
export interface MachineOfNode {
  node: string;
  machine: MachineView;
}

/**
 * The name of a machine in the list. If a node has several machines with the same title, the name includes their
 * purpose.
 */
export function machineNameOf({ node, machine }: MachineOfNode, all: readonly MachineOfNode[]): string {
  const title = lowerFirst(machine.title);
  const sameTitle = all.filter((one) => one.node === node && one.machine.title === machine.title);
  const key = machine.id.split('/')[0] ?? '';
  return `${node}: ${title}${sameTitle.length > 1 ? ` for ${key}` : ''}`;
}

/** The selected node and machine. */
export interface MachineRef {
  node: string;
  machine: string;
}

/**
 * Tells whether a machine belongs to a node or describes it, such as the health of the node as a load balancer sees
 * it.
 */
export function concernsNode({ node, machine }: MachineOfNode, id: string | null): boolean {
  return node === id || machine.id.split('/')[0] === id;
}

/** The first machine of a node, or otherwise the first one that describes it. */
export function firstMachineOf(all: readonly MachineOfNode[], id: string | null): MachineOfNode | undefined {
  return all.find(({ node }) => node === id) ?? all.find((entry) => concernsNode(entry, id));
}

/** The selected machine, or else the first one for the selected node, or else the first one of all. */
export function chooseMachine(
  all: readonly MachineOfNode[],
  selection: MachineRef | null,
  selectedNode: string | null,
): MachineOfNode | undefined {
  return (
    all.find(({ node, machine }) => node === selection?.node && machine.id === selection.machine) ??
    firstMachineOf(all, selectedNode) ??
    all[0]
  );
}

/** The machine that made the last transition within the first `events` events. */
export function lastTransitionedMachine(
  all: readonly MachineOfNode[],
  marks: readonly Mark[],
  events: number,
): MachineOfNode | undefined {
  const last = marks.findLast(({ event, moved }) => moved !== undefined && event <= events);
  if (!last) return undefined;
  return all.find(
    ({ node, machine }) => historyOf([last], { node, machine: machine.id, chart: machine.chart }).length > 0,
  );
}
