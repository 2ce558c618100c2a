/** The words for the fault that a node has now. */
import type { SummaryView } from '../../protocol/messages';
import { formatNumber } from '../text/format';
import { downLabel } from './down-labels';

/** The most severe fault of a node in one word; empty when it has none. */
export function faultOf(summary: SummaryView | undefined): 'down' | 'paused' | 'isolated' | 'slow' | '' {
  if (!summary) return '';
  if (summary.life === 'down') return 'down';
  if (summary.paused) return 'paused';
  if (summary.isolated) return 'isolated';
  return summary.slow > 1 ? 'slow' : '';
}

/** That fault with its detail: `crashed` or `killed`, and `slow ×5`. */
export function faultLabel(summary: SummaryView | undefined): string {
  const fault = faultOf(summary);
  if (fault === 'down') return downLabel(summary);
  return summary && fault === 'slow' ? `slow ×${formatNumber(summary.slow)}` : fault;
}
