import type { Limiters } from '../../../patterns/rate-limiting/index';
import type { Deciding } from '../limiting';

export type GatewayState = {
  limiters: Limiters;
  deciding: Deciding;
  /** The number of requests that wait in the leaky bucket. */
  held: number;
};
