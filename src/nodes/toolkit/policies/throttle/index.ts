/** Client-side throttling: rejects a share of calls locally while few of them succeed. */
import { isGood, PASS, REJECT, US_PER_S, type PolicyContext } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  countAccept,
  countRequest,
  createThrottle,
  holdBackRatio,
  type Throttle,
} from '../../../../patterns/retrying/index';
import { throttleParams } from './params';

type ThrottlePolicyState = {
  throttle: Throttle;
  windowSec: number;
  heldBack: number;
};

function init({ params: { windowSec }, nowUs }: PolicyContext<typeof throttleParams>): ThrottlePolicyState {
  return { throttle: createThrottle(windowSec * US_PER_S, nowUs), windowSec, heldBack: 0 };
}

export const policy = defineDisplayedPolicy({
  id: 'throttle',
  title: 'Client-side throttling',
  params: throttleParams,
  init,
  before: (ctx, state) => {
    const ratio = holdBackRatio(state.throttle, ctx.params.ratio);
    countRequest(state.throttle, ctx.nowUs);
    if (ratio === 0 || ctx.uniform() >= ratio) return PASS;
    state.heldBack++;
    return REJECT;
  },
  after: (ctx, { throttle }, _attempt, status) => {
    if (isGood(status)) countAccept(throttle, ctx.nowUs);
    return null;
  },
  onParams: (ctx, state) => {
    if (ctx.params.windowSec === state.windowSec) return;
    const { heldBack } = state;
    Object.assign(state, init(ctx), { heldBack });
  },
  inspect: ({ throttle: { requests, accepts }, heldBack }) => ({ requests, accepts, heldBack }),
});
