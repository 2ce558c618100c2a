/** The claims of all lesson steps, at several moments and seeds. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { judgeLesson } from '../run/lesson/judge';
import type { LessonStepStart } from '../run/lesson/play';
import { lessonStepsOf, type FixLesson } from '../scenario/lab/lesson';
import { LATENCY_KNOB } from '../scenario/model/link-settings';
import { experimentSetup } from '../scenario/lab/experiment';
import { builtIn } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { openLab, testedLabs } from './testing/open-lab';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => {
    const lesson = await loadLesson(id);
    if (!lesson) throw new Error(`The lab ${id} has no lesson.ts.`);
    return { ...(await openLab(id)), lesson };
  }),
);

/** Whole seconds are in step with the timers of many labs. These times, from the opening of a lab, are not. */
const ODD_SEC = [2.37, 6.71, 23.45, 1.2, 3.55, 5.08, 8.94, 12.6, 17.26];

/** Three seeds at three moments, and odd moments with a new seed each. A short test takes a part of them. */
function pressesOf(seed: number, opensAtSec = 10): LessonStepStart[] {
  const nine = [0, 1, 2].flatMap((more) => [11, 14, 20].map((atSec) => ({ seed: seed + more, atSec })));
  const odd = ODD_SEC.map((sec, i) => ({ seed: seed + 3 + i, atSec: opensAtSec + sec }));
  return isLong ? [...nine, ...odd] : [odd[0]];
}

it.each(labs)(
  'the beats of $id hold',
  ({ lab, lesson }) => {
    const broken = pressesOf(lab.scenario.seed, lab.opensAtSec).flatMap((press) =>
      judgeLesson(builtIn, lab, lesson, press)
        .filter(({ held }) => !held)
        .map(({ id, says }) => `seed ${press.seed} at ${press.atSec} s, ${id}: ${says}`),
    );
    expect(broken).toEqual([]);
  },
  600_000,
);

it.each([
  ['distributed-lock', 7, 14, 'c1 does not get the lock for seconds'],
  ['consistent-hashing', 15, 15.08, 'the salt spreads single virtual nodes evenly'],
])('the lesson of %s holds with seed %d at %d s, where %s', async (id, seed, atSec) => {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  const verdicts = judgeLesson(builtIn, lab, lesson ?? expect.fail(id), { seed, atSec });
  expect(verdicts.map(({ held, says }) => held || says)).toEqual([true, true, true]);
});

it.each(labs)(
  'the panel of $id has every knob that its lesson steps turn, with room for the value',
  ({ lab, lesson }) => {
    const turned = lessonStepsOf(lesson)
      .flatMap(({ now, before }) => [now, before])
      .flatMap(({ knobs, turned, inputs }) => [
        ...Object.entries({ ...knobs, ...turned }),
        ...experimentSetup(
          lab,
          { inputs: inputs.filter((text) => text.includes(' set ')) },
          false,
        ).inputs.map(({ target, args }) => [target, args[0]] as const),
      ]);
    const missing = turned.filter(([target, value]) => {
      const knob = lab.knobs.find((one) => one.target === target);
      // Every panel has the delay of the links.
      if (!knob) return target !== LATENCY_KNOB;
      return knob.range !== undefined && (Number(value) < knob.range[0] || Number(value) > knob.range[1]);
    });
    expect([...new Set(missing.map((knob) => knob.join('=')))]).toEqual([]);
  },
);

describe('a beat does not hold', async () => {
  const { lab } = await openLab('retries');
  const lesson = (await loadLesson('retries')) as FixLesson;
  const brokenWith = (change: Partial<FixLesson>): string[] =>
    judgeLesson(builtIn, lab, { ...lesson, ...change }, { seed: 7, atSec: 11 }).flatMap(({ id, held }) =>
      held ? [] : [id],
    );

  it('whose trouble does no harm', () => {
    expect(brokenWith({ break: { button: '', inputs: ['0s slow api 1.1'] } })).toEqual(['break', 'cure']);
  });

  it('whose fix changes nothing, and so costs nothing', () => {
    expect(brokenWith({ cure: { button: '', knobs: {} } })).toEqual(['cure', 'price']);
  });
});
