// @quick
/** Source of JS-1: computed; the zone is checked against the IANA time zone database. */
import { describe, expect, it } from 'vitest';
import {
  AUTUMN_DAY,
  clockText,
  DAY,
  dueTimes,
  instantOf,
  localAt,
  nextStep,
  noteLaunched,
  noteStep,
  offsetOf,
  runName,
  SPRING_DAY,
  timeText,
  type Job,
} from './index';

const NIGHTLY: Job = { $shared: true, name: 'nightly', dailyAt: 150 };
const HOURLY: Job = { $shared: true, name: 'hourly', every: 60 };

function dueOn(day: number, job: Job, byWallClock: boolean): number[] {
  return dueTimes(job, instantOf(day * DAY) - 1, instantOf((day + 1) * DAY) - 1, byWallClock);
}

describe('the zone', () => {
  it('[SJ1] agrees with the time zone database in each hour of 2026', () => {
    const format = new Intl.DateTimeFormat('en-GB', { timeZone: 'Europe/Berlin', timeStyle: 'short' });
    const hours = Array.from({ length: 365 * 24 }, (_, hour) => hour * 60);
    const differs = (instant: number): boolean =>
      format.format(Date.UTC(2026, 0, 1, 0, instant)) !== timeText(localAt(instant));
    expect(hours.filter(differs)).toEqual([]);
  });
});

describe('GT JS-1: the nights of the clock change', () => {
  it('[SJ5] by the wall clock, a job at 02:30 runs never in spring and twice in autumn', () => {
    expect(dueOn(SPRING_DAY, NIGHTLY, true)).toEqual([]);
    expect(dueOn(AUTUMN_DAY, NIGHTLY, true).map(clockText)).toEqual(['02:30 CEST', '02:30 CET']);
  });

  it('[SJ2] [SJ4] by the rule, it runs once on each day of the year', () => {
    expect(dueOn(SPRING_DAY, NIGHTLY, false).map(clockText)).toEqual(['03:00 CEST']);
    expect(dueOn(AUTUMN_DAY, NIGHTLY, false).map(clockText)).toEqual(['02:30 CEST']);
    for (let day = 0; day < 365; day++) expect(dueOn(day, NIGHTLY, false)).toHaveLength(1);
  });

  it.each([true, false])('[SJ3] an hourly job runs 23 and 25 times (wall clock: %s)', (byWallClock) => {
    expect([SPRING_DAY, AUTUMN_DAY].map((day) => dueOn(day, HOURLY, byWallClock).length)).toEqual([23, 25]);
  });
});

describe('due times that have passed', () => {
  it.each([
    ['none', 17, { through: 15, missed: 3, last: 'missed' }],
    ['none', 15, { through: 15, missed: 2, last: 'launched' }],
    ['latest', 17, { through: 15, missed: 2, last: 'launched' }],
    ['all', 17, { through: 5, missed: 0, last: 'launched' }],
  ] as const)('[SJ6] %s at minute %i', (catchUp, now, step) => {
    expect(nextStep([5, 10, 15], now, catchUp)).toEqual(step);
  });

  it('[SJ6] all means the last 60', () => {
    const due = dueTimes({ $shared: true, name: 'often', every: 1 }, 0, 100);
    expect(nextStep(due, 100, 'all')).toEqual({ through: 41, missed: 40, last: 'launched' });
  });
});

describe('a launch', () => {
  it('[SJ7] has its own name in each pass of the repeated hour', () => {
    const names = dueOn(AUTUMN_DAY, HOURLY, false).map((due) => runName(HOURLY, due));
    expect(new Set(names).size).toBe(25);
  });

  it('[SJ8] [SJ9] is open between its notes, and notes that come again change nothing', () => {
    const notes = { job: HOURLY, through: 0, isOpen: false, lastRun: null };
    const step = { through: 60, missed: 0, last: 'launched' } as const;
    expect([noteStep(notes, step), noteLaunched(notes, 0), notes.isOpen]).toEqual([true, false, true]);
    expect([noteLaunched(notes, 60), noteStep(notes, step), notes.isOpen]).toEqual([true, false, false]);
  });
});

it('[SJ10] of 1,000 hourly jobs that are spread, about 27 share the worst minute', () => {
  const worst = Array.from({ length: 400 }, (_, team) => {
    const minutes = new Array<number>(60).fill(0);
    for (let n = 0; n < 1000; n++) minutes[offsetOf(`team ${team}, job ${n}`, 60)]++;
    return Math.max(...minutes);
  });
  expect(Math.round(worst.reduce((sum, one) => sum + one, 0) / worst.length)).toBe(27);
  expect(dueTimes({ ...HOURLY, offset: 7 }, 7, 130)).toEqual([67, 127]);
});
