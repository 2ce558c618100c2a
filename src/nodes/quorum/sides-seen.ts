/** What the users on each side of a store were last told about one key. For stores that detect partitions. */
import { diskOf, stateOf, type SeenNode } from '../../kernel/index';
import type { OperationRecord } from '../serving/client-history';
import type { Watched } from '../serving/insides/contract';
import { QUORUM_NODE, STORE_CLIENT } from './kinds';
import { KEY } from './read-seen';

export interface Side {
  client: string;
  /** The node that it asks. */
  server: string;
  /** Its last operation on the key with a good answer, and the values of that. */
  last: OperationRecord | undefined;
  values: readonly number[];
  /** A later value that was confirmed, and that this side should have shown or cannot get. */
  newer: number | undefined;
  /** Its last operation on any key has failed. */
  isRefused: boolean;
}

/** So many of the last operations of each client are looked at. */
const LOOKED_BACK = 200;

export function detectsSplits({ params }: SeenNode): boolean {
  return Object.hasOwn(params, 'whenSplit') && params.whenSplit !== 'unaware';
}

export function isSplit(node: SeenNode): boolean {
  return (stateOf(node, QUORUM_NODE)?.split?.standing ?? 'whole') !== 'whole';
}

function valuesOf(record: OperationRecord | undefined): number[] {
  return [record?.result?.value ?? []].flat();
}

const newestIn = (record: OperationRecord | undefined): number => Math.max(0, ...valuesOf(record));

/** @param store the group of its nodes */
export function sidesOf({ world, named }: Watched, store: unknown): Side[] {
  const all = world.nodes.flatMap((node) => {
    const history = diskOf(node, STORE_CLIENT)?.history;
    const server = history && named(String(node.params.to)).at(0);
    if (!history || !server || server.params.group !== store) return [];
    const ended = history.items.slice(Math.max(0, history.length - LOOKED_BACK), history.length);
    const told = ended.filter(({ operation, outcome }) => operation.key === KEY && outcome === 'ok');
    return [{ client: node.id, server, told, isRefused: (ended.at(-1)?.outcome ?? 'ok') !== 'ok' }];
  });
  const writes = all.flatMap(({ told }) => told.filter(({ operation }) => operation.kind === 'write'));
  const sides = all.map(({ client, server, told, isRefused }): Side => {
    const last = told.at(-1);
    // Values are the numbers of their requests, so they grow with time.
    const shown = writes.find((one) => newestIn(one) === newestIn(last));
    const missed = writes.filter(
      (one) =>
        newestIn(one) > newestIn(last) &&
        (isSplit(server) || (one.endedUs < (last?.invokedUs ?? 0) && one.invokedUs > (shown?.endedUs ?? 0))),
    );
    const newer = missed.length > 0 ? Math.max(...missed.map(newestIn)) : undefined;
    return { client, server: server.id, last, values: valuesOf(last), newer, isRefused };
  });
  if (sides.some(({ newer, isRefused }) => newer !== undefined || isRefused)) return sides;
  // A side that has not asked since the last write does not disagree, so both are shown at the last value that both know.
  return sides.map((side, i) => {
    const isCommon = (record: OperationRecord): boolean =>
      all.every(({ told }) => told.some((one) => newestIn(one) === newestIn(record)));
    const last = all[i].told.findLast(isCommon) ?? side.last;
    return { ...side, last, values: valuesOf(last) };
  });
}
