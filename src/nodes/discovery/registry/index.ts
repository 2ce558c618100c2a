/**
 * A service registry, modelled on Eureka. Instances register and renew a lease. Callers fetch the list of instances,
 * which is served from a cache. In place of leases it can probe its instances, like a health check of Consul.
 */
import { counter, defineNode, gauge, namesIn, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Received } from '../../../kernel/index';
import {
  createCheck,
  createListing,
  createPlans,
  deregister,
  heartbeat,
  listedIn,
  register,
} from '../../../patterns/registry/index';
import { noteListing } from '../../toolkit/listed';
import type { RegistryMessages, ServerMessages } from '../../toolkit/messages';
import { timeout } from '../../toolkit/traits/timeout';
import { REGISTRY } from '../kinds';
import { noteHeard } from './heard';
import { noteAction } from './recent-actions';
import { registryParams } from './params';
import { onProbeEnd } from './probes';
import { afterChange, delayUpdate, onLateUpdate, onRound, setRounds, updateAnswer } from './rounds';
import { answerOf, type RegistryContext, type RegistryState } from './state';

function createState(ctx: RegistryContext): RegistryState {
  const { knows, leaseMs, warmUpMs } = ctx.params;
  const isFirst = ctx.nowUs === 0;
  const listing = createListing();
  const leaseUs = leaseMs * US_PER_MS;
  for (const id of isFirst ? namesIn({ many: true }, knows).flatMap((name) => ctx.members(name)) : [])
    register(listing, id, leaseUs, leaseUs, ctx.clockUs());
  return {
    durable: { id: ctx.id },
    listing,
    registered: new Map(
      listedIn(listing).map((id) => [id, { everyUs: leaseUs, check: createCheck(ctx.nowUs) }]),
    ),
    plans: createPlans(listedIn(listing)),
    rounds: {
      sweep: { everyMs: 0, timer: NO_EVENT },
      cache: { everyMs: 0, timer: NO_EVENT },
      probe: { everyMs: 0, timer: NO_EVENT },
    },
    isWarmingUp: !isFirst && warmUpMs > 0,
    isPreserving: false,
  };
}

function onStart(ctx: RegistryContext, state: RegistryState): void {
  if (state.isWarmingUp) ctx.setTimer('warm', ctx.params.warmUpMs * US_PER_MS);
  setRounds(ctx, state);
}

function onMessage(
  ctx: RegistryContext,
  state: RegistryState,
  message: Received<RegistryMessages & ServerMessages>,
): void {
  if (message.role === 'note') return;
  const { listing, registered } = state;
  const isProbing = ctx.params.detectsBy === 'probes';
  const { from } = message;
  const leaseUs = ctx.params.leaseMs * US_PER_MS;
  if (message.type === 'lookup') {
    ctx.count('fetches');
    const members = ctx.places(message.body.name);
    const instances = answerOf(state, ctx.params).filter((id) => members.includes(id));
    if (state.isWarmingUp) ctx.reply(message, 'rejected');
    else ctx.reply(message, 'completed', { instances });
    return;
  }
  if (message.type === 'register' || message.type === 'heartbeat') noteHeard(ctx, from, 'heartbeat');
  if (message.type === 'register') {
    const everyUs = message.body.everyMs * US_PER_MS;
    registered.set(from, { everyUs, check: createCheck(ctx.nowUs) });
    if (!isProbing && register(listing, from, everyUs, leaseUs, ctx.clockUs()))
      noteListing(ctx, from, 'registered', true);
    ctx.reply(message, 'completed');
  } else if (message.type === 'heartbeat') {
    ctx.count('heartbeats');
    const isListed = heartbeat(listing, from, ctx.params.countsTwice ? 2 * leaseUs : leaseUs, ctx.clockUs());
    ctx.reply(message, isListed || (isProbing && registered.has(from)) ? 'completed' : 'rejected');
  } else if (message.type === 'deregister') {
    registered.delete(from);
    if (deregister(listing, from)) {
      ctx.count('deregistrations');
      noteListing(ctx, from, 'deregistered', false);
    }
    ctx.reply(message, 'completed');
  } else ctx.reply(message, 'failed');
  afterChange(ctx, state);
}

function endWarmUp(ctx: RegistryContext, state: RegistryState): void {
  state.isWarmingUp = false;
  updateAnswer(ctx, state);
  afterChange(ctx, state);
}

export const kind = defineNode({
  kind: REGISTRY,
  title: 'Registry',
  params: registryParams,
  metrics: {
    listed: gauge('instances', 'instances in its list', 'neither', 'memory'),
    answered: gauge('instances', 'instances in its response cache', 'neither', 'memory'),
    heartbeats: counter('messages', 'heartbeats received'),
    fetches: counter('messages', 'fetches of the list received'),
    deregistrations: counter('instances', 'instances that deregistered'),
    evictions: counter(
      'instances',
      'instances evicted because their lease expired or their probes failed',
      'less',
    ),
  },
  expects: { received: { lookup: 'name', register: 'everyMs' } },
  traits: [timeout('probe', 'probeTimeoutMs')],
  state: createState,
  onStart,
  timers: { sweep: onRound, cache: onRound, probe: onRound, warm: endWarmUp, 'late update': onLateUpdate },
  onMessage,
  onOutcome: (ctx: RegistryContext, state, end) => {
    if (end.type === 'probe') onProbeEnd(ctx, state, end);
    afterChange(ctx, state);
  },
  onParams: setRounds,
  actions: {
    delayUpdate: {
      title: 'Delay an update',
      help: 'One update of the response cache arrives after the next one.',
      refuse: (_state, { cacheMs }) => (cacheMs === 0 ? 'The registry has no response cache.' : null),
      run: (ctx, state) => {
        delayUpdate(ctx, state);
        return null;
      },
    },
    repair: {
      title: 'Repair the record',
      help: 'Rebuilds the cached record from the list, after the clean-up has deleted the one in use.',
      refuse: ({ plans }) => (plans.active ? 'The record is not broken.' : null),
      run: (ctx, state) => {
        state.plans = createPlans(listedIn(state.listing), state.plans.made + 1);
        noteAction(ctx, 'repairs', state.plans.made);
        ctx.log('responds with its list again');
        afterChange(ctx, state);
        return null;
      },
    },
  },
  unaffectedBy: { slow: 'serves from memory and does no processing' },
});
