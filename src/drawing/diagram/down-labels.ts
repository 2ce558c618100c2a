/** Labels and help texts for the two faults that take a node down: crash and kill. */
import type { SummaryView } from '../../protocol/messages';

export const CRASH_HELP =
  'Power off the machine. It sends nothing, so callers only notice when they time out. Kill, in contrast, ' +
  'fails calls at once.';
export const KILL_HELP =
  'Kill the process, as kill -9 does. Unlike after a crash, the machine stays up: connections are reset or ' +
  'refused at once.';

/** The state of a node that is down. */
export function downLabel(summary: Pick<SummaryView, 'killed'> | undefined): 'killed' | 'crashed' {
  return summary?.killed ? 'killed' : 'crashed';
}
