/** Chooses the machine to show, and its name. */
import type { MachineView, Mark } from '../../../protocol/messages';
import { historyOf } from './history';
import { lowerFirst } from '../../../drawing/views/statechart/last-change';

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

/** The chosen machine, else one for the selected node, else the active one, else the first. */
export function chooseMachine(
  all: readonly MachineOfNode[],
  choice: MachineRef | null,
  selectedNode: string | null,
  active?: MachineOfNode,
): MachineOfNode | undefined {
  return (
    all.find(({ node, machine }) => node === choice?.node && machine.id === choice.machine) ??
    (active && concernsNode(active, selectedNode) ? active : firstMachineOf(all, selectedNode)) ??
    active ??
    all[0]
  );
}

/** Only so many of the latest marks are searched. */
const MAX_MARKS_SEARCHED = 200;

/**
 * The machine that made the last transition among the first `count` marks. One that has only gone back, like the loser
 * of an election, gives way to one that has moved on in the meantime.
 */
export function activeMachine(
  all: readonly MachineOfNode[],
  marks: readonly Mark[],
  count: number,
): MachineOfNode | undefined {
  const last = marks.findLastIndex(({ moved }, i) => i < count && moved !== undefined);
  const recent = marks.slice(Math.max(0, last - MAX_MARKS_SEARCHED), last + 1);
  const machines = all
    .flatMap((one) => {
      const { id, chart } = one.machine;
      const [latest, before] = historyOf(recent, { node: one.node, machine: id, chart }).reverse();
      if (!latest) return [];
      const leftUs = before?.change.from === latest.change.to ? before.change.atUs : null;
      return { one, event: latest.event ?? 0, atUs: latest.change.atUs, leftUs };
    })
    .sort((a, b) => b.event - a.event);
  const [first] = machines;
  const sinceUs = first?.leftUs ?? Infinity;
  return (machines.find(({ leftUs, atUs }) => leftUs === null && atUs >= sinceUs) ?? first)?.one;
}
