/** Follows the cancellations that a node sends, and says where they end without stopping the work. */
import type { ModelNode } from '../../../kernel/model';
import type { ParamValues } from '../../../kernel/shared/params';
import { isCall, type Wire } from './wiring';

interface Sender {
  /** The switch with which the kind cancels its own calls, also those for a request that was cancelled. */
  param: string;
  /** Without one of these settings the switch does nothing. */
  needsOneOf: readonly string[];
}

const SENDERS: Readonly<Partial<Record<string, Sender>>> = {
  'traffic-source': { param: 'timeoutCancels', needsOneOf: ['timeoutMs'] },
  service: { param: 'downstreamCancels', needsOneOf: ['downstreamTimeout'] },
  'fan-out': { param: 'cancels', needsOneOf: ['partTimeoutMs', 'hedge'] },
};

function sends({ param, needsOneOf }: Sender, params: Readonly<ParamValues>): boolean {
  return params[param] === true && needsOneOf.some((name) => Boolean(params[name]));
}

/** The kinds of a lab's protocol have no table of needs. Those that forward name only the nodes that they call. */
function callsOf(node: ModelNode, wires: readonly Wire[]): Wire[] {
  return wires.filter((wire) => wire.from === node && (isCall(wire) || wire.need === undefined));
}

/** @param path the nodes that the cancellation has passed @returns the ends of sentences about its sender's switch */
function deadEnds(path: readonly ModelNode[], wires: readonly Wire[]): string[] {
  return callsOf(path[path.length - 1], wires).flatMap(({ name, to: [callee] }) => {
    const { kind, params } = callee;
    if (path.includes(callee)) return [];
    if (params.dropsCancelled === false)
      return `has no effect on ${name} while ${name}.dropsCancelled is false.`;
    if (params.dropsCancelled === true) return kind.onCancel ? [] : deadEnds([...path, callee], wires);
    if (!kind.onCancel)
      return `has no effect on ${name}: the kind ${kind.kind} neither stops cancelled work nor forwards the cancellation.`;
    const sender = SENDERS[kind.kind];
    const next = callsOf(callee, wires).at(0);
    // A callee that sends cancellations itself gets warnings of its own.
    if (!sender || !next || sends(sender, params)) return [];
    const missing = params[sender.param] === true ? sender.needsOneOf[0] : sender.param;
    return `does not reach ${next.name}: ${name} does not forward cancellations. Set ${name}.${missing}.`;
  });
}

export function ignoredCancellations(
  node: ModelNode,
  _own: readonly Wire[],
  wires: readonly Wire[],
): string[] {
  const sender = SENDERS[node.kind.kind];
  if (!sender || !sends(sender, node.params)) return [];
  return deadEnds([node], wires).map((end) => `{me}.${sender.param} ${end}`);
}
