/**
 * A hash router: forwards each request to the node that owns the key of the request. When nodes join or leave, the
 * router places the keys again, and counts the keys that move.
 */
import { counter, defineNode, gauge, type Timer, withHarm } from '../../../kernel/index';
import { LOOKUP } from '../../toolkit/in-turn';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { timeout } from '../../toolkit/traits/timeout';
import { HASH_ROUTER } from '../kinds';
import { enrol, rearrange, showShares } from './arrange';
import { layOut } from './layout';
import { hashRouterParams } from './params';
import { endLookup, endRequest, NODE, take } from './requests';
import type { HashRouterState, RouterContext } from './state';

export type { HashRouterState } from './state';

function onStart(ctx: RouterContext, state: HashRouterState): void {
  enrol(ctx, state);
  state.layout = layOut(
    ctx,
    state.nodes.map(({ id }) => id),
  );
  state.cold = new Uint8Array(state.layout.owners.length).fill(1);
  ctx.gauge('mostKeysGained', 0);
  showShares(ctx, state);
}

/** The ejection of a node has ended: the node gets its keys back. */
function endEjection(ctx: RouterContext, state: HashRouterState, timer: Timer): void {
  const node = state.nodes.find(({ id }) => id === timer.data);
  if (node === undefined || node.ejectedUntilUs === 0) return;
  node.ejectedUntilUs = 0;
  rearrange(ctx, state);
}

export const kind = defineNode({
  kind: HASH_ROUTER,
  title: 'Hash router',
  params: hashRouterParams,
  metrics: {
    inFlight: gauge('requests', 'requests that wait for a node', 'less', 'memory'),
    keysMoved: counter('keys', 'keys that changed their owner', 'less'),
    keysMovedNeedlessly: withHarm(
      counter('keys', 'keys that moved between two nodes that both stayed', 'less'),
      {
        to: 'capacity',
        one: 'key moved between two nodes that both stayed',
        many: 'keys moved between two nodes that both stayed',
      },
    ),
    movedRatio: gauge('', 'fraction of keys that the last change moved', 'less', 'knowledge'),
    neededRatio: gauge(
      '',
      'fraction of keys that the last change of nodes had to move',
      'neither',
      'knowledge',
    ),
    spread: gauge('', 'standard deviation of the keys per node, divided by the mean', 'less', 'knowledge'),
    expectedSpread: gauge('', 'imbalance to expect from random placement', 'neither', 'knowledge'),
    mostKeys: gauge('keys', 'keys of the node with the most keys', 'less', 'knowledge'),
    mostKeysGained: gauge('keys', 'most keys that the last change moved to one node', 'less', 'knowledge'),
    operationsPerLookup: gauge(
      'operations',
      'hashes, divisions and comparisons that find the owner of a key',
      'less',
      'knowledge',
    ),
    fullest: gauge('× mean', 'keys of the node with the most keys, divided by the mean', 'less', 'knowledge'),
    passedOver: counter('requests', 'requests sent to another node than the owner of their key'),
    lookups: counter('reads', 'reads served by caches'),
    hits: counter('reads', 'reads served from the memory of a cache', 'more'),
  },
  traits: [timeout(NODE, 'nodeTimeoutMs'), forwardingCancellations],
  state: (ctx: RouterContext): HashRouterState => ({
    nodes: [],
    lookups: [],
    inFlight: 0,
    untimed: [],
    departed: new Map(),
    layout: layOut(ctx, []),
    last: null,
    cold: new Uint8Array(0),
  }),
  onStart,
  onMessage: take,
  works: { [LOOKUP]: endLookup },
  timers: { retry: endEjection },
  onOutcome: endRequest,
  onParams: rearrange,
  onMembers: (ctx, state) => {
    enrol(ctx, state);
    rearrange(ctx, state);
  },
  unaffectedBy: ({ operationMs }) => ({
    ...(operationMs > 0 ? {} : { slow: 'forwards requests and does no processing of its own' }),
    skew: 'compares no clocks',
  }),
});
