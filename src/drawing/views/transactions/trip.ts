/** Chooses the transaction (a *trip* booking) to draw, and groups its messages (*hops*) into protocol rounds. Pure. */
import type { Hop } from '../../../nodes/commit/view';
import { isDecision, outcomeOf, type Board, type TransactionRow } from './board';

/** `pre` is pre-commit. `ask` is the termination protocol: a participant without a decision queries the others. */
export type RoundId = 'vote' | 'pre' | 'decide' | 'ask';

/** The messages of one round. A round without messages is one that the coordinator's crash prevented. */
export interface Round {
  id: RoundId;
  hops: readonly Hop[];
}

/** Aborts are typical when there are so many among so many recent transactions. */
const RECENT = { count: 7, aborts: 2 };

/**
 * A transaction that a fault has affected, or else the newest one with the typical outcome. Of several affected ones it
 * picks the newest, which is the one during which the coordinator crashed.
 * @param isSlowMotion the run is slow enough to watch a transaction in progress
 */
export function chooseTransaction(board: Board, isSlowMotion = false): TransactionRow | undefined {
  const { transactions, nodes } = board;
  const hopsOf = ({ id }: TransactionRow): readonly Hop[] => board.hops.get(id) ?? [];
  const trips = transactions.filter((trip) => hopsOf(trip).length > 0).sort((a, b) => b.id - a.id);
  const affected = [
    trips.filter((trip) => outcomeOf(trip) === 'partly booked'),
    trips.filter(({ blockedSinceUs }) => blockedSinceUs !== undefined),
    trips.filter((trip) => !nodes.at(0)?.up && hopsOf(trip).some(({ says }) => says === 'ask')),
  ].find((some) => some.length > 0);
  if (affected) return affected.at(0);
  const isOver = (trip: TransactionRow): boolean =>
    outcomeOf(trip) !== 'under way' &&
    trip.cells.every(({ standing }) => ['none', 'committed', 'aborted'].includes(standing)) &&
    hopsOf(trip).every(({ fate }) => fate !== 'on-its-way');
  const inProgress = isSlowMotion ? trips.findLast((trip) => !isOver(trip)) : undefined;
  const recent = trips.filter(isOver).slice(0, RECENT.count);
  const committed = recent.filter((trip) => outcomeOf(trip) === 'all booked');
  const aborted = recent.filter((trip) => !committed.includes(trip));
  const typical = aborted.length >= RECENT.aborts || committed.length === 0 ? aborted : committed;
  return inProgress ?? typical.at(0) ?? trips.at(-1);
}

function roundOf({ from, to, says }: Hop, coordinator: string): RoundId {
  if ((from !== coordinator && to !== coordinator) || ['ask', 'unsure', 'lost'].includes(says)) return 'ask';
  if (says === 'preCommit' || says === 'ready') return 'pre';
  return ['commit', 'abort', 'done'].includes(says) ? 'decide' : 'vote';
}

/** All waiting participants send the same queries, so only those of the first one are shown. */
function isShown(hop: Hop, coordinator: string, querier: string | undefined): boolean {
  const { from, to, says, fate } = hop;
  if (says === 'done') return fate !== 'lost' || querier === undefined;
  if (roundOf(hop, coordinator) !== 'ask' || isDecision(hop)) return true;
  return says === 'ask' || says === 'preCommit' ? from === querier : to === querier;
}

/** The rounds in chronological order. Within a round, messages are grouped by type and then ordered by column. */
export function roundsOf({ nodes, hops: all, hasPreCommit }: Board, { id }: TransactionRow): Round[] {
  const columns = nodes.map((node) => node.id);
  const [coordinator = ''] = columns;
  const allHops = all.get(id) ?? [];
  const querier = allHops.find(({ says }) => says === 'ask')?.from;
  const shown = allHops.filter((hop) => isShown(hop, coordinator, querier));
  const rightmostColumn = ({ from, to }: Hop): number => Math.max(columns.indexOf(from), columns.indexOf(to));
  const rounds = [...new Set(shown.map((hop) => roundOf(hop, coordinator)))].map((round): Round => {
    const hops = shown.filter((hop) => roundOf(hop, coordinator) === round);
    const typeOrder = (hop: Hop): number => hops.findIndex(({ says }) => says === hop.says);
    return {
      id: round,
      hops: hops.toSorted((a, b) => typeOrder(a) - typeOrder(b) || rightmostColumn(a) - rightmostColumn(b)),
    };
  });
  const has = (round: RoundId): boolean => rounds.some((one) => one.id === round);
  if (nodes.at(0)?.up || has('decide')) return rounds;
  const unsent: RoundId[] = hasPreCommit && !has('pre') ? ['pre', 'decide'] : ['decide'];
  const missing = unsent.map((round): Round => ({ id: round, hops: [] }));
  return rounds.toSpliced(rounds.length - Number(rounds.at(-1)?.id === 'ask'), 0, ...missing);
}

/** The outcome of the termination protocol, from the messages of the `ask` round. */
export function terminationOutcomeOf(
  { hops }: Round,
  hasPreCommit: boolean,
): { says: string; isSolved: boolean } {
  const querier = hops.at(0)?.from;
  const decision = hops.find(isDecision);
  if (!decision) {
    const isStuck = !hasPreCommit && hops.some(({ says }) => says === 'unsure');
    return { says: isStuck ? 'No peer knows, so all must wait' : '', isSolved: false };
  }
  if (!hasPreCommit || decision.from !== querier)
    return { says: `${decision.from} knows the outcome`, isSolved: true };
  const who = decision.says === 'commit' ? 'One' : 'Nobody';
  return { says: `${who} is pre-committed, so ${decision.says} is safe`, isSolved: true };
}
