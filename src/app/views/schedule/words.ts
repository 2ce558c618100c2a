/** The words of the schedule board. Pure. */
import type { Fate, Schedule } from '../../../nodes/scheduling/shown';
import { counted } from '../../../scenario/wording';

/** The minutes up to now, joined where the same scheduler led. */
export function leadSpans({ minutes, now }: Schedule['picture']): { leader: string; length: number }[] {
  const spans: { leader: string; length: number }[] = [];
  for (const { leader } of minutes.slice(0, now + 1)) {
    const last = spans.at(-1);
    if (last?.leader === leader) last.length++;
    else spans.push({ leader, length: 1 });
  }
  return spans;
}

const TIMES = ['has not run', 'has run once', 'has run twice'];

/** How often each daily job that was due has run. */
export function sayDaily({ rows }: Schedule['picture']): string {
  return rows
    .filter(({ isDaily, totals: { ran, lost } }) => isDaily && ran + lost > 0)
    .map(
      ({ job, totals: { ran } }) => `The job ${job} ${TIMES.at(ran) ?? `has run ${counted(ran, 'time')}`}.`,
    )
    .join(' ');
}

export const CATCH_UP = {
  none: ['No catch-up', 'a new leader drops overdue runs that nobody has begun'],
  latest: ['Catch-up of the latest', 'a new leader launches only the last overdue run of each job'],
  all: ['Catch-up', 'a new leader launches every overdue run'],
} as const;

/** Tells whether runs still wait although their time is over. */
export function isBehind(rows: Schedule['picture']['rows']): boolean {
  return rows.some(({ overdue }) => overdue > 0);
}

/** The worst first. */
const TOLD: readonly (readonly [Fate, string, boolean])[] = [
  ['double', 'ran twice', true],
  ['lost', 'lost', true],
  ['missed', 'missed', true],
  ['overdue', 'overdue', false],
  ['late', 'late', false],
  ['skipped', 'skipped', false],
  ['replaced', 'replaced', false],
];

/** The columns with the worst fate on the board, and how many runs have met it. */
export function bracketOf({
  rows,
}: Schedule['picture']): { from: number; to: number; says: string; isHarm: boolean } | null {
  const hasLate = rows.some(({ cells }) => cells.some((cell) => cell?.fate === 'late'));
  for (const [fate, what, isHarm] of TOLD) {
    const found = rows.flatMap(({ cells }) =>
      cells.flatMap((cell, column) => (cell?.fate === fate ? { column, runs: cell.runs } : [])),
    );
    if (found.length === 0) continue;
    const columns = found.map(({ column }) => column);
    // A cell of several runs has only the fate of its worst.
    const count = found.every(({ runs }) => runs === 1) ? counted(found.length, 'run') : 'Runs';
    return {
      from: Math.min(...columns),
      to: Math.max(...columns),
      says:
        fate === 'late' && !isBehind(rows)
          ? 'All have run: none is missed'
          : fate === 'overdue' && hasLate
            ? 'New runs wait'
            : `${count} ${what}`,
      isHarm,
    };
  }
  return null;
}
