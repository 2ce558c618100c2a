/** What a run has seen up to an event, for the search for a cause. */
import { diskOf, stateOf, type SeenNode, type SeenWorld } from '../../../kernel/index';
import { itemsOf, OWN_CLIENTS } from '../own-clients/state';
import { handlerLines } from '../own-node/probe';
import { replaysOf, type Replay } from '../own-node/replay';
import { OWN_NODE, type Dropped } from '../own-node/state';
import type { WorkloadName } from '../shared/rules';
import { workloads } from '../workloads/by-name';
import type { Op } from '../workloads/operation';
import { changesOf, type Change } from './changes';
import type { Errand, Memo, Passage, Role, Rooted, Spell, Timeout } from '../invariants/support/memo';
import { ownersOf } from './owners';
import { withAllAnswers } from '../invariants/support/review';

export interface Facts {
  /** The time of that event. */
  atUs: number;
  ids: readonly string[];
  ops: readonly Op[];
  /** Of the messages between nodes. */
  sendings: readonly Rooted[];
  passages: readonly Passage[];
  replies: readonly Passage[];
  spells: readonly Spell[];
  roles: readonly Role[];
  errands: readonly Errand[];
  timeouts: readonly Timeout[];
  /** The writes to the disks of the nodes and to the stores, in their order. */
  changes: readonly Change[];
  /** The errors of calls that nothing has caught, each with the operation for which the call was made. */
  dropped: readonly (Dropped & { node: string; op?: Op })[];
  /** The events of a node, and what its code would have said after each. */
  replayOf: (node: string) => Replay;
  /** The operation from which an event follows. */
  opOf: (event: number) => Op | undefined;
  /** The line of the handler of an operation; else 0. */
  handlerOf: (op: Op) => number;
  /** The lines of its `return` statements. */
  returnsOf: (op: Op) => number[];
}

function opsOf(node: SeenNode, memo: Memo): Op[] {
  const state = stateOf(node, OWN_CLIENTS);
  if (!state) return [];
  const ended = itemsOf(state.durable.ops);
  const all = withAllAnswers(ended, memo, workloads[node.params.workload as WorkloadName]);
  return [...(Array.isArray(all) ? all : ended), ...[...state.open.values()].map(({ op }) => op)];
}

/** @param last the operation with whose answer the facts end; else they end now */
export function factsOf(memo: Memo, { nodes, events, nowUs }: SeenWorld, last?: Op): Facts {
  const { event: until, atUs } = last && last.end !== 'none' ? last : { event: events, atUs: nowUs };
  const upTo = <T extends { event: number }>(all: readonly T[]): T[] =>
    all.filter(({ event }) => event <= until);
  const clients = nodes.flatMap((node) => stateOf(node, OWN_CLIENTS) ?? []).at(0);
  const ops = nodes.flatMap((node) => opsOf(node, memo));
  const errands = itemsOf(memo.errands);
  const owners = ownersOf(ops, errands, itemsOf(memo.sendings), itemsOf(memo.replies));
  const opOf = (event: number): Op | undefined => owners.get(event);
  const linesOf = (op: Op): number[] => {
    // All nodes that the clients ask run the same code, and the one that answered may be down.
    const state = [op.node, ...(clients?.ids ?? [])]
      .flatMap((id) => nodes.flatMap((node) => (node.id === id && stateOf(node, OWN_NODE)) || []))
      .at(0);
    return state ? handlerLines(state, op.ask.type) : [];
  };
  return {
    atUs,
    ids: nodes.flatMap(({ id, kind }) => (kind === OWN_NODE ? id : [])),
    ops,
    sendings: upTo(itemsOf(memo.sendings)),
    passages: itemsOf(memo.passages).filter(({ ended }) => ended <= until),
    replies: itemsOf(memo.replies),
    spells: upTo(memo.spells),
    roles: upTo(itemsOf(memo.roles)),
    errands,
    timeouts: itemsOf(memo.timeouts),
    changes: upTo(changesOf(nodes, itemsOf(memo.passages), opOf)),
    dropped: nodes.flatMap((node) =>
      (diskOf(node, OWN_NODE)?.dropped ?? [])
        .filter((one) => one.atUs <= atUs && one.line > 0)
        .map((one) => ({
          ...one,
          node: node.id,
          op: opOf(
            errands.find((errand) => errand.atUs === one.atUs && errand.node === node.id)?.event ?? -1,
          ),
        })),
    ),
    replayOf: replaysOf(nodes, until),
    opOf,
    handlerOf: (op) => linesOf(op).at(0) ?? 0,
    returnsOf: (op) => linesOf(op).slice(1),
  };
}
