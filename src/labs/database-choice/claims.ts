import type { Matrix } from '../../nodes/serving/view';
import type { Claims, RunView } from '../../scenario/types';
import { millis } from '../claim-words';

const MONEY = 'money-conserved';

/** The coins that each database has lost, in the order of the table. */
export function lostIn(run: RunView): number[] {
  return (run.picture<Matrix>('matrix').rows.at(-1)?.cells ?? []).map((cell) => Number(cell?.text));
}

export const claims: Claims = {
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
      held: many < single / 5 && join < many,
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
};
