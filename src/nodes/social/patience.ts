/** The timeout of all calls in this room. */
import type { Context } from '../../kernel/index';

/** Key of the policies. */
export const PATIENT = 'patient';

export function usePatience(ctx: Pick<Context, 'usePolicies'>): void {
  ctx.usePolicies(PATIENT, [{ id: 'timeout', params: { timeoutMs: 1000 } }]);
}
