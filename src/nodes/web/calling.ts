/** The timeout that all nodes of this module give their calls. */
import { real, type NumberSpec } from '../../kernel/index';

/** The key of the policies. */
export const CALL = 'call';

export function timeoutParam(ms: number): NumberSpec {
  const help = 'How long the node waits for a response.';
  return real({ title: 'Timeout', help, unit: 'ms', min: 1, max: 600_000, default: ms, logScale: true });
}
