/**
 * A bulkhead: limits the concurrent calls with one key to a number of permits, so that they cannot exhaust the caller's
 * resources.
 */
import {
  definePolicy,
  REJECT,
  US_PER_MS,
  type PolicyDecision,
  type PolicyContext,
} from '../../../../kernel/index';
import {
  createPool,
  giveBack,
  joinLine,
  leaveLine,
  take,
  takeAnyway,
  tellNext,
  type Pool,
} from '../../../../patterns/bulkhead/index';
import { BULKHEAD } from '../../kinds';
import { bulkheadParams } from './params';

/** State of the policy in the caller. */
export type BulkheadState = {
  pool: Pool;
  /**
   * A mark that is stored with each permit. Permits of a bulkhead that was switched off are not returned to a new
   * one.
   */
  memo: number;
  /** The time until which each call in the queue waits. */
  untilUs: Map<number, number>;
};

type BulkheadContext = PolicyContext<typeof bulkheadParams>;

/** A remaining wait that is too short for a timer. With a drifting clock the timer would be set again and again. */
const NO_REST_US = 100;

function before(ctx: BulkheadContext, state: BulkheadState, call: number): PolicyDecision {
  const { pool, memo, untilUs } = state;
  if (take(pool, call)) {
    untilUs.delete(call);
    wake(ctx, state);
    return { do: 'pass', memo };
  }
  const limitUs = untilUs.get(call) ?? ctx.nowUs + ctx.params.waitMs * US_PER_MS;
  if (limitUs - ctx.nowUs > NO_REST_US) {
    joinLine(pool, call);
    untilUs.set(call, limitUs);
    return { do: 'wait', forUs: limitUs - ctx.nowUs };
  }
  untilUs.delete(call);
  if (ctx.params.goesInAnyway) {
    takeAnyway(pool, call);
    return { do: 'pass', memo };
  }
  leaveLine(pool, call);
  return REJECT;
}

/** Gives free permits to waiting calls. Calls that were given up are removed from the queue. */
function wake(ctx: BulkheadContext, { pool, untilUs }: BulkheadState): void {
  tellNext(pool, (call) => {
    if (ctx.askAgain(call)) return true;
    untilUs.delete(call);
    return false;
  });
}

export const policy = definePolicy({
  id: BULKHEAD,
  title: 'Bulkhead',
  params: bulkheadParams,
  init: ({ params, nowUs }): BulkheadState => ({
    pool: createPool(params.permits),
    memo: nowUs + 1,
    untilUs: new Map(),
  }),
  before: (ctx, state, { call }) => before(ctx, state, call),
  after: (ctx, state, { memo }) => {
    if (memo !== state.memo) return null;
    giveBack(state.pool);
    wake(ctx, state);
    return null;
  },
  onParams: (ctx, state) => {
    state.pool.size = ctx.params.permits;
    wake(ctx, state);
  },
  inspect: ({ pool: { size, taken, line } }) => ({ permits: size, out: taken, waiting: line.length }),
});
