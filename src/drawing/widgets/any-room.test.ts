/** Panels leave the diagram any width. It may then pan, but the words of its cards stay legible. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isInSample, isLong } from '../../kernel/testing/effort';
import { loadLesson } from '../../labs/lessons';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { playLessonRun } from '../../run/lesson/play';
import { lessonStepsOf } from '../../scenario/lab/lesson';
import { builtIn } from '../../scenario/model/parts';
import { diagramCheckerOf } from './testing/look';

/** A column of one-line and expanded cards, a flat card among many, and a long chain. */
const IN_CI = ['outbox', 'sync-vs-async', 'multi-level-cache'];

const columns = fc.record({
  width: fc.integer({ min: 560, max: 1400 }),
  height: fc.integer({ min: 346, max: 666 }),
  isPhone: fc.constant(false),
});
const rows = fc.record({
  width: fc.integer({ min: 343, max: 559 }),
  height: fc.constant(320),
  isPhone: fc.constant(true),
});
const ROOMS = await fc.sample(fc.oneof(columns, rows), { seed: 1, numRuns: isLong ? 200 : 40 });

it.each(testedLabs.map(({ id }) => id).filter((id) => isInSample(id, IN_CI)))(
  'the cards of %s hold their words in any room',
  async (id) => {
    const [{ lab }, lesson] = [await openLab(id), await loadLesson(id)];
    const flaws: string[] = [];
    for (const [i, { id: step, now, words }] of (lesson ? lessonStepsOf(lesson) : []).entries()) {
      const { session } = playLessonRun(builtIn, lab, now, { seed: lab.scenario.seed, atSec: 5 });
      const pictures = [{ ...lab, ...lesson?.picture, ...words?.picture }, ...(i === 0 ? [lab] : [])];
      for (const picture of pictures.filter(({ opening }) => opening?.opened)) {
        const look = await diagramCheckerOf(picture, session);
        for (const room of ROOMS)
          flaws.push(...look(room).map((flaw) => `${step}, ${room.width}×${room.height}: ${flaw}`));
      }
    }
    expect(flaws.filter((flaw) => !flaw.endsWith('it pans'))).toEqual([]);
  },
  120_000,
);
