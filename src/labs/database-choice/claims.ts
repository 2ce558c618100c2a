import type { Matrix } from '../../nodes/display/view';
import type { Claims, RunView } from '../../scenario/lab/types';
import { millis } from '../claim-words';
import { LIMITS } from './experiments';

const MONEY = 'money-conserved';

/** The coins that each database has lost, in the order of the table. */
export function lostIn(run: RunView): number[] {
  return (run.picture<Matrix>('matrix').rows.at(-1)?.cells ?? []).map((cell) => Number(cell?.text));
}

/** The round trips and rows of a task on the first database of the table. */
function costIn(run: RunView, task: string): { trips: number; rows: number } {
  const cell = run.picture<Matrix>('matrix').rows.find(({ title }) => title.includes(task))?.cells[0];
  return { trips: parseInt(cell?.text ?? ''), rows: parseInt(cell?.hint ?? '') };
}

/** The run completes a fifth more tasks than the one beside it. */
function hasMoreThroughput(run: RunView, other: RunView): { held: boolean; says: string } {
  const [own, instead] = [run, other].map((view) => Math.round(view.rate('requests.completed', 1, 5)));
  return {
    held: instead > 0 && own > 1.2 * instead,
    says: `Throughput was ${own} req/s, and ${instead} req/s in the other database.`,
  };
}

export const claims: Claims = {
  'find-by-field': (run, other) => {
    const { held, says } = hasMoreThroughput(run, other);
    const [indexed, scanned] = [run, other].map((view) => Math.round(view.mean('app.cityProfiles')));
    return {
      held: held && indexed < scanned,
      says: `${says} A query read ${indexed} profiles with the index, and ${scanned} without.`,
    };
  },
  'only-writes': (run, other) => {
    const { held, says } = hasMoreThroughput(run, other);
    const rowsRead = run.count('shard1.rowsRead') + other.count('shard1.rowsRead');
    return { held: held && rowsRead === 0, says };
  },
  'crash-between-writes': (run, other) => {
    const [relational, document, keyValue, wideColumn] = lostIn(run);
    return {
      held:
        relational + document === 0 &&
        keyValue > 0 &&
        wideColumn > 0 &&
        !run.held(MONEY) &&
        other.held(MONEY),
      says: `Coins lost: relational ${relational}, document ${document}, key-value ${keyValue}, wide-column ${wideColumn}. With transactions everywhere: ${lostIn(other).join(', ')}.`,
    };
  },
  'multi-get': (run, other) => {
    const [many, single] = [run, other].map((one) => one.quantile('app.friendsMs.keyValue', 0.5));
    const join = run.quantile('app.friendsMs.relational', 0.5);
    return {
      held: many < single / LIMITS.multiGetSpeedRatio && join < many,
      says: `Friends of friends took ${millis(single)} key by key, ${millis(many)} with multi-get, and ${millis(join)} with a join.`,
    };
  },
  'no-shard-key': (run, other) => {
    const [all, one] = [run, other].map((view) => view.quantile('app.ordersMs.document', 0.5, 3, 40));
    return {
      held: all > 1.5 * one,
      says: `Median latency of queries for orders was ${millis(all)}, instead of ${millis(one)} with the shard key.`,
    };
  },
  'unused-transactions': (run) => {
    const [relational, document] = lostIn(run);
    return {
      held: relational > 0 && document === 0,
      says: `The relational database lost ${relational} coins, the document database ${document}.`,
    };
  },
  'graph-traversal': (run, other) => {
    const [graph, join] = [run, other].map((view) => costIn(view, 'friends'));
    return {
      held:
        graph.trips === 1 &&
        join.trips === 1 &&
        graph.rows === LIMITS.adjacencyLists &&
        join.rows === LIMITS.joinRows,
      says: `The traversal read ${graph.rows} adjacency lists, and the join ${join.rows} rows.`,
    };
  },
  'unsorted-edges': (run, other) => {
    const [graph, sorted] = [run, other].map((view) => costIn(view, 'orders').rows);
    return {
      held: graph === LIMITS.unsortedRows && sorted === LIMITS.sortedRows,
      says: `The graph database read ${graph} orders, and the wide-column database ${sorted}.`,
    };
  },
  'inverted-index': (run, other) => {
    const [indexed, scanned] = [run, other].map((view) =>
      Math.round(view.count('shard1.rowsRead') / view.count('requests.completed')),
    );
    const [fast, slow] = [
      run.quantile('app.textMs.search', 0.5),
      other.quantile('app.textMs.relational', 0.5),
    ];
    return {
      held: indexed < scanned * LIMITS.indexRowsRatio && fast < slow,
      says: `A shard read ${indexed} rows for each search with the index, and ${scanned} without. The task took ${millis(fast)} and ${millis(slow)}.`,
    };
  },
  'not-yet-found': (run, other) => {
    const [missed, byScan] = [run, other].map((view) => view.count('app.missedPosts'));
    const searches = run.count('requests.completed');
    return {
      held: missed > searches / 2 && byScan === 0 && other.count('requests.completed') > 0,
      says: `${missed} of ${searches} searches of the index missed the new post, and ${byScan} scans did.`,
    };
  },
};
