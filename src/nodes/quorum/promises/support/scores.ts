/** The answers to clients of stores, counted for each store and client, during partitions and outside of them. */
import type { SeenNode, SeenWorld } from '../../../../kernel/kinds';
import { logItem } from '../../../../kernel/plain';
import type { ClientOperation, OperationRecord } from '../../../serving/client-history';
import {
  contradicted,
  createRegisterTold,
  replacedBefore,
  type RegisterTold,
} from '../../../../patterns/linearizability/index';
import { operationsOf } from '../../../serving/promises/support/histories';
import { diskOf, historyOf } from './quorum';

/** Operations of a client by their results. */
export interface Tally {
  /** The store that the client uses. */
  store: string;
  asked: number;
  answered: number;
  /** Operations that overlapped with a partition of the store. */
  askedSplit: number;
  answeredSplit: number;
}

export interface StoreScore {
  /**
   * Some links between its nodes are cut now. The other fields have the time since then, and the time of the last
   * partition's end.
   */
  split: boolean;
  splitSinceUs: number;
  splitUntilUs: number;
  /** For each key, the answers without the mark *possibly old*. */
  registers: Map<number, RegisterTold>;
  /** Number of unmarked answers that contradict earlier ones, and the first of them in words. */
  anomalies: number;
  firstAnomaly: string;
  /** The values that contradict each other in the first anomaly. */
  firstValues: readonly (number | string)[];
  /** Number of marked answers, and the number of them that were really old. */
  marked: number;
  markedOld: number;
  /** Number of keys with conflicting versions that its nodes have found, and the number of settled ones. */
  conflicts: number;
  settled: number;
}

export interface Scores {
  /** For each client, the part of its history that has been counted. */
  counted: Map<string, number>;
  clients: Map<string, Tally>;
  stores: Map<string, StoreScore>;
  /** Keys with deletes. For them, an empty answer can be correct at any time. */
  deleted: Set<number>;
}

export function createScores(): Scores {
  return { counted: new Map(), clients: new Map(), stores: new Map(), deleted: new Set() };
}

/** Counts the answers since the last call. */
export function countTold(scores: Scores, world: SeenWorld): void {
  // A read may see a delete before the client of the delete has its answer.
  for (const node of world.nodes)
    for (const open of historyOf(node)?.open ?? []) noteDelete(scores, open?.operation);
  for (const node of world.nodes) {
    const history = historyOf(node)?.history;
    if (history === undefined) continue;
    const from = scores.counted.get(node.id) ?? 0;
    if (from === history.length) continue;
    scores.counted.set(node.id, history.length);
    const group = groupAsked(world, node);
    const store = storeOf(scores, world, group);
    const tally = tallyOf(scores, node.id, group);
    for (let i = from; i < history.length; i++) {
      const record = logItem(history, i);
      noteDelete(scores, record?.operation);
      if (record) count(tally, store, record, scores.deleted);
    }
  }
}

function noteDelete({ deleted }: Scores, operation: ClientOperation | undefined): void {
  if (operation?.kind === 'delete') deleted.add(operation.key);
}

/** The group of the nodes that a client uses. */
export function groupAsked(world: SeenWorld, client: SeenNode): string {
  const to = String(client.params.to);
  const found = world.nodes.find(({ id }) => id === to);
  return found === undefined ? to : String(found.params.group);
}

/** Nodes of a store. */
export function nodesOfStore(world: SeenWorld, group: string): SeenNode[] {
  return world.nodes.filter((node) => node.params.group === group && diskOf(node) !== null);
}

function tallyOf({ clients }: Scores, id: string, store: string): Tally {
  let tally = clients.get(id);
  if (tally === undefined)
    clients.set(id, (tally = { store, asked: 0, answered: 0, askedSplit: 0, answeredSplit: 0 }));
  return tally;
}

