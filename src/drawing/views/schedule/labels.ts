/** The labels and summaries of the schedule view, shared by the live view and its static image. Pure. */
import type { Fate, PolicyEffect, Schedule } from '../../../nodes/scheduling/view';
import { counted } from '../../../scenario/text/wording';

/** Labels for each outcome of a job run: `says` in full, `word` in the cell, and `sign` in a narrow cell. */
export const OUTCOME_LABELS: Readonly<
  Record<Fate | PolicyEffect, { says: string; word?: string; sign?: string }>
> = {
  ahead: { says: 'due', word: 'due' },
  waits: { says: 'due', word: 'due' },
  onTime: { says: 'ran on time', word: 'ran', sign: '✓' },
  overdue: { says: 'overdue', word: 'waits', sign: '…' },
  late: { says: 'ran late', word: 'late' },
  skipped: { says: 'skipped by rule', word: 'skipped', sign: '–' },
  replaced: { says: 'replaced by rule', word: 'replaced', sign: '›' },
  missed: { says: 'missed', word: 'missed', sign: '×' },
  lost: { says: 'lost silently', word: 'lost', sign: '?' },
  double: { says: 'ran twice', word: 'twice', sign: '2' },
  merged: { says: 'missed, and merged into a later run', word: 'merged', sign: '→' },
  blocked: { says: 'waits for the previous run', word: 'blocked', sign: '‖' },
  active: { says: 'launched, and not yet done', word: 'active', sign: '•' },
};

const RUN_COUNT_PHRASES = ['has not run', 'has run once', 'has run twice'];

/** How often each daily job that was due has run. */
export function describeDailyJobs({ rows }: Schedule['picture']): string {
  return rows
    .filter(({ isDaily, totals: { ran, lost } }) => isDaily && ran + lost > 0)
    .map(
      ({ job, totals: { ran } }) =>
        `The job ${job} ${RUN_COUNT_PHRASES.at(ran) ?? `has run ${counted(ran, 'time')}`}.`,
    )
    .join(' ');
}

const CATCH_UP_LABELS = {
  none: ['No catch-up', 'a new leader drops the runs that are long overdue'],
  latest: ['Catch-up of the latest', 'the overdue runs of a job merge into its last one'],
  all: ['Catch-up', 'a new leader launches every overdue run'],
} as const;

/** The name of the policy that the board explains, and what it does. */
export function policyLabelOf({ catchUp, forbidsOverlap }: Schedule['picture']): readonly [string, string] {
  if (!forbidsOverlap) return CATCH_UP_LABELS[catchUp];
  const then = { none: 'skips the overdue ones', latest: 'runs the latest', all: 'catches up' }[catchUp];
  return ['No overlap', `a job waits (‖) for its active run (•), then ${then}`];
}

/** The outcomes that get a summary, worst first: the outcome, its label, and whether it counts as a failure. */
const SUMMARISED_OUTCOMES: readonly (readonly [Fate, string, boolean])[] = [
  ['double', 'ran twice', true],
  ['lost', 'lost', true],
  ['missed', 'missed', true],
  ['overdue', 'overdue', false],
  ['late', 'late', false],
  ['skipped', 'skipped', false],
  ['replaced', 'replaced', false],
];

interface Bracket {
  from: number;
  to: number;
  says: string;
  /** Extra text that is appended when the view is wide enough. */
  more: string;
  isFailure: boolean;
}

function bracketOver(
  { rows }: Schedule['picture'],
  [fate, label, isFailure]: (typeof SUMMARISED_OUTCOMES)[number],
): Bracket[] {
  const matchingCells = rows.flatMap(({ cells }) =>
    cells.flatMap((cell, column) => (cell?.fate === fate ? { ...cell, column } : [])),
  );
  if (matchingCells.length === 0) return [];
  const columns = matchingCells.map(({ column }) => column);
  // A cell with several runs records only the worst outcome, so those runs cannot be counted.
  // Nor can runs that reach the left edge, since earlier ones have scrolled out of view.
  const isCountable = matchingCells.every(({ runs, column }) => runs === 1 && column > 0);
  const count = isCountable ? counted(matchingCells.length, 'run') : 'Runs';
  const isMerged = matchingCells.some(({ effect }) => effect === 'merged');
  const more = isMerged ? ': one later run stands in' : fate === 'missed' ? ': their work is never done' : '';
  return [
    {
      from: Math.min(...columns),
      to: Math.max(...columns),
      says: `${count} ${label}`,
      more,
      isFailure,
    },
  ];
}

/**
 * Brackets the columns that have the worst outcome, with a count of those runs. If the worst is `overdue`, earlier late
 * runs may get a bracket of their own.
 */
export function bracketsOf(board: Schedule['picture']): Bracket[] {
  const all = SUMMARISED_OUTCOMES.map((outcome) => ({
    fate: outcome[0],
    brackets: bracketOver(board, outcome),
  }));
  const worst = all.find(({ brackets }) => brackets.length > 0);
  const late = all.find(({ fate }) => fate === 'late')?.brackets.at(0);
  if (!worst || !late) return worst?.brackets ?? [];
  if (worst.fate === 'late') return [{ ...late, more: ', but none is missed' }];
  const from = worst.brackets[0]?.from ?? 0;
  if (worst.fate !== 'overdue' || from - late.from < 4) return worst.brackets;
  const waiting = worst.brackets.map((one) => ({ ...one, says: '', more: 'New runs wait' }));
  return [{ ...late, to: Math.min(late.to, from - 1) }, ...waiting];
}
