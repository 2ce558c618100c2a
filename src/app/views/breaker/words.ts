/** The three states of a circuit breaker in words, with the numbers of the present one. Pure. */
import type { BreakerView } from '../../../nodes/serving/shown';

export const STATES = [
  { id: 'closed', title: 'Closed', means: 'Calls go through.', next: 'too many calls fail' },
  { id: 'open', title: 'Open', means: 'Calls are refused at once, so nobody waits.', next: 'after a wait' },
  { id: 'halfOpen', title: 'Half-open', means: 'A few trial calls go through.', next: '' },
] as const;

/** The state that a mode acts like. */
export function stateOf(mode: BreakerView['mode']): (typeof STATES)[number]['id'] {
  if (mode === 'forcedOpen') return 'open';
  return mode === 'disabled' ? 'closed' : mode;
}

type Facts = Pick<BreakerView, 'mode' | 'sinceUs' | 'calls' | 'failed' | 'permitsUsed'>;

export function sayNow({ mode, sinceUs, calls, failed, permitsUsed }: Facts, nowUs: number): string {
  switch (mode) {
    case 'closed':
      return calls === 0 ? 'no calls counted yet' : `${failed} of the last ${calls} failed`;
    case 'open':
      return `for ${(Math.max(0, nowUs - sinceUs) / 1e6).toFixed(1)} s now`;
    case 'halfOpen':
      return `${permitsUsed} on trial, ${failed} failed`;
    case 'forcedOpen':
      return 'held open by you';
    case 'disabled':
      return 'disabled by you';
  }
}
