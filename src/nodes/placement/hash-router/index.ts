/**
 * A hash router: forwards each request to the node that owns the key of the request. When nodes join or leave, the
 * router places the keys again, and counts the keys that move.
 */
import { defineNodeKind } from '../../../kernel/contract';
import type { Timer } from '../../../kernel/message';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { HASH_ROUTER } from '../kinds';
import { enrol, rearrange, showShares } from './arrange';
import { face, inspect, picture } from './face';
import { layOut } from './layout';
import { hashRouterParams } from './params';
import { endRequest, NODE, passOn } from './requests';
import type { HashRouterState, RouterContext } from './state';

export type { HashRouterState } from './state';

function boot(ctx: RouterContext): HashRouterState {
  const nobody = layOut(ctx, []);
  const state: HashRouterState = {
    nodes: [],
    inFlight: 0,
    untimed: [],
    departed: new Map(),
    layout: nobody,
    last: null,
    cold: new Uint8Array(0),
  };
  usePolicies(ctx);
  enrol(ctx, state);
  state.layout = layOut(
    ctx,
    state.nodes.map(({ id }) => id),
  );
  state.cold = new Uint8Array(state.layout.owners.length).fill(1);
  showShares(ctx, state);
  return state;
}

function usePolicies(ctx: RouterContext): void {
  const timeoutMs = ctx.params.nodeTimeoutMs;
  ctx.usePolicies(NODE, timeoutMs > 0 ? [{ id: 'timeout', params: { timeoutMs } }] : []);
}

/** The ejection of a node has ended: the node gets its keys back. */
function onTimer(ctx: RouterContext, state: HashRouterState, timer: Timer): void {
  const node = state.nodes.find(({ id }) => id === timer.data);
  if (node === undefined || node.ejectedUntilUs === 0) return;
  node.ejectedUntilUs = 0;
  rearrange(ctx, state);
}

export const kind = defineNodeKind({
  kind: HASH_ROUTER,
  title: 'Hash router',
  glyph: 'balancer',
  policies: [timeoutPolicy],
  params: hashRouterParams,
  metrics: {
    inFlight: {
      type: 'gauge',
      of: 'memory',
      unit: 'requests',
      help: 'requests that wait for a node',
      better: 'less',
    },
    keysMoved: { type: 'counter', unit: 'keys', help: 'keys that changed their owner', better: 'less' },
    keysMovedNeedlessly: {
      type: 'counter',
      unit: 'keys',
      help: 'keys that moved between two nodes that both stayed',
      better: 'less',
    },
    movedRatio: {
      type: 'gauge',
      of: 'knowledge',
      unit: '',
      help: 'share of keys that the last change moved',
      better: 'less',
    },
    neededRatio: {
      type: 'gauge',
      of: 'knowledge',
      unit: '',
      help: 'share of keys that the last change of nodes had to move',
      better: 'neither',
    },
    spread: {
      type: 'gauge',
      of: 'knowledge',
      unit: '',
      help: 'standard deviation of the keys per node, divided by the mean',
      better: 'less',
    },
    expectedSpread: {
      type: 'gauge',
      of: 'knowledge',
      unit: '',
      help: 'spread to expect from random placement',
      better: 'neither',
    },
    mostKeys: {
      type: 'gauge',
      of: 'knowledge',
      unit: 'keys',
      help: 'keys of the node with the most keys',
      better: 'less',
    },
    fullest: {
      type: 'gauge',
      of: 'knowledge',
      unit: '× mean',
      help: 'keys of the node with the most keys, divided by the mean',
      better: 'less',
    },
    passedOver: {
      type: 'counter',
      unit: 'requests',
      help: 'requests sent to another node than the owner of their key',
      better: 'neither',
    },
    lookups: { type: 'counter', unit: 'reads', help: 'reads answered by caches', better: 'neither' },
    hits: {
      type: 'counter',
      unit: 'reads',
      help: 'reads answered from the memory of a cache',
      better: 'more',
    },
  },
  boot,
  onMessage: passOn,
  onTimer,
  onOutcome: endRequest,
  onParams: (ctx, state) => {
    usePolicies(ctx);
    rearrange(ctx, state);
  },
  onMembers: (ctx, state) => {
    enrol(ctx, state);
    rearrange(ctx, state);
  },
  face,
  inspect,
  pictures: [picture],
  tells: {
    explains: ({ state, params, it, isGone }) =>
      isGone && params.ejectAfter === 0 && params.copies === 1 && state?.nodes.some(({ id }) => id === it)
        ? 'their keys belong to {it}, and {me} still sends them there'
        : null,
  },
  unaffectedBy: { slow: 'forwards requests and does no processing of its own', skew: 'compares no clocks' },
  steps: { events: { retry: 'it is time for {me} to try a removed node again' } },
});
