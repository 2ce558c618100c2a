/** Captions that only just fit on a laptop. A lower diagram or a higher threshold would drop them unnoticed. */
import { expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { factsOf } from '../../labs/testing/lab-facts';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { playLessonRun } from '../../run/lesson/play';
import { lessonStepsOf } from '../../scenario/lab/lesson';
import { builtIn } from '../../scenario/model/parts';
import { SPACES } from '../layout/testing/spaces';
import { flattenMarks } from './marks';
import { snapshotsOf } from './testing/playback';

const captions = testedLabs.flatMap(({ id }) => {
  const { laptopCaption } = factsOf(id);
  return laptopCaption === undefined ? [] : [[id, laptopCaption]];
});

it.each(captions)(
  'a card of %s says “%s” at 1366×650 after the first lesson step',
  async (id, caption) => {
    const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
    if (!lesson) throw new Error(`${id} has no lesson`);
    const [{ now, words }] = lessonStepsOf(lesson);
    const { session } = playLessonRun(builtIn, lab, now, { seed: lab.scenario.seed, atSec: 12.3 });
    const drawn = { ...lab, ...lesson.picture, ...words?.picture };
    const playback = { name: id, lab: drawn, session, times: [session.playheadUs] };
    const [[{ cards }]] = await snapshotsOf(playback, [SPACES['1366×650']]);
    const marks = cards.flatMap((card) => flattenMarks(card.marks));
    expect(marks.flatMap((mark) => (mark.is === 'text' ? mark.text : [])).join('\n')).toContain(caption);
  },
  60_000,
);
