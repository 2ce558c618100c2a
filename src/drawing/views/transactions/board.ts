/**
 * Combines the snapshots of a coordinator and its participants into a *board*: a table of transactions and locks. Each
 * transaction books a *trip*. A *guest* is a lock holder or waiter that is not one of these transactions. Pure.
 */
import type {
  CoordinatorPicture,
  Hop,
  OpenTransaction,
  ParticipantPicture,
  Transactions,
} from '../../../nodes/commit/view';
import type { NodeSnapshot } from '../../../protocol/messages';

/**
 * The status of a transaction at a node, which selects its colour and icon. `calm`: making progress. `doubt`: in doubt,
 * having voted yes without learning the decision.
 */
export type CellStatus = 'none' | 'calm' | 'waits' | 'doubt' | 'blocked' | 'committed' | 'aborted';

export interface Cell {
  /** The status of the transaction at this node. */
  standing: CellStatus;
  says: string;
}

export interface TransactionRow {
  id: number;
  /** The database row that the transaction books. */
  row: number;
  /** The time at which it ended or began; −1 when unknown. */
  atUs: number;
  /** Only while a participant is blocked: the time of the first yes. */
  blockedSinceUs?: number;
  /** Only participants that are down wait for the decision, so no running node has a blocked lock. */
  isOnlyOnDisk?: true;
  /** The coordinator is down, and participants that had voted yes have decided the outcome among themselves. */
  isResolvedByPeers?: true;
  /** One cell per node, in the order of the board. */
  cells: readonly Cell[];
}

/** A holder of a lock or a waiter for it: one transaction, one guest, or several of either as a group. */
export interface Claimant {
  name: string;
  isGuest: boolean;
  count: number;
  standing: CellStatus;
}

export interface LockRow {
  row: number;
  /** One cell per participant: the owner of the lock first, then the waiting transactions. */
  cells: readonly (readonly Claimant[])[];
}

export interface Board {
  nodes: readonly { id: string; up: boolean }[];
  participants: readonly { id: string; up: boolean }[];
  transactions: readonly TransactionRow[];
  locks: readonly LockRow[];
  hasPreCommit: boolean;
  /** The messages of each transaction. */
  hops: ReadonlyMap<number, readonly Hop[]>;
}

type RoleData = CoordinatorPicture | ParticipantPicture;

/** The view data of a node, with its id and whether it is up. */
type NodeData<P extends RoleData = RoleData> = P & { id: string; up: boolean };

const NONE: Cell = { standing: 'none', says: '' };
const UNDECIDED: Cell = { standing: 'waits', says: 'no decision' };

const DECISION_NOT_SENT: Cell = { standing: 'waits', says: 'decided, not sent' };

const CELL_BY_STATE: Readonly<Partial<Record<OpenTransaction['mode'], Cell>>> = {
  asking: { standing: 'calm', says: 'requests votes' },
  preCommitting: { standing: 'calm', says: 'all voted yes' },
  finding: { standing: 'blocked', says: 'queries outcome' },
  working: { standing: 'calm', says: 'working' },
  preparing: { standing: 'calm', says: 'writes yes vote' },
  prepared: { standing: 'doubt', says: 'voted yes, waits' },
  ready: { standing: 'doubt', says: 'pre-committed' },
  leading: { standing: 'blocked', says: 'takes over' },
  pushing: { standing: 'blocked', says: 'takes over' },
  committing: { standing: 'calm', says: 'writes commit' },
  aborting: { standing: 'aborted', says: 'writes abort' },
  committed: { standing: 'committed', says: 'committed' },
  aborted: { standing: 'aborted', says: 'aborted' },
};

const GUEST = 'guest';

export const isDecision = ({ says }: Hop): boolean => says === 'commit' || says === 'abort';

/**
 * Builds the board; null when no node has data about transactions.
 * @param firstId the id of a transaction to list first
 */
