/** A service that must load something before it serves, such as its configuration or a lease, and may renew it. */
import { counter, gauge, isGood, onOff, real, ref, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { CallEnd } from '../../../kernel/index';
import { backoffUs } from '../../../patterns/retrying/index';
import { forward } from '../../toolkit/routing';
import { within } from '../../toolkit/traits/timeout';
import type { ServiceContext } from './context';
import type { ServiceState, ServiceTrait } from './state';

export const loadingParams = {
  loadsFrom: ref({
    title: 'Loads from',
    help: 'The component that the service must read after a start. It rejects requests until it has a response.',
    restarts: true,
    countsAbsent: 'own',
  }),
  loadTimeoutMs: real({
    title: 'Load timeout',
    help: 'How long one attempt can take. The next attempt begins after this time.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
  loadBacksOff: onOff({
    title: 'Load with backoff',
    help: 'The time between attempts is random, and its limit doubles up to eight timeouts.',
    default: false,
  }),
  loadsPerSec: real({
    title: 'Throttle loads',
    help: 'Instances that do not serve yet take turns, at this rate for the whole group. 0 sets no limit.',
    unit: '/s',
    min: 0,
    max: 1000,
    default: 0,
  }),
  loadsPaused: onOff({
    title: 'Pause loads',
    help: 'No load is sent. Each one that is due counts as failed.',
    default: false,
  }),
  reloadMs: real({
    title: 'Reload interval',
    help: 'Time between two renewals. After a failed one the service stops serving. With 0 it never renews.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 0,
  }),
  keepsLastLoad: onOff({
    title: 'Keep last known good',
    help: 'The service goes on serving after a failed renewal.',
    default: false,
  }),
  crashesOnLoad: onOff({
    title: 'Crash on bad data',
    help: 'What the service loads crashes it. It restarts and loads again: a crash loop.',
    default: false,
    isFault: true,
  }),
};

export type Loading = {
  isLoaded: boolean;
  /** The failed tries since it last served. */
  failures: number;
  /** Its last request for more capacity. */
  scaleOut: 'none' | 'waits' | 'failed' | 'done';
  /** The last time at which a pause held back a load, or at which it added capacity. */
  pausedAtUs?: number;
  scaledAtUs?: number;
};

/** The names of the timer, of the policies, and of the calls. */
const [LOAD, SCALE_OUT] = ['load', 'scale out'];
const MOST_TIMEOUTS = 8;

/** A run begins in a system that works already. */
export function createLoading({ nowUs, params }: ServiceContext): Loading {
  return { isLoaded: nowUs === 0 || params.loadsFrom === '', failures: 0, scaleOut: 'none' };
}

export const loading: ServiceTrait = {
  groups: { Loading: Object.keys(loadingParams) },
  metrics: {
    loaded: gauge(
      'servers',
      '1 while the service has its start-up data loaded, if it needs any',
      'more',
      'memory',
    ),
    failedLoads: counter('calls', 'loads and renewals that failed', 'less'),
  },
  events: { [LOAD]: 'it is time for {me} to load its start-up data' },
  onStart: (ctx, state) => {
    if (ctx.params.loadsFrom !== '') planLoad(ctx, state, 0);
  },
  timers: { [LOAD]: load },
  outcomes: { [LOAD]: endLoad, [SCALE_OUT]: endScaleOut },
};

/** The time until its next turn. The turns of a group are spread evenly over the period. */
function turnUs(ctx: ServiceContext, periodUs: number): number {
  const group = ctx.places(ctx.group);
  const period = Math.max(10 * US_PER_MS, Math.round(periodUs));
  const phase = Math.round((period * group.indexOf(ctx.id)) / group.length);
  return period - ((ctx.nowUs + period - phase) % period);
}

function planLoad(ctx: ServiceContext, { loading: { isLoaded } }: ServiceState, retryUs: number): void {
  const { reloadMs, loadsPerSec } = ctx.params;
  ctx.gauge('loaded', Number(isLoaded));
  if (isLoaded && reloadMs === 0) return;
  const periodUs = isLoaded ? reloadMs * US_PER_MS : (ctx.places(ctx.group).length * US_PER_S) / loadsPerSec;
  ctx.setTimer(LOAD, periodUs < Infinity ? turnUs(ctx, periodUs) : retryUs);
}

/** The members of a group share those who load from it. After a failure the next member is asked. */
function ask(ctx: ServiceContext, { loading: { failures } }: ServiceState, data: string): void {
  const { loadsFrom, loadTimeoutMs } = ctx.params;
  const [key, members] = [ctx.places(ctx.group).indexOf(ctx.id), ctx.members(loadsFrom)];
  const to = members.at((key + failures) % members.length) ?? '';
  ctx.usePolicies(LOAD, within(loadTimeoutMs));
  const body = { client: 0, key, op: 'read', value: failures };
  forward(ctx, to, { type: 'read', body }, { policies: LOAD, data });
}

function load(ctx: ServiceContext, state: ServiceState): void {
  if (ctx.params.loadsPaused) {
    state.loading.pausedAtUs = ctx.nowUs;
    endLoad(ctx, state, { status: 'cancelled', startedAtUs: ctx.nowUs });
  } else ask(ctx, state, LOAD);
}

function endLoad(
  ctx: ServiceContext,
  state: ServiceState,
  end: Pick<CallEnd, 'status' | 'startedAtUs'>,
): void {
  const [{ params }, own, hasAnswer] = [ctx, state.loading, isGood(end.status)];
  if (hasAnswer && params.crashesOnLoad) {
    ctx.die('bad data');
    return;
  }
  if (!hasAnswer) ctx.count('failedLoads');
  own.isLoaded = hasAnswer || (own.isLoaded && params.keepsLastLoad);
  own.failures = own.isLoaded ? 0 : own.failures + 1;
  const timeoutUs = params.loadTimeoutMs * US_PER_MS;
  const backoff = params.loadBacksOff ? 'fullJitter' : 'immediate';
  const waitUs = backoffUs(
    { backoff, baseUs: 2 * timeoutUs, capUs: MOST_TIMEOUTS * timeoutUs },
    own.failures,
    0,
    () => ctx.uniform(LOAD),
  );
  planLoad(ctx, state, end.startedAtUs + Math.max(timeoutUs, waitUs) - ctx.nowUs);
}

/** An administrative request waits in the same queue as all others. */
export function scaleOut(ctx: ServiceContext, state: ServiceState): null {
  state.loading.scaleOut = 'waits';
  ask(ctx, state, SCALE_OUT);
  return null;
}

function endScaleOut(ctx: ServiceContext, state: ServiceState, { status }: CallEnd): void {
  const { loadsFrom } = ctx.params;
  state.loading.scaleOut = isGood(status) ? 'done' : 'failed';
  if (isGood(status)) {
    state.loading.scaledAtUs = ctx.nowUs;
    for (const id of ctx.places(loadsFrom)) ctx.join(id);
  } else ctx.log(`${ctx.id} cannot add capacity: ${loadsFrom} has not responded in time`);
}
