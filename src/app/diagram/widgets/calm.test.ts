/** While a lab plays at its own pace, its captions can be read: only their numbers change quickly. */
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../../labs/lessons';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { takesAll } from '../../../labs/testing/sample';
import { SPACES } from '../layout/testing/spaces';
import { flickerIn } from './testing/captions';
import { playbacksOf, snapshotsOf } from './testing/playback';

/** Together these have workers, named senders, a full buffer, phones, logs and traced requests. */
const SAMPLE = ['backpressure', 'cascading-failure', 'graphql-n-plus-one', 'saga', 'service-mesh'];
const spaces = takesAll ? [SPACES['1440×790'], SPACES['1280×590']] : [SPACES['1366×650']];

describe.each(testedLabs.filter(({ id }) => takesAll || SAMPLE.includes(id)))('the lab $id', ({ id }) => {
  it('changes no caption more than once a second: healthy, in its steps and variants, and after faults', async () => {
    const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
    const flaws: string[] = [];
    for (const playback of playbacksOf(lab, lesson)) {
      for (const snapshots of await snapshotsOf(playback, spaces))
        flaws.push(...flickerIn(snapshots).map((flaw) => `${playback.name}: ${flaw}`));
    }
    expect(flaws).toEqual([]);
  }, 240_000);
});
