/**
 * A bulkhead: limits the concurrent calls with one key to a number of permits, so that they cannot exhaust the caller's
 * resources.
 */
import {
  REJECT,
  US_PER_MS,
  type AttemptView,
  type PolicyDecision,
  type PolicyContext,
} from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  createPool,
  giveBack,
  joinLine,
  leaveLine,
  takePermit,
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
  deadlines: Map<number, number>;
};

type BulkheadContext = PolicyContext<typeof bulkheadParams>;

type Bugs = Pick<BulkheadContext['params'], 'goesInAnyway'>;

/** A remaining wait that is too short for a timer. With a drifting clock the timer would be set again and again. */
const MIN_WAIT_US = 100;

/**
 * Each dependency has its own pool of permits. A call holds one until it ends, so a slow dependency blocks only that many threads.
 * @shown asks its bulkhead for a permit to call {attempt.to}
 * @value taken, size: {$} permit|permits
 * @value permit: permitted
 * @value enqueue: queued
 * @value REJECT: rejected
 * @decides remainingWaitUs > MIN_WAIT_US when true
 * @decides bugs.goesInAnyway when true
 * @decides pool.taken < pool.size
 */
// prettier-ignore
export function acquirePermit(
  ctx: BulkheadContext, bulkhead: BulkheadState,
  attempt: AttemptView, bugs: Bugs,
): PolicyDecision {
  const { pool } = bulkhead;
  const { call } = attempt;
  if (pool.taken < pool.size) {
    takePermit(pool, call);
    dequeue(bulkhead, call);
    // Another permit may be free for the next waiting call.
    wakeNext(ctx, bulkhead);
    return permit(bulkhead);
  }

  // Full. A waiting call comes back here when a permit is released.
  // Its deadline is its first arrival plus the maximum wait.
  const deadlineUs = deadlineOf(ctx, bulkhead, call);
  const remainingWaitUs = deadlineUs - ctx.nowUs;
  // A shorter wait is not worth a timer.
  if (remainingWaitUs > MIN_WAIT_US)
    return enqueue(bulkhead, call, deadlineUs, ctx.nowUs);

  dequeue(bulkhead, call);
  // bugs: switches that break a rule on purpose.
  if (bugs.goesInAnyway) {
    takePermit(pool, call);
    return permit(bulkhead);
  }
  return REJECT;
}

function deadlineOf({ nowUs, params }: BulkheadContext, { deadlines }: BulkheadState, call: number): number {
  return deadlines.get(call) ?? nowUs + params.waitMs * US_PER_MS;
}

function permit({ memo }: BulkheadState): PolicyDecision {
  return { do: 'pass', memo };
}

function enqueue(
  { pool, deadlines }: BulkheadState,
  call: number,
  deadlineUs: number,
  nowUs: number,
): PolicyDecision {
  joinLine(pool, call);
  deadlines.set(call, deadlineUs);
  return { do: 'wait', forUs: deadlineUs - nowUs };
}

function dequeue({ pool, deadlines }: BulkheadState, call: number): void {
  leaveLine(pool, call);
  deadlines.delete(call);
}

/** Gives free permits to waiting calls. Calls that were given up are removed from the queue. */
function wakeNext(ctx: BulkheadContext, { pool, deadlines }: BulkheadState): void {
  tellNext(pool, (call) => {
    if (ctx.askAgain(call)) return true;
    deadlines.delete(call);
    return false;
  });
}

export const policy = defineDisplayedPolicy({
  id: BULKHEAD,
  title: 'Bulkhead',
  params: bulkheadParams,
  init: ({ params, nowUs }): BulkheadState => ({
    pool: createPool(params.permits),
    memo: nowUs + 1,
    deadlines: new Map(),
  }),
  before: (ctx, state, attempt) => acquirePermit(ctx, state, attempt, ctx.params),
  after: (ctx, state, { memo }) => {
    if (memo !== state.memo) return null;
    giveBack(state.pool);
    wakeNext(ctx, state);
    return null;
  },
  onParams: (ctx, state) => {
    state.pool.size = ctx.params.permits;
    wakeNext(ctx, state);
  },
  inspect: ({ pool: { size, taken, line } }) => ({ permits: size, out: taken, waiting: line.length }),
});