function storeOf({ stores }: Scores, world: SeenWorld, group: string): StoreScore {
  let store = stores.get(group);
  if (store === undefined)
    stores.set(
      group,
      (store = {
        split: false,
        splitSinceUs: -1,
        splitUntilUs: -1,
        registers: new Map<number, RegisterTold>(),
        anomalies: 0,
        firstAnomaly: '',
        firstValues: [],
        marked: 0,
        markedOld: 0,
        conflicts: 0,
        settled: 0,
      }),
    );
  const split = isSplit(world, group);
  if (split && !store.split) store.splitSinceUs = world.nowUs;
  if (!split && store.split) store.splitUntilUs = world.nowUs;
  store.split = split;
  const disks = nodesOfStore(world, group).flatMap((node) => diskOf(node) ?? []);
  store.conflicts = disks.reduce((sum, disk) => sum + disk.conflictsFound, 0);
  store.settled = disks.reduce((sum, disk) => sum + disk.conflictsSettled, 0);
  return store;
}

/** Tells whether a link between two nodes of a store is cut. */
function isSplit(world: SeenWorld, group: string): boolean {
  const isOfStore = (index: number): boolean => world.nodes[index].params.group === group;
  return world.links.some(
    ({ from, to, rules }) => rules.some(({ kind }) => kind === 'cut') && isOfStore(from) && isOfStore(to),
  );
}

function count(tally: Tally, store: StoreScore, record: OperationRecord, deleted: ReadonlySet<number>): void {
  const good = record.outcome === 'ok';
  tally.asked++;
  tally.answered += Number(good);
  if (store.split || record.invokedUs < store.splitUntilUs) {
    tally.askedSplit++;
    tally.answeredSplit += Number(good);
  }
  // Operations without an effect are ignored, and so are reads without an answer.
  const { kind } = record.operation;
  if (!good && (record.outcome !== 'unknown' || (kind !== 'write' && kind !== 'delete'))) return;
  // After several deletes a key is always empty, so it is unknown which delete a reader has seen.
  const foundNothing = kind === 'read' && record.result?.value === null;
  if (!foundNothing || !deleted.has(record.operation.key)) judge(store, record);
}

/** The value of a register before its first write. */
const NOTHING = 0;

function judge(store: StoreScore, record: OperationRecord): void {
  const { operation, result, invokedUs, returnedUs, client } = record;
  const { key } = operation;
  let register = store.registers.get(key);
  if (register === undefined) store.registers.set(key, (register = createRegisterTold(NOTHING)));
  const value = operation.kind === 'read' ? (result?.value ?? NOTHING) : writtenBy(operation);
  if (result?.maybeOld) {
    store.marked++;
    store.markedOld += Number(isOld(register, value, invokedUs));
    return;
  }
  if (typeof value === 'object') {
    noteAnomaly(
      store,
      `${client} was told two values of key ${String(key)} at once: ${value.join(' and ')}.`,
      value,
    );
    return;
  }
  const other = contradicted(register, value, invokedUs, returnedUs);
  if (other === null) return;
  const held = (one: number | string): string =>
    typeof one === 'string' ? 'a delete' : one === NOTHING ? 'nothing' : String(one);
  noteAnomaly(
    store,
    `${client} was told that key ${String(key)} holds ${held(value)}, after ${held(other)} had taken its place.`,
    [value, other],
  );
}

/** The unique value of an operation in a register. */
function writtenBy(operation: Exclude<ClientOperation, { kind: 'read' }>): number | string {
  return operation.kind === 'delete' ? `delete ${String(operation.value)}` : operation.value;
}

/** The times at which clients asked for the writes of these values. */
export function timesOfWrites({ nodes }: SeenWorld, values: StoreScore['firstValues']): number[] {
  return nodes
    .flatMap((node) => historyOf(node) ?? [])
    .flatMap((history) => operationsOf(history))
    .flatMap(({ record: { operation, invokedUs } }) =>
      operation.kind !== 'read' && values.includes(writtenBy(operation)) ? invokedUs : [],
    );
}

function noteAnomaly(store: StoreScore, says: string, values: StoreScore['firstValues']): void {
  if (store.anomalies++ === 0) store.firstValues = [...values];
  store.firstAnomaly ||= says;
}

/**
 * Tells whether the value of a marked answer had already been replaced. Such an answer does not contradict later
 * ones.
 */
function isOld(register: RegisterTold, value: number | string | readonly number[], askedUs: number): boolean {
  const [one] = typeof value === 'object' ? value : [value];
  return replacedBefore(register, one, askedUs) !== null;
}
