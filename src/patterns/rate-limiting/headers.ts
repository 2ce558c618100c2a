/** The limiter's answer to the client as header fields, after the IETF draft *RateLimit header fields for HTTP*. */
import type { Decision } from './limiter';
import type { LimiterSettings } from './settings';

export type RateLimitHeaders = Readonly<Record<string, number | string>>;

/** The three fields of the draft up to version 06, or the two of version 10. */
export type LimitFields = 'draft06' | 'draft10';

const US_PER_S = 1_000_000;
const secondsOf = (us: number): number => Math.ceil(us / US_PER_S);

/** [RL17] [RL18] The limit, the remaining requests, and when there are more. After a refusal also the time of the next try. */
export function headersOf(
  decision: Decision,
  settings: LimiterSettings,
  fields: LimitFields,
): RateLimitHeaders {
  const { algorithm, limit, burst } = settings;
  const counts = algorithm === 'fixedWindow' || algorithm === 'slidingLog' || algorithm === 'slidingCounter';
  const quota = counts ? limit : burst;
  const told =
    fields === 'draft10'
      ? structured(decision, quota, (quota * settings.periodUs) / limit / US_PER_S)
      : {
          'RateLimit-Limit': quota,
          'RateLimit-Remaining': decision.remaining,
          'RateLimit-Reset': secondsOf(decision.resetUs),
        };
  return decision.allowed ? told : { ...told, 'Retry-After': secondsOf(decision.retryAfterUs) };
}

function structured(
  { remaining, resetUs, retryAfterUs }: Decision,
  quota: number,
  windowSec: number,
): RateLimitHeaders {
  const window = Number.isInteger(windowSec) ? `;w=${windowSec}` : '';
  const moreInSec = secondsOf(remaining === 0 ? retryAfterUs : resetUs);
  return {
    'RateLimit-Policy': `"default";q=${quota}${window}`,
    RateLimit: `"default";r=${remaining};t=${moreInSec}`,
  };
}
