/** Requests: the router chooses a node for each request, and counts the failures of the node. */
import { isCancelledByCaller, isGood, US_PER_MS, type Ended } from '../../../kernel/index';
import {
  capacityOf,
  firstThatTakes,
  holdersOf,
  operationsPerLookup,
} from '../../../patterns/consistent-hashing/index';
import { finishLookup, queueLookup } from '../../toolkit/in-turn';
import { counted } from '../../wording/phrases';
import type { RouterMessages, RouterRequest } from '../messages';
import { rearrange } from './arrange';
import { keyName } from './layout';
import type { HashRouterState, RouterContext, RouterNode } from './state';

/** The key of the policies for calls to nodes. */
export const NODE = 'node';
/** A request without an answer counts as lost this long after its caller has given up. */
const LOST_AFTER_US = 5000 * US_PER_MS;

/** The key of a request; 0 for a request without a key. */
function keyOf({ body }: RouterRequest): number {
  return body?.key ?? 0;
}

function lookupUs({ params }: RouterContext, { layout }: HashRouterState): number {
  return operationsPerLookup(layout.placement, params.clusterSize) * params.operationMs * US_PER_MS;
}

export function take(ctx: RouterContext, state: HashRouterState, message: RouterRequest): void {
  if (ctx.params.operationMs === 0) passOn(ctx, state, message);
  else queueLookup(ctx, state.lookups, message, lookupUs(ctx, state));
}

export function endLookup(ctx: RouterContext, state: HashRouterState): void {
  passOn(ctx, state, finishLookup(ctx, state.lookups, lookupUs(ctx, state)));
}

/** Forwards a request to the node that the placement rules choose for its key. */
function passOn(ctx: RouterContext, state: HashRouterState, message: RouterRequest): void {
  giveUpLost(ctx, state);
  const key = keyOf(message);
  const { layout } = state;
  const place = placeFor(ctx, state, key, message.type === 'write');
  const node = state.nodes.find(({ id }) => id === layout.ids[place]);
  if (node === undefined) {
    ctx.explain?.(
      message.request,
      'rejected',
      `{${ctx.id}} rejects the request: no node is available for key ${key}.`,
    );
    ctx.reply(message, 'rejected');
    return;
  }
  ctx.explain?.(
    message.request,
    'routed',
    `{${ctx.id}} sends key ${key} to {${node.id}}: ${reasonFor(ctx, state, key, place)}.`,
  );
  node.inFlight++;
  ctx.gauge('inFlight', ++state.inFlight);
  if (place !== layout.owners[key] && key < layout.owners.length) ctx.count('passedOver');
  const call = send(ctx, node.id, message);
  if (ctx.params.nodeTimeoutMs === 0 && ctx.params.bound === 'inFlight' && message.deadlineUs > 0)
    state.untimed.push({ call, lostAtUs: message.deadlineUs + LOST_AFTER_US });
  if (message.type === 'write') forgetCopies(ctx, state, key, node.id);
}

/** Without a timeout a lost request never ends, and its node would seem busy for ever. */
function giveUpLost(ctx: RouterContext, { untimed }: HashRouterState): void {
  while (untimed.length > 0 && untimed[0].lostAtUs <= ctx.nowUs) ctx.cancelCall(untimed.splice(0, 1)[0].call);
}

/** Sends a request to a node. Caches are to ask their database, so they get reads and writes under other types. */
function send(ctx: RouterContext, to: string, message: RouterRequest): number {
  const options = { policies: NODE, serving: message, data: message };
  const toCache = ctx.params.nodesAre === 'caches';
  if (toCache && message.type === 'read') return ctx.call(to, 'readThrough', message.body, options);
  if (toCache && message.type === 'write') return ctx.call(to, 'writeThrough', message.body, options);
  return ctx.call(to, message.type, message.body, options);
}

/** The place of the node for a request; −1 when there is no node. */
function placeFor(ctx: RouterContext, state: HashRouterState, key: number, writes: boolean): number {
  const { bound, loadFactor, copies, nextPoints } = ctx.params;
  const { layout, nodes } = state;
  const { placement, ids, owners } = layout;
  if (bound === 'inFlight') {
    const capacity = capacityOf(loadFactor, totalInFlight(state) + 1, ids.length);
    const loads = ids.map((id) => nodes.find((node) => node.id === id)?.inFlight ?? 0);
    return firstThatTakes(placement, keyName(key), (place) => loads[place] < capacity);
  }
  if (bound === 'keys' && key < owners.length) return owners[key];
  const holders = holdersOf(placement, keyName(key), bound === 'none' ? copies : 1, nextPoints);
  if (holders.length === 0) return -1;
  return writes || holders.length === 1 ? holders[0] : holders[ctx.below('copies', holders.length)];
}

