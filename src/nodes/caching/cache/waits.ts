/** Why acknowledged writes stay in a write-behind cache. */
import { US_PER_MS } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { dirtyCount } from '../../../patterns/caching-strategies/index';
import { lasting } from '../../wording/phrases';
import { waitForAbsent } from '../../display/waits';
import type { CacheContext, CacheNodeState } from './state';

/** Service times vary, so batches time out when their mean time is still below the timeout. */
const NEAR_TIMEOUT = 0.5;

export function whyWaiting(context: WaitContext<CacheNodeState, CacheContext['params']>): Wait | null {
  const { me, state, params, nodes, lately, roundTripUs } = context;
  const { database: id, flushBatch, databaseTimeoutMs } = params;
  const [dirty, of] = [dirtyCount(state.buffer), { metric: 'dirtyWrites' }];
  const database = nodes.find((node) => node.id === id);
  if (dirty === 0) return null;
  if (!database || !context.reaches(id))
    return waitForAbsent(context, [id], {
      reason: 'databaseAbsent',
      of,
      says: `{${me.id}} cannot flush its writes to`,
    });

  if (lately('flushesFailed') === 0)
    return dirty > 2 * flushBatch
      ? { reason: 'flushBacklog', of, says: `{${me.id}} flushes its backlog one batch at a time` }
      : null;
  const timeoutUs = databaseTimeoutMs * US_PER_MS;
  const batchUs =
    Math.min(dirty, flushBatch) * Number(database.params.writeTimeMs) * database.slow * US_PER_MS;
  return batchUs > NEAR_TIMEOUT * timeoutUs && batchUs > roundTripUs(id)
    ? {
        reason: 'batchTooSlow',
        of,
        says: `flushes fail, because a full batch can outlast the timeout of ${lasting(timeoutUs)} (databaseTimeoutMs)`,
      }
    : {
        reason: 'flushFailed',
        of,
        says: `flushes to {${id}} have failed, so {${me.id}} retries their writes`,
      };
}
