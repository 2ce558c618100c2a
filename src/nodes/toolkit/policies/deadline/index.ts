/**
 * A deadline: ends a whole call, with all attempts and backoffs, at its own deadline or at the one inherited from the
 * request being served.
 */
import { US_PER_MS } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import { callEndsByUs } from '../../../../patterns/retrying/index';
import { deadlineParams } from './params';

export const policy = defineDisplayedPolicy({
  id: 'deadline',
  title: 'Deadline',
  params: deadlineParams,
  init: () => ({}),
  before: ({ nowUs, params }, _state, { startedAtUs, servedByUs }) => {
    const allowedUs = Math.round(params.afterMs * US_PER_MS);
    if (params.restarts) return { do: 'pass', giveUpAfterUs: allowedUs };
    const endsByUs = callEndsByUs(startedAtUs, allowedUs, servedByUs, params.inherits);
    return nowUs < endsByUs ? { do: 'pass', endsByUs } : { do: 'refuse', status: 'timedOut' };
  },
  inspect: (_state, params) => ({ deadlineMs: params.afterMs, inherits: params.inherits }),
});
