/** What a display shows: the sum of its reports, and how far viewers can trust it. */
import { addUp, stillOpen } from '../../../patterns/tally/index';
import { namesOf } from '../reports';
import type { DisplayState } from './state';

type Status = { text: string; tone: 'calm' | 'good' | 'warn' };

/** After this time without a new report, a count is old. */
const OLD_US = 2_000_000;

export function shownVotes({ reports }: DisplayState): number[] {
  return addUp([...reports.values()].map(({ votes }) => votes));
}

export function statusOf({ reports, lookedAtUs }: DisplayState): Status {
  const all = [...reports.values()];
  if (all.length === 0) return { text: 'no counts yet', tone: 'calm' };
  const open = stillOpen(reports, all[0].partitions);
  if (open.length === 0) return { text: 'final result', tone: 'good' };
  if (open.length < all[0].partitions)
    return { text: `not final · waits for ${namesOf(open)}`, tone: 'warn' };
  const old = open.filter((partition) => lookedAtUs - (reports.get(partition)?.atUs ?? 0) > OLD_US);
  const behind = old.length === 1 ? `partition ${old[0]} lags` : `${old.length} partitions lag`;
  if (old.length > 0) return { text: `stale · ${behind}`, tone: 'warn' };
  return { text: 'still counting', tone: 'calm' };
}
