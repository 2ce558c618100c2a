/** What sidecars enforce: a retry budget or a circuit breaker on their calls, and mTLS on those that they get. */
import { isExhausted } from '../../../patterns/retrying/index';
import { isGood, policyName, policyStateOf, stateOf, type SeenNode } from '../../../kernel/index';
import type { Breaker } from '../../../patterns/circuit-breaker/index';
import type { Arrow } from '../../display/details/arrows';
import type { Watched } from '../../display/details/contract';
import { sentOf, type Sent } from '../../display/details/sent';
import type { Slot, Slots } from '../../display/details/slots';
import type { Vessel } from '../../display/details/vessel';
import { CIRCUIT_BREAKER, SERVICE } from '../../toolkit/kinds';
import type { RetryPolicyState } from '../../toolkit/policies/retry/index';
import { policyKey } from './dependencies';
import { MODES } from './detail-calls';
import { shownBy } from './sidecar-calls';

const RETRY = policyName<RetryPolicyState>('retry');
/** In real seconds: so long a caller stays on the card after its last call. */
const CALLER_SEC = 3;

/** The policies of the group that a sidecar calls exist from its first call on. Before, those of a member stand in. */
function keyOf(node: SeenNode): string {
  const all = stateOf(node, SERVICE)?.dependencies ?? [];
  return policyKey(all, all.find((to) => to === node.params.downstream) ?? all.at(0) ?? '');
}

export function breakerOf(node: SeenNode): Readonly<Breaker> | undefined {
  return policyStateOf(node, keyOf(node), CIRCUIT_BREAKER)?.breaker;
}

export function retryOf(node: SeenNode): Readonly<RetryPolicyState> | undefined {
  return policyStateOf(node, keyOf(node), RETRY) ?? undefined;
}

export function breakers({ members }: Watched): Vessel[] {
  return members.flatMap((node): Vessel | [] => {
    const mode = breakerOf(node)?.mode;
    return mode
      ? {
          is: 'vessel',
          name: node.id,
          holds: 'calls',
          level: 0,
          limit: null,
          state: MODES[mode],
          returns: 'rejected',
        }
      : [];
  });
}

export function budgets({ members }: Watched): Slots[] {
  const slots = members.flatMap((node): Slot | [] => {
    const retry = retryOf(node);
    if (!retry?.settings.budget) return [];
    const tokens = retry.budget.balance / 1000;
    return {
      id: node.id,
      title: node.id,
      state: isExhausted(retry.budget, retry.settings) ? 'warns' : 'held',
      note: [`${tokens.toFixed(1)} tokens`, tokens.toFixed(1)],
      life: tokens / retry.settings.budgetTokens,
    };
  });
  return slots.length > 0 ? [{ is: 'slots', slots, more: 0 }] : [];
}

/** The last answered call without a certificate to a sidecar inside the mesh, and whether it was let in. */
function plaintextCall(seen: Watched): (Sent & { isAccepted: boolean }) | undefined {
  const { members, node, nowUs, secondUs } = seen;
  const routes = stateOf(node, SERVICE)?.sidecar?.routes;
  if (!routes || node.params.isEdge === true) return undefined;
  const last = sentOf(seen).findLast(
    ({ message, reply }) =>
      reply !== undefined &&
      message.role === 'request' &&
      message.sentAtUs > nowUs - CALLER_SEC * secondUs &&
      shownBy(message) === undefined &&
      members.some(({ id }) => id === message.to),
  );
  return (
    last && { ...last, isAccepted: routes.isPermissive || isGood(last.reply?.message.status ?? 'failed') }
  );
}

/** The certificate check, while a caller without a sidecar meets it. */
export function handshakes(seen: Watched): Slots[] {
  const call = plaintextCall(seen);
  if (!call) return [];
  const slots: Slot[] = [
    {
      id: 'mtls',
      title: 'mTLS certificate',
      short: 'mTLS',
      state: 'hit',
      note: ['accepted'],
      hasLock: true,
    },
    {
      id: 'plaintext',
      title: 'no certificate',
      short: 'plaintext',
      state: call.isAccepted ? 'warns' : 'stale',
      note: [call.isAccepted ? 'accepted' : 'rejected'],
    },
  ];
  return [{ is: 'slots', slots, more: 0 }];
}

export function plaintextArrows(seen: Watched): Arrow[] {
  const call = plaintextCall(seen);
  if (!call) return [];
  const { from, to, sentAtUs: sentUs } = call.message;
  const arrow = { from, to, sentUs, text: 'plaintext' };
  return [call.isAccepted ? { ...arrow, look: 'asks' } : { ...arrow, look: 'refused', fate: 'turned-back' }];
}
