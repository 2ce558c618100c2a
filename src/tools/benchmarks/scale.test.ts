import { describe, expect, it } from 'vitest';
import { Stage } from './places';
import type { Finding } from './row';
import { singleRows } from './rows';
import { FAST, figureRow, framesRow, SLOW, type Frames, type Goal } from './scale';

/** Speeds of simjs: below, at, between and above those of the goals. */
const SPEEDS = [0.25, 0.5, 1, 1.5, 2, 4];

const machine = (simjs: number) => ({ simjs: () => Promise.resolve(simjs) });

function figure(simjs: number, goal: Goal, raw: number): Promise<Finding> {
  return figureRow(machine(simjs), 'row', goal, () => Promise.resolve(raw)).measure();
}

function frames(simjs: number, drawn: Frames): Promise<Finding> {
  return framesRow(machine(simjs), 'row', SLOW, () => Promise.resolve(drawn)).measure();
}

describe.each(SPEEDS)('the same work gets the same verdict where simjs does %s M/s', (simjs) => {
  it.each([SLOW, FAST])('a time or a rate, with a goal for %s M/s', async (set) => {
    const faster = simjs / set;
    const time = { below: 3, unit: 's', simjs: set };
    expect(await figure(simjs, time, 2.9 / faster)).toMatchObject({ scaled: '2.9 s', met: true });
    expect(await figure(simjs, time, 3.1 / faster)).toMatchObject({ scaled: '3.1 s', met: false });
    const rate = { atLeast: 5_000, unit: 'runs/s', simjs: set };
    expect(await figure(simjs, rate, 5_100 * faster)).toMatchObject({ scaled: '5,100 runs/s', met: true });
    expect(await figure(simjs, rate, 4_900 * faster)).toMatchObject({ scaled: '4,900 runs/s', met: false });
  });

  it('frames, of which no processor draws more than 60 a second', async () => {
    const drawn = (msAtGoal: number): Frames => {
      const frameMs = (msAtGoal * SLOW) / simjs;
      const count = Math.min(60, 1000 / frameMs);
      return { count, totalMs: 1000, busyMs: count * frameMs, simulatedMs: 1000 };
    };
    expect(await frames(simjs, drawn(17))).toMatchObject({ scaled: '17.0 ms a frame', met: true });
    expect(await frames(simjs, drawn(19))).toMatchObject({ scaled: '19.0 ms a frame', met: false });
  });
});

it('cheap frames are not enough when too few come, or when the run stands still', async () => {
  const smooth = { count: 60, totalMs: 1000, busyMs: 60, simulatedMs: 1000 };
  expect(await frames(2, smooth)).toMatchObject({ met: true });
  expect(await frames(2, { ...smooth, count: 54 })).toMatchObject({ met: false });
  expect(await frames(2, { ...smooth, simulatedMs: 860 })).toMatchObject({ met: false });
});

it('a row gives its raw figure too, and scales by the mean of simjs before and after it', async () => {
  const speeds = [1, 2];
  const varying = { simjs: () => Promise.resolve(speeds.shift() ?? NaN) };
  const row = figureRow(varying, 'row', { below: 3, unit: 's', simjs: SLOW }, () => Promise.resolve(0.9));
  expect(await row.measure()).toEqual({ says: '0.9 s', peer: '1.50 M/s', scaled: '2.7 s', met: true });
});

it('every goal that is no ratio and no size names its speed of simjs', () => {
  const rows = singleRows(
    new Stage({ root: '', bundle: '', bundleWithTwins: () => '', findBrowser: () => null }),
  );
  const unnamed = rows.filter(({ simjs }) => simjs === undefined).map(({ name }) => name);
  expect(unnamed.filter((name) => !/^size:|: memory |÷/.test(name))).toEqual([]);
});
