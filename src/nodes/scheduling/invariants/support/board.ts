/** The accounts of the last minutes and the next ones, as the schedule board shows them. */
import { US_PER_S } from '../../../../kernel/index';
import { clockText, dueTimes, localAt, timeText, type Job } from '../../../../patterns/scheduling/index';
import { counted } from '../../../wording/phrases';
import type { Fate, PolicyEffect, Schedule, ScheduleRow } from '../../view';
import { totalsOf, type Account, type Accounts } from './accounts';

const MINUTES = 14;
const AHEAD = 1;

/** Of several runs in one cell, the board shows the fate that comes last here. */
const WORSE: readonly Fate[] = [
  'ahead',
  'onTime',
  'waits',
  'late',
  'skipped',
  'replaced',
  'overdue',
  'missed',
  'lost',
  'double',
];

function whenText(job: Job): string {
  if ('dailyAt' in job) return `daily ${timeText(job.dailyAt)}`;
  if (job.every === 60) return 'hourly';
  return job.every === 1 ? 'every minute' : `every ${job.every} min`;
}

function effectOn(account: Account, due: number, now: number, forbidsOverlap: boolean): PolicyEffect | null {
  const { fates, merged, awaited, through } = account;
  if (fates.get(due) === 'missed' && merged.includes(due)) return 'merged';
  if (!forbidsOverlap || !awaited.has(through) || due < through || due > now) return null;
  if (due > through) return 'blocked';
  return due < now ? 'active' : null;
}

function cellsOf(
  accounts: readonly Account[],
  instants: number[],
  now: number,
  forbidsOverlap: boolean,
): ScheduleRow['cells'] {
  const cells: ScheduleRow['cells'] = instants.map(() => null);
  const [first, last] = [instants[0], instants[MINUTES - 1]];
  for (const account of accounts) {
    const { job, fates, refused, delays } = account;
    // By the wall clock, a job also runs at times that the rule does not have.
    for (const due of new Set([...dueTimes(job, first - 1, last), ...fates.keys()])) {
      if (due < first || due > last) continue;
      const fate = fates.get(due) ?? (due > now ? 'ahead' : due === now ? 'waits' : 'overdue');
      const effect = accounts.length === 1 ? effectOn(account, due, now, forbidsOverlap) : null;
      const cell = (cells[due - first] ??= { fate, runs: 0, lateMin: 0, wasRefused: false, effect });
      cell.runs++;
      cell.lateMin = Math.max(cell.lateMin, delays.get(due) ?? 0);
      cell.wasRefused ||= refused.includes(due);
      if (WORSE.indexOf(fate) > WORSE.indexOf(cell.fate)) cell.fate = fate;
    }
  }
  return cells;
}

function overdueOf({ job, through, awaited }: Account, now: number): number {
  return dueTimes(job, through, now - 1).length + [...awaited.keys()].filter((due) => due < now).length;
}

function rowOf(
  name: string,
  accounts: readonly Account[],
  instants: number[],
  now: number,
  forbidsOverlap: boolean,
): ScheduleRow {
  const [{ job }] = accounts;
  return {
    job: name,
    when: accounts.length > 1 ? counted(accounts.length, 'job') : whenText(job),
    isDaily: 'dailyAt' in job,
    cells: cellsOf(accounts, instants, now, forbidsOverlap),
    totals: totalsOf(accounts),
    overdue: accounts.reduce((sum, account) => sum + overdueOf(account, now), 0),
  };
}

export function drawBoard({
  start,
  nowUs,
  jobs,
  leaders,
  catchUp,
  forbidsOverlap,
}: Accounts): Schedule['picture'] | null {
  if (jobs.size === 0) return null;
  const now = start + Math.floor(nowUs / US_PER_S);
  const first = Math.max(start + 1, now + AHEAD + 1 - MINUTES);
  const instants = Array.from({ length: MINUTES }, (_, index) => first + index);
  const columnOf = (us: number): number => start + us / US_PER_S - first;
  const rows = new Map<string, Account[]>();
  for (const account of jobs.values()) {
    const name = account.job.group ?? account.job.name;
    if (!rows.has(name)) rows.set(name, []);
    rows.get(name)?.push(account);
  }
  return {
    catchUp,
    forbidsOverlap,
    clock: clockText(now),
    now: now - first,
    minutes: instants.map((instant) => ({
      time: timeText(localAt(instant)),
      isAfterChange: localAt(instant) !== localAt(instant - 1) + 1,
    })),
    leaders: leaders.flatMap(({ leader, sinceUs }, i) => {
      const from = Math.max(0, columnOf(sinceUs));
      const length = columnOf(leaders.at(i + 1)?.sinceUs ?? nowUs) - from;
      return length > 0 ? { leader, from, length } : [];
    }),
    rows: [...rows].map(([name, accounts]) => rowOf(name, accounts, instants, now, forbidsOverlap)),
  };
}
