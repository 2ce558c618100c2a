/** The detail view of clients: their requests with all tries, the retry budget, and the backoff. */
import { policyName, policyStateOf, US_PER_MS } from '../../../kernel/index';
import { backoffUs } from '../../../patterns/retrying/index';
import { attemptsOf, type AttemptRow, type Attempts } from '../../display/details/attempts';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import type { CardDetail, Wire } from '../../display/details/widgets';
import { tryItem } from '../../display/details/items';
import { sentInWindow } from '../../display/details/sent';
import type { Waits } from '../../display/details/tries';
import type { Vessel } from '../../display/details/vessel';
import { TRAFFIC_SOURCE } from '../../toolkit/kinds';
import { counted, lasting } from '../../wording/phrases';
import type { RetryPolicyState } from '../../toolkit/policies/retry/index';
import type { SourceContext, SourceState } from './index';
import { waitsOf } from './waits';

type Clients = Seen<SourceState, SourceContext['params']>;

const RETRY = policyName<RetryPolicyState>('retry');
/** From so many tries a request on, the retries are a load of their own. */
const MANY_TRIES = 1.5;

/** The number of each attempt in the window. The metric `retries` would count it only when its call ends. */
function attemptsSent(seen: Watched, to?: string): number[] | undefined {
  return sentInWindow(seen)?.flatMap(({ message }) =>
    message.from === seen.node.id && message.role === 'request' && message.to === (to ?? message.to)
      ? message.attempt
      : [],
  );
}

function head(seen: Clients): Pick<CardDetail, 'setting' | 'said'> {
  const { params, rate } = seen;
  const sent = params.retry ? (attemptsSent(seen) ?? []) : [];
  const calls = sent.filter((attempt) => attempt === 1).length;
  const setting = params.timeoutMs > 0 ? `timeout: ${lasting(params.timeoutMs * US_PER_MS)}` : '';
  if (calls === 0)
    return { setting, said: { value: Math.round(rate('requests.arrived')), says: 'offered/s' } };
  // Retries of older calls can lift the ratio above what any call has made.
  const tries = Math.min(Math.max(...new Set(sent)), Math.round((10 * sent.length) / calls) / 10);
  const says = `${tries === 1 ? 'attempt' : 'attempts'} per call`;
  return { setting, said: { value: tries, says, stress: tries >= MANY_TRIES ? 'warns' : 'calm' } };
}

/** Tells whether nothing but the budget can have stopped the retries of a request that has failed. */
function lacksToken({ params, node }: Clients, { bars }: AttemptRow): boolean {
  const settings = policyStateOf(node, 'request', RETRY)?.settings;
  const last = bars[bars.length - 1];
  if (!settings?.budget || last.try >= settings.maxAttempts || last.end === 'cancelled') return false;
  if (last.end === 'refused' && !settings.retriesRefused) return false;
  const againUs = (last.untilUs ?? 0) + backoffUs(settings, last.try, settings.capUs, () => 1);
  const isInTime = !params.deadline || againUs < bars[0].fromUs + params.deadlineAfterMs * US_PER_MS;
  return isInTime && !params.throttle && !params.limiter;
}

function attempts(seen: Clients): Attempts {
  const all = attemptsOf(seen);
  const rows = all.rows.map((row) =>
    row.end === 'failed' && lacksToken(seen, row) ? { ...row, why: 'no token' } : row,
  );
  return { ...all, rows };
}

function budget({ node }: Clients): Vessel | null {
  const retry = policyStateOf(node, 'request', RETRY);
  if (!retry) return null;
  const { budget: isOn, budgetRule, budgetRatio, budgetTokens } = retry.settings;
  const earning = Math.round(10 / budgetRatio) / 10;
  return {
    is: 'vessel',
    name: 'retry budget',
    holds: 'tokens',
    isOff: !isOn,
    level: retry.budget.balance / 1000,
    limit: budgetTokens,
    ...(budgetRatio > 0 && { refill: `${counted(earning, 'request earns', 'requests earn')} one token` }),
    drain: 'a retry costs one',
    ...(budgetRule === 'successes' && {
      refill: `retries need over ${budgetTokens / 2} tokens`,
      drain: 'a failure costs one',
    }),
  };
}

function backoff(seen: Clients): Waits | null {
  const retry = policyStateOf(seen.node, 'request', RETRY);
  return retry && waitsOf(seen, retry.settings);
}

/** The rate of tries on their way out, and on the way back that nobody waits for the answers. */
function labelledValueOf({ from, to, items }: Wire, seen: Watched): Wire['said'] {
  if (from !== seen.node.id)
    return items.every(({ look }) => look === 'gone')
      ? { value: '', says: 'too late', stress: 'hurts' }
      : undefined;
  const sent = attemptsSent(seen, to);
  if (!sent) return undefined;
  const isMany = sent.length >= MANY_TRIES * Math.max(1, sent.filter((attempt) => attempt === 1).length);
  return {
    value: Math.round(sent.length / seen.windowSec),
    says: 'attempts/s',
    stress: isMany ? 'warns' : 'calm',
  };
}

export const detail = defineDetail<SourceState, SourceContext['params']>({
  kind: TRAFFIC_SOURCE,
  head,
  parts: { attempts, budget, backoff },
  item: (message, seen) => (seen.params.retry ? tryItem(message, seen) : null),
  wires: (sampled, seen) => sampled.map((wire) => ({ ...wire, said: labelledValueOf(wire, seen) })),
});
