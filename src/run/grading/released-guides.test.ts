/** A result of any released guide is judged, by the questions that its student saw. */
import { beforeAll, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { loadGuide, loadReleasedGuides } from '../../labs/guides';
import { loadLab } from '../../labs/index';
import { markOf, resultCode, workCode } from '../../scenario/formats/results/guide-result';
import { builtIn, loadAllParts } from '../../scenario/model/parts';
import { collectResults } from '../shared/class-results';
import { loadReleasedGuide } from '../shared/released-guide';
import { labAtRevision } from '../shared/saved-moment';
import { createSyncJudge } from './sync-judge';

const guides = Object.entries(await loadReleasedGuides()).map(([key, { stops }]) => {
  const [mark, id, ...lab] = key.split('/').reverse();
  return { key, lab: lab.reverse().join('/'), id, mark, stops };
});

beforeAll(loadAllParts);

it('finds the guide of a result with any released mark', async () => {
  for (const { key, lab, id, mark, stops } of guides) {
    const answers = workCode({ stops }, { guesses: {}, done: [] });
    const code = await resultCode({ mark, name: 'Ada', atSec: 1, answers, tries: {} });
    const link = `https://example.org/#/${lab}/guide/${id}/r/${code}`;
    const { piles, unread } = await collectResults([{ name: 'mail', text: link }]);
    expect([unread, piles.map(({ guide }) => guide.stops.length)], key).toEqual([[], [stops.length]]);
  }
});

it.each(guides.filter((_, index) => isLong || index % 16 === 0))(
  '$key has a right answer to each question, and the same as today while its mark stays',
  async ({ lab: labId, id, mark }) => {
    const today = (await loadLab(labId)) ?? expect.fail();
    const released = (await loadReleasedGuide(labId, id, mark)) ?? expect.fail();
    const lab = (await labAtRevision(released, today)) ?? expect.fail();
    const rights = await createSyncJudge(builtIn, lab, { ...released, id }).rights();
    const unanswered = released.stops.filter(({ question }, index) => question && !rights[index].length);
    expect(unanswered).toEqual([]);
    const guide = (await loadGuide(labId, id)) ?? expect.fail();
    if (markOf(guide) === mark) expect(await createSyncJudge(builtIn, today, guide).rights()).toEqual(rights);
  },
);