/** After a write to the owner of a key, the other caches with a copy of the key delete it. */
function forgetCopies(ctx: RouterContext, { layout }: HashRouterState, key: number, owner: string): void {
  const { copies, nextPoints, nodesAre, bound } = ctx.params;
  if (copies === 1 || nodesAre !== 'caches' || bound !== 'none') return;
  const holders = new Set(holdersOf(layout.placement, keyName(key), copies, nextPoints));
  for (const place of holders) {
    const id = layout.ids[place];
    if (id !== owner) ctx.call(id, 'delete', { key }, { policies: NODE, control: true });
  }
}

/** The number of requests in flight at the present nodes. The bound is a multiple of their mean load. */
function totalInFlight({ nodes }: HashRouterState): number {
  let total = 0;
  for (const { inFlight } of nodes) total += inFlight;
  return total;
}

/** A call to a node has ended. */
export function endRequest(ctx: RouterContext, state: HashRouterState, end: Ended<RouterMessages>): void {
  if (end.data === null || end.data === undefined) return;
  const message = end.data as RouterRequest;
  const node = state.nodes.find(({ id }) => id === end.to);
  ctx.gauge('inFlight', --state.inFlight);
  if (node === undefined) endDeparted(state, end.to);
  else {
    node.inFlight--;
    if (end.status !== 'cancelled') judge(ctx, state, node, isGood(end.status));
  }
  if (isGood(end.status)) noteWarm(ctx, state, message, end);
  if (end.status === 'cancelled') ctx.abandon(message, isCancelledByCaller(end) ? 'cancelled' : 'dropped');
  else ctx.reply(message, end.status, end.answer);
}

/** A call to a node that has left the group has ended. */
function endDeparted({ departed }: HashRouterState, id: string): void {
  const left = (departed.get(id) ?? 0) - 1;
  if (left > 0) departed.set(id, left);
  else departed.delete(id);
}

/** Notes that the owner of a key has served the key, and counts the reads that caches have answered. */
function noteWarm(
  ctx: RouterContext,
  { layout, cold }: HashRouterState,
  message: RouterRequest,
  end: Ended<RouterMessages>,
): void {
  const key = keyOf(message);
  if (layout.ids[layout.owners[key]] === end.to) cold[key] = 0;
  const hit = end.answer?.hit;
  if (hit === undefined || end.type === 'write' || end.type === 'writeThrough') return;
  ctx.count('lookups');
  if (hit) ctx.count('hits');
}

/** Counts failures in a row, and ejects a node that has too many. */
function judge(ctx: RouterContext, state: HashRouterState, node: RouterNode, good: boolean): void {
  const { ejectAfter, retryAfterMs } = ctx.params;
  node.failures = good ? 0 : node.failures + 1;
  if (ejectAfter === 0 || node.failures < ejectAfter || node.ejectedUntilUs > 0) return;
  node.failures = 0;
  node.ejectedUntilUs = ctx.nowUs + retryAfterMs * US_PER_MS;
  ctx.setTimer('retry', retryAfterMs * US_PER_MS, node.id);
  ctx.log(`${node.id} ejected: ${counted(ejectAfter, 'failure')} in a row`, { about: node.id });
  rearrange(ctx, state);
}

function reasonFor(
  { params }: RouterContext,
  { layout: { placement, ids } }: HashRouterState,
  key: number,
  place: number,
): string {
  const [owner] = holdersOf(placement, keyName(key), 1, params.nextPoints);
  if (place !== owner)
    return params.bound === 'none'
      ? `it holds one of the key’s ${params.copies} replicas`
      : `the owner {${ids[owner]}} is at its load bound`;
  return {
    ring: 'it is the next node clockwise from the key’s hash',
    rendezvous: `of ${counted(ids.length, 'node')} it has the highest score for this key`,
    jump: `jump hash gives bucket ${place + 1} of ${ids.length}`,
    maglev: 'it owns the key’s entry in the Maglev table',
    modulo: `the key’s hash modulo ${ids.length} is ${place}`,
  }[params.scheme];
}
