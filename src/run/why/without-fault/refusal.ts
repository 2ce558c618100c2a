/** Finds why a node itself rejected or failed a request, as opposed to passing on the failure of a callee. */
import type { ModelNode } from '../../../kernel/model';
import type { ServiceTables } from '../../../nodes/serving/operations';
import { neededRefs } from '../../../scenario/lacks';
import { NEEDS, TAKE_NO_REQUESTS } from '../../../scenario/needs';
import { isReason, type Cause } from '../cause';
import type { Followed } from '../scan';
import { arrivalOf } from '../trouble';
import type { Hop } from '../../trace/hop';
import type { Evidence } from './evidence';

type Reason = Omit<Cause, 'part'>;

/** Counters whose growth identifies a reason. */
const COUNTED = {
  failedHandshakes: 'noCertificate',
  withoutConnection: 'noConnection',
  unavailable: 'noQuorum',
  quorumsMissed: 'noQuorum',
  unknownKeys: 'noShard',
  droppedLate: 'droppedLate',
} as const;

/** A misconfiguration: the node cannot serve such a request, whatever its load. */
export function misfitOf(evidence: Evidence, node: ModelNode, hop: Hop | undefined): Cause | null {
  const { group: part, kind } = node;
  if (hop?.arrivedUs === null || evidence.hasCounted(node, 'requests.completed')) return null;
  if (hop) {
    const isPlain = ['read', 'write'].includes(hop.type);
    const isForeign = NEEDS[kind.kind]
      ? TAKE_NO_REQUESTS.includes(kind.kind) || (!isPlain && hop.end === 'failed' && kind.takes === 'data')
      : kind.takes === undefined && NEEDS[evidence.node(hop.from).kind.kind] !== undefined;
    if (isForeign) return { reason: 'foreign', part, what: kind.kind };
  }
  const empty = neededRefs(node).at(0);
  return empty === undefined ? null : { reason: 'noCallee', part, what: `${part}.${empty}` };
}

/** @param hop undefined when the request has not left its source */
export function refusalOf(evidence: Evidence, node: ModelNode, one: Followed, hop?: Hop): Reason {
  for (const { node: id, policy, to } of one.refusals.toReversed())
    if (id === node.id && isReason(policy)) return { reason: policy, others: [evidence.node(to).group] };
  const { queueCapacity, atOnce } = node.params;
  const isRefused = hop?.end === 'rejected';
  const crowded = isRefused && hop.answeredUs === hop.arrivedUs && arrivalOf(one, hop);
  const isFull = crowded && crowded.ahead >= Number(queueCapacity) && atOnce !== 0;
  const unserved = withoutServer(evidence, node, hop);
  return unserved ?? (isFull ? { reason: 'fullQueue', crowded } : ownReason(evidence, node, isRefused));
}

/** The reason when the node, or the group that it forwards requests to, has no leader or is not running. */
function withoutServer(evidence: Evidence, node: ModelNode, hop?: Hop): Reason | undefined {
  const wires = evidence.wiresFrom(node);
  for (const { name, to } of hop?.type === 'read' ? [] : wires) {
    const what = to[0].kind.narration?.leads?.mode;
    if (what === undefined) continue;
    if (!to.some((one) => evidence.modeOf(one) === what)) return { reason: 'noLeader', others: [name], what };
    if (to.includes(node) && evidence.modeOf(node) !== what)
      return { reason: 'notLeader', others: [name], what };
  }
  const gone = wires.find(({ to }) => to.every((one) => evidence.modeOf(one) === null));
  return gone && { reason: 'down', others: [gone.name] };
}

function ownReason(evidence: Evidence, node: ModelNode, isRefused: boolean): Reason {
  const { params, kind, tables } = node;
  const counted = Object.entries(COUNTED).find(([counter]) => evidence.hasCounted(node, counter));
  if (counted) return { reason: counted[1] };
  if (!isRefused) {
    const what = ['failureRatio', 'writeFailureRatio', 'hangRatio'].find((name) => Number(params[name]) > 0);
    if (what !== undefined && 'workers' in params) return { reason: 'setErrors', what };
    const hasDropped = ['dropped', 'timedOut'].some((end) => evidence.hasCounted(node, `requests.${end}`));
    if (Number(params.patienceMs) > 0 && hasDropped) return { reason: 'droppedLate' };
    const { operations = {} }: ServiceTables = tables ?? {};
    const ways = Object.values(operations).flat();
    return { reason: ways.some(({ fails }) => fails) ? 'failingOperations' : 'errors' };
  }
  const limit = `${Number(params.limiterWindowMs) / 1000} s`;
  if (params.limiter === true && evidence.hasCounted(node, 'refused'))
    return { reason: 'overLimit', what: String(params.limiterLimit), limit };
  if (params.sheds === true || params.adaptive === true) return { reason: 'sheds' };
  if (kind.takes === 'events') return { reason: 'backlog' };
  return { reason: 'healthyServers' in (kind.metrics ?? {}) ? 'noHealthyServer' : 'refuses' };
}
