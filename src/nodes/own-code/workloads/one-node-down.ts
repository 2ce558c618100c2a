/** What a replicated store must still do while one node is down, and nothing else has failed. */
import { US_PER_S } from '../../../kernel/index';
import { RECOVERY_US, TIMEOUT_US } from '../shared/rules';
import { firstOf } from './history';
import { isServed, seconds, type Finding, type History, type Op } from './operation';

/** So many requests without a single response are no accident. */
const ENOUGH = 8;
/** Long enough for several elections, even with timeouts of a few seconds. */
const FAILOVER_US = 6 * US_PER_S;

/** The requests that the other nodes got from some time after the crash, and for which they had their whole timeout. */
function requestsAfter(waitUs: number, { ops, firstCrash }: History): Op[] {
  if (!firstCrash) return [];
  const { node, fromUs, untilUs } = firstCrash;
  return ops
    .filter((op) => op.node !== node && op.askedUs >= fromUs + waitUs && op.askedUs + TIMEOUT_US <= untilUs)
    .sort((a, b) => a.askedUs - b.askedUs);
}

function unserved(ops: readonly Op[], what: string, rule: string, { firstCrash }: History): Finding | null {
  if (!firstCrash || ops.length < ENOUGH) return null;
  // A response after the restart does not show that the others can do without that node.
  if (ops.some((op) => isServed(op) && op.atUs <= firstCrash.untilUs)) return null;
  const [first, last] = [ops[0], ops[ops.length - 1]];
  return {
    says: `While only ${firstCrash.node} was down, the other nodes served none of the ${ops.length} ${what} from ${seconds(first.askedUs)} to ${seconds(last.askedUs)}. ${rule}`,
    nodes: [last.node, firstCrash.node],
    ops: [last],
    symptom: 'unavailable',
  };
}

/**
 * The register may have no leader, not even one for each key. Nodes that ask each other, but wait for all, have none:
 * their requests may time out during a fault.
 */
export function needsOneNode(history: History): Finding | null {
  const { ids, firstCrash, haveTalked } = history;
  const [ops, others] = [requestsAfter(RECOVERY_US, history), ids.filter((id) => id !== firstCrash?.node)];
  return firstOf(new Set(ops.map(({ ask }) => ask.key)), (key) => {
    const ofKey = ops.filter(({ ask }) => ask.key === key);
    const rule = `They sent each other nothing, so ${firstCrash?.node} is a leader. The task allows none.`;
    const finding = unserved(ofKey, `requests for key ${key}`, rule, history);
    // The first requests for a key overlap with the last ones for the key before.
    const [middle, last] = [ofKey[ofKey.length >> 1], ofKey[ofKey.length - 1]];
    return finding && !haveTalked(others, middle.askedUs, last.askedUs) ? finding : null;
  });
}

/** A majority must elect a leader and commit. */
export function noFailover(history: History): Finding | null {
  const { firstCrash } = history;
  const ops = requestsAfter(0, history);
  const last = ops.at(-1);
  if (!firstCrash || !last || last.askedUs + TIMEOUT_US < firstCrash.fromUs + FAILOVER_US) return null;
  return unserved(ops, 'requests', 'A majority must be enough.', history);
}
