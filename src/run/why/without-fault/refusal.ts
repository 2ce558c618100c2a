/** Why a node has ended a request badly by itself. */
import type { ModelNode } from '../../../kernel/model';
import type { ServiceTables } from '../../../nodes/serving/operations';
import { neededRefs } from '../../../scenario/lacks';
import { NEEDS, TAKE_NO_REQUESTS } from '../../../scenario/needs';
import type { Arrival, Followed } from '../scan';
import type { Hop } from '../../trace/hop';
import type { Cause, Evidence } from './evidence';

interface Refused {
  node: ModelNode;
  /** Undefined when the request has not left its source. */
  hop: Hop | undefined;
  arrival: Arrival | undefined;
  one: Followed;
}

const POLICIES: Readonly<Partial<Record<string, string>>> = {
  'circuit-breaker': 'the circuit breaker of {me} is open, because calls to {it} fail or are slow',
  bulkhead: 'the bulkhead of {me} for {it} is full',
  'rate-limit': '{me} limits the rate of its calls to {it}',
  throttle: '{me} throttles its calls, because {it} refuses many',
  deadline: 'their deadline has passed before {me} can call {it}',
};

/** Counters that name a reason. */
const COUNTED = {
  failedHandshakes: '{me} takes only callers with a certificate',
  withoutConnection: '{me} has no free connection',
  unavailable: '{me} reaches too few copies for a quorum',
  quorumsMissed: '{me} reaches too few copies for a quorum',
  unknownKeys: 'no shard behind {me} has their keys',
  droppedLate: '{me} drops them, because they have waited too long',
};

/** The node can do nothing with such a request, whatever its load. */
export function misfitOf(evidence: Evidence, node: ModelNode, hop: Hop | undefined): string | null {
  const { group, kind } = node;
  if (hop?.arrivedUs === null || evidence.hasCounted(node, 'requests.completed')) return null;
  if (hop) {
    const isPlain = ['read', 'write'].includes(hop.type);
    const isForeign = NEEDS[kind.kind]
      ? TAKE_NO_REQUESTS.includes(kind.kind) || (!isPlain && hop.end === 'failed' && kind.takes === 'data')
      : kind.takes === undefined && NEEDS[evidence.node(hop.from).kind.kind] !== undefined;
    if (isForeign) return `{${group}} is of kind ${kind.kind}, which does not understand them`;
  }
  const empty = neededRefs(node).at(0);
  return empty === undefined
    ? null
    : `{${group}} has nobody to send them to, because ${group}.${empty} is empty`;
}

export function refusalOf(evidence: Evidence, refused: Refused): Omit<Cause, 'part'> {
  const { node, hop, arrival, one } = refused;
  const { params } = node;
  const me = `{${node.group}}`;
  const held = one.refusals.findLast((each) => each.node === node.id && each.policy in POLICIES);
  const byPolicy =
    held &&
    POLICIES[held.policy]?.replace(/\{me\}|\{it\}/g, (who) =>
      who === '{me}' ? me : `{${evidence.node(held.to).group}}`,
    );
  if (byPolicy) return { says: byPolicy };
  const isAtDoor = hop?.end === 'rejected' && hop.answeredUs === hop.arrivedUs;
  const unserved = withoutServer(evidence, refused);
  if (unserved !== null) return { says: unserved };
  if (isAtDoor && arrival && arrival.ahead >= Number(params.queueCapacity) && params.atOnce !== 0)
    return { says: `{${node.group}} is overloaded, and its queue is full`, crowded: arrival };
  return { says: ownReason(evidence, node, hop?.end === 'rejected').replace('{me}', me) };
}

/** The node, or those that it passes requests to, have no leader or do not run. */
function withoutServer(evidence: Evidence, { node, hop }: Refused): string | null {
  const wires = evidence.wiresFrom(node);
  for (const { name, to } of hop?.type === 'read' ? [] : wires) {
    const mode = to[0].kind.tells?.leads?.mode;
    if (mode === undefined) continue;
    if (!to.some((one) => evidence.modeOf(one) === mode)) return `{${name}} has no ${mode}`;
    if (to.includes(node) && evidence.modeOf(node) !== mode)
      return `they go to members of {${name}} that are not its ${mode}`;
  }
  const gone = wires.find(({ to }) => to.every((one) => evidence.modeOf(one) === null));
  return gone ? `{${gone.name}} is not running` : null;
}

function ownReason(evidence: Evidence, node: ModelNode, isRefused: boolean): string {
  const { params, kind, tables } = node;
  const counted = Object.entries(COUNTED).find(([counter]) => evidence.hasCounted(node, counter));
  if (counted) return counted[1];
  if (!isRefused) {
    const ratio = ['failureRatio', 'writeFailureRatio', 'hangRatio'].find(
      (name) => 'workers' in params && Number(params[name]) > 0,
    );
    if (ratio !== undefined) return `{me} answers with errors, as its ${ratio} says`;
    if (
      Number(params.patienceMs) > 0 &&
      ['dropped', 'timedOut'].some((end) => evidence.hasCounted(node, `requests.${end}`))
    )
      return COUNTED.droppedLate;
    const { operations = {} }: ServiceTables = tables ?? {};
    const ways = Object.values(operations).flat();
    return `{me} answers with errors${ways.some(({ fails }) => fails) ? ', as its operations say' : ''}`;
  }
  if (params.limiter === true && evidence.hasCounted(node, 'refused'))
    return `they are over the rate limit of {me}, ${String(params.limiterLimit)} in ${Number(params.limiterWindowMs) / 1000} s`;
  if (params.sheds === true || params.adaptive === true) return '{me} is overloaded, and sheds load';
  if (kind.takes === 'events') return '{me} is full, because its messages are not taken fast enough';
  return 'healthyServers' in (kind.metrics ?? {})
    ? '{me} finds no healthy server'
    : '{me} does not accept them';
}
