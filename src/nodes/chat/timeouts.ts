/** How long each node waits for an answer. A caller waits longer than those behind it, so it learns why they failed. */
import type { Context } from '../../kernel/index';

const TIMEOUTS_MS = { store: 500, server: 800, gateway: 1200, handshake: 4000 };

/** Declares a key of policies for each named wait. */
export function declareTimeouts(
  ctx: Pick<Context, 'usePolicies'>,
  ...keys: (keyof typeof TIMEOUTS_MS)[]
): void {
  for (const key of keys) ctx.usePolicies(key, [{ id: 'timeout', params: { timeoutMs: TIMEOUTS_MS[key] } }]);
}