export function boardOf(
  snapshots: readonly NodeSnapshot<Transactions>[],
  firstId: number | null = null,
): Board | null {
  const nodeData = snapshots.flatMap(({ id, up, picture }): NodeData[] =>
    picture === null ? [] : [{ ...picture, id, up }],
  );
  if (nodeData.length === 0) return null;
  const ranks = { coordinator: 0, participant: 1 };
  nodeData.sort((a, b) => ranks[a.role] - ranks[b.role]);
  const participants = nodeData.filter((one) => one.role === 'participant');
  const identityOf = ({ id, up }: NodeData) => ({ id, up });
  const hops = new Map(nodeData.flatMap((one) => (one.role === 'coordinator' ? (one.hops ?? []) : [])));
  return {
    nodes: nodeData.map(identityOf),
    participants: participants.map(identityOf),
    transactions: transactionsOf(nodeData, hops, firstId),
    locks: locksOf(participants),
    hasPreCommit: nodeData.some((one) => one.role === 'coordinator' && one.hasPreCommit),
    hops,
  };
}

/** The outcome that a node has confirmed, for a transaction that is too old to be in its list of ended ones. */
function confirmedBy(id: string, hops: readonly Hop[] = []): Cell {
  if (!hops.some(({ from, says }) => from === id && says === 'done')) return NONE;
  const decision = hops.find(({ to, says }) => to === id && (says === 'commit' || says === 'abort'));
  return (decision && CELL_BY_STATE[decision.says === 'commit' ? 'committed' : 'aborted']) ?? NONE;
}

function transactionsOf(
  nodeData: readonly NodeData[],
  hops: Board['hops'],
  firstId: number | null,
): TransactionRow[] {
  const rows = new Map<number, { row: number; atUs: number }>();
  const recordRow = (id: number, row: number, atUs: number): void => {
    const previous = rows.get(id);
    if (row >= 0 && (previous === undefined || previous.atUs < atUs)) rows.set(id, { row, atUs });
  };
  for (const { transactions, ended, log } of nodeData) {
    for (const { transaction, row, atUs } of [...ended, ...log]) recordRow(transaction, row, atUs);
    for (const { id, row, sinceUs } of transactions) recordRow(id, row, sinceUs);
  }
  const known = nodeData.map(cellsOf);
  const isCoordinatorDown = nodeData.some(({ role, up }) => role === 'coordinator' && !up);
  const all = [...rows].map(([id, { row, atUs }]): TransactionRow => {
    const cells = known.map(
      (states, i) => states.get(id) ?? confirmedBy(nodeData[i]?.id ?? '', hops.get(id)),
    );
    const decisions = (hops.get(id) ?? []).filter(isDecision);
    // A decision that left before the crash still arrives.
    const isStranded = (node: string): boolean =>
      isCoordinatorDown &&
      !decisions.some(
        ({ from, to, fate }) => from === nodeData[0]?.id && to === node && fate === 'on-its-way',
      );
    const blocked = nodeData.filter(
      (node, i) =>
        cells[i]?.standing === 'blocked' || (cells[i]?.standing === 'doubt' && isStranded(node.id)),
    );
    const isDecided = ({ standing }: Cell): boolean => standing === 'committed' || standing === 'aborted';
    const hasVotes = nodeData.some((one) => one.role === 'participant' && one.voted?.includes(id));
    const isAgreed = cells.slice(1).every((cell) => isDecided(cell) && cell.standing === cells[1]?.standing);
    if (isCoordinatorDown && hasVotes && cells[0] === NONE && isAgreed)
      return { id, row, atUs, isResolvedByPeers: true, cells: cells.with(0, UNDECIDED) };
    if (blocked.length === 0) return { id, row, atUs, cells };
    if (
      isCoordinatorDown &&
      isDecided(cells[0] ?? NONE) &&
      decisions.length === 0 &&
      !cells.slice(1).some(isDecided)
    )
      cells[0] = DECISION_NOT_SENT;
    const votes = nodeData.flatMap(({ log }) =>
      log.filter((one) => one.transaction === id && one.record === 'prepared'),
    );
    return {
      id,
      row,
      atUs,
      blockedSinceUs: Math.min(atUs, ...votes.map((vote) => vote.atUs)),
      ...(blocked.every(({ up }) => !up) && { isOnlyOnDisk: true }),
      cells: cells.map((cell, i) =>
        cell === NONE && nodeData[i]?.role === 'coordinator' ? UNDECIDED : cell,
      ),
    };
  });
  const rank = ({ id, blockedSinceUs, isResolvedByPeers }: TransactionRow): number =>
    id === firstId ? 0 : blockedSinceUs === undefined && !isResolvedByPeers ? 2 : 1;
  return all
    .filter(({ cells }) => cells.some((cell) => cell !== NONE))
    .sort((a, b) => rank(a) - rank(b) || b.id - a.id);
}

