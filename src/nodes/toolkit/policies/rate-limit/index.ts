/** A client-side rate limit on the calls of a node. Calls above the limit wait, or are not sent. */
import { PASS, REJECT, type PolicyContext } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  admit,
  createLimiter,
  sameSettings,
  type Limiter,
  type LimiterSettings,
} from '../../../../patterns/rate-limiting/index';
import { limiterSettings } from '../../params/limiter';
import { rateLimitParams } from './params';

type RateLimitState = {
  limiter: Limiter;
  settings: LimiterSettings;
  /** Calls that the leaky bucket delays, with the times at which they may be sent. */
  turns: Map<number, number>;
};

function init({ params, nowUs }: PolicyContext<typeof rateLimitParams>): RateLimitState {
  const settings = limiterSettings(params);
  return { limiter: createLimiter(settings, nowUs), settings, turns: new Map() };
}

/** The most stored times. Some belong to calls that were given up. */
const TURNS_KEPT = 1000;

function forgetMissed(turns: Map<number, number>, nowUs: number): void {
  if (turns.size < TURNS_KEPT) return;
  for (const [call, atUs] of turns) if (atUs < nowUs) turns.delete(call);
}

export const policy = defineDisplayedPolicy({
  id: 'rate-limit',
  title: 'Rate limit',
  params: rateLimitParams,
  init,
  before: ({ nowUs, params }, state, { call }) => {
    if (state.turns.delete(call)) return PASS;
    const { allowed, delayUs, retryAfterUs } = admit(state.limiter, state.settings, nowUs);
    if (!allowed) return params.whenFull === 'wait' ? { do: 'wait', forUs: retryAfterUs } : REJECT;
    if (delayUs === 0) return PASS;
    forgetMissed(state.turns, nowUs);
    state.turns.set(call, nowUs + delayUs);
    return { do: 'wait', forUs: delayUs };
  },
  onParams: (ctx, state) => {
    const settings = limiterSettings(ctx.params);
    if (sameSettings(settings, state.settings)) return;
    state.limiter = createLimiter(settings, ctx.nowUs);
    state.settings = settings;
  },
  inspect: ({ turns }, { algorithm }) => ({ algorithm, waiting: turns.size }),
});
