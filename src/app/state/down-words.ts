/** Labels and help texts for the two faults that take a node down: crash and kill. */
import type { SummaryView } from '../../protocol/messages';

export const CRASH_HELP = 'The machine falls silent. Others notice it only when their timeouts end.';
export const KILL_HELP =
  'Kill the process, as kill -9 does. Connections close, and calls are refused at once.';

/** The state of a node that is down. */
export function downLabel(summary: Pick<SummaryView, 'killed'> | undefined): 'killed' | 'crashed' {
  return summary?.killed ? 'killed' : 'crashed';
}