/** The state of each transaction at a node. */
function cellsOf(nodeData: NodeData): Map<number, Cell> {
  const { up, transactions, ended, log } = nodeData;
  const locks = nodeData.role === 'participant' ? nodeData.locks : [];
  const cells = new Map<number, Cell>();
  for (const { transaction, committed } of ended) {
    cells.set(transaction, CELL_BY_STATE[committed ? 'committed' : 'aborted'] ?? NONE);
  }
  for (const { id, mode, blocked, votes } of transactions) {
    const isCounting = mode === 'asking' && votes !== undefined && votes[0] > 0;
    const cell: Cell = isCounting
      ? { standing: 'calm', says: `${votes.join(' of ')} votes` }
      : (CELL_BY_STATE[mode] ?? NONE);
    const waits = mode === 'working' && locks.some(({ waiting }) => waiting.includes(id));
    if (waits) cells.set(id, { standing: 'waits', says: 'waits for lock' });
    else cells.set(id, blocked && cell.standing === 'doubt' ? { ...cell, standing: 'blocked' } : cell);
  }
  if (up) return cells;
  for (const { transaction, record } of log) {
    if (record === 'prepared') cells.set(transaction, { standing: 'blocked', says: 'voted yes' });
  }
  return cells;
}

function locksOf(participants: readonly NodeData<ParticipantPicture>[]): LockRow[] {
  const rows = new Set(participants.flatMap(({ locks }) => locks.map(({ row }) => row)));
  const cells = participants.map(cellsOf);
  return [...rows]
    .sort((a, b) => a - b)
    .map((row) => ({
      row,
      cells: participants.map(({ locks }, i) => {
        const lock = locks.find((one) => one.row === row);
        const claimant = (transactionId: number, standing?: CellStatus): Claimant => ({
          name: transactionId > 0 ? `trip ${transactionId}` : GUEST,
          isGuest: transactionId <= 0,
          count: 1,
          standing: standing ?? cells[i]?.get(transactionId)?.standing ?? 'calm',
        });
        if (lock === undefined || lock.holder === 0) return [];
        return [
          claimant(lock.holder),
          ...groupGuests(lock.waiting.map((transactionId) => claimant(transactionId, 'waits'))),
        ];
      }),
    }));
}

/** Combines consecutive guests in a queue into one group. */
function groupGuests(waiting: readonly Claimant[]): Claimant[] {
  const groups: Claimant[] = [];
  for (const one of waiting) {
    const last = groups.at(-1);
    if (last?.isGuest && one.isGuest) {
      last.count++;
      last.name = `${GUEST}s`;
    } else groups.push({ ...one });
  }
  return groups;
}

/**
 * The locks of a participant as one queue: the blocked locks, or else those held by transactions, or else the one with
 * the most waiters. Several holders are shown as a count, because naming one would hide the others.
 */
export function lockQueueAt({ locks }: Board, participant: number): Claimant[] {
  const all = locks.map(({ cells }) => cells[participant] ?? []).filter((queue) => queue.length > 0);
  const shown =
    [
      all.filter(([holder]) => holder?.standing === 'blocked'),
      all.filter(([holder]) => !holder?.isGuest),
      all.toSorted((a, b) => b.length - a.length).slice(0, 1),
    ].find((some) => some.length > 0) ?? [];
  const first = shown.at(0)?.at(0);
  if (!first || shown.length === 1) return shown.flat();
  const holder = { ...first, name: `${shown.length} trips`, count: shown.length };
  return [holder, ...shown.flatMap((queue) => queue.slice(1))];
}

/** The outcome of a transaction across all nodes. */
export function outcomeOf({
  cells,
  isResolvedByPeers,
}: TransactionRow): 'all booked' | 'none booked' | 'partly booked' | 'under way' {
  const statuses = new Set(cells.slice(isResolvedByPeers ? 1 : 0).map(({ standing }) => standing));
  statuses.delete('none');
  if (statuses.has('aborted')) return statuses.has('committed') ? 'partly booked' : 'none booked';
  return statuses.size === 1 && statuses.has('committed') ? 'all booked' : 'under way';
}
