/**
 * The `kill` fault. The process is dead but its machine still runs, so open calls to it are reset and new connections
 * are refused. Rules [K-L12] … in `SPEC.md`.
 */
import type { Call } from '../calls/call-record';
import type { SeenNode } from '../node/kinds';
import type { Message } from '../network/message';
import { DEFAULT_BYTES, putOnLink, forEachInFlight } from '../network/network';
import type { Simulation } from '../simulation';
import { UNREACHABLE_US, targetIndex } from '../calls/targets';
import type { SimNode } from '../world';

type AttemptRef = Pick<Message, 'type' | 'call' | 'callSlot' | 'attempt' | 'request'>;

/** Tells whether the process is killed while its machine still responds. A crash silences the machine too. */
export function isKilled({ present, kills, crashes }: SeenNode): boolean {
  return present && kills > 0 && kills === crashes;
}

/** Closes the connections of a node that is about to be killed. */
export function closeConnections(sim: Simulation, node: SimNode): void {
  sim.kindOf(node).onKill?.(sim.enter(node), node.state);
  // A request in flight fails when it arrives, and a response in flight is still delivered.
  const inFlight = new Set<string>();
  forEachInFlight(sim, ({ role, from, to, call, attempt }) => {
    if (role !== 'note') inFlight.add([role === 'reply' ? to : from, call, attempt].join());
  });
  for (const caller of sim.world.nodes) {
    for (const call of caller.calls) {
      const { id, slot, type, request } = call;
      for (const attempt of openAttempts(call)) {
        if (targetIndex(sim, call, attempt) !== node.index) continue;
        if (inFlight.has([caller.id, id, attempt].join())) continue;
        sendConnectionError(
          sim,
          node,
          caller,
          { type, call: id, callSlot: slot, attempt, request },
          'reset',
          0,
        );
      }
    }
  }
}

function openAttempts({ id, key, open }: Call): number[] {
  if (id === 0) return [];
  return key === '' ? [1] : open.map(({ number }) => number);
}

/** Drops a message that arrives at a node that is down. The caller of a killed process gets a connection error. */
export function dropAtDownNode(sim: Simulation, node: SimNode, message: Message): void {
  sim.drop(message, 'down');
  if (!isKilled(node) || message.role === 'note' || message.role === 'reply') return;
  const { sentAtUs, from } = message;
  // Over a link without latency, a caller that retries at once would keep simulated time from advancing.
  const extraUs = sentAtUs === sim.world.nowUs ? UNREACHABLE_US : 0;
  sendConnectionError(
    sim,
    node,
    sim.node(from),
    message,
    sentAtUs < node.sinceUs ? 'reset' : 'refused',
    extraUs,
  );
}

function sendConnectionError(
  sim: Simulation,
  node: SimNode,
  caller: SimNode,
  { type, call, callSlot, attempt, request }: AttemptRef,
  connection: Message['connection'],
  extraUs: number,
): void {
  const index = sim.model.linkMatrix[node.index * sim.model.nodes.length + caller.index];
  if (index < 0) return;
  const link = sim.world.links[index];
  const message: Message = {
    $shared: true,
    number: ++link.sent,
    link: index,
    from: node.id,
    to: caller.id,
    type,
    role: 'reply',
    status: 'failed',
    body: null,
    call,
    callSlot,
    attempt,
    request,
    hops: 0,
    sentAtUs: sim.world.nowUs,
    deadlineUs: 0,
    bytes: DEFAULT_BYTES,
    connection,
  };
  putOnLink(sim, link, message, extraUs);
}
