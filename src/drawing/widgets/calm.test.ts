/** While a lab plays at its own pace, its captions can be read: only their numbers change quickly. */
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { isInSample, isLong } from '../../kernel/testing/effort';
import { SPACES } from '../layout/testing/spaces';
import { flickerIn } from './testing/captions';
import { pacedPlaybacksOf, playbacksOf, snapshotsOf, type Playback } from './testing/playback';

/** Together these have workers, named senders, a full buffer, phones, logs and traced requests. */
const SAMPLE = ['backpressure', 'cascading-failure', 'graphql-n-plus-one', 'saga', 'service-mesh'];
const spaces = isLong ? [SPACES['1440×790'], SPACES['1280×590']] : [SPACES['1366×650']];

async function flickerOf(playbacks: Iterable<Playback>): Promise<string[]> {
  const flaws: string[] = [];
  for (const playback of playbacks) {
    for (const snapshots of await snapshotsOf(playback, spaces))
      flaws.push(...flickerIn(snapshots).map((flaw) => `${playback.name}: ${flaw}`));
  }
  return flaws;
}

describe.each(testedLabs)('the lab $id changes no caption more than once a second', ({ id }) => {
  it.runIf(isInSample(id, SAMPLE))(
    'healthy, in its steps and variants, and after faults',
    async () => {
      const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
      expect(await flickerOf(playbacksOf(lab, lesson))).toEqual([]);
    },
    240_000,
  );

  it('while a step hurries @slow', { timeout: 240_000 }, async () => {
    const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
    // A user presses the button after a few seconds, and between two whole ones.
    const press = { seed: lab.scenario.seed, atSec: 17.05 };
    expect(await flickerOf(pacedPlaybacksOf(lab, lesson ?? expect.fail(), press))).toEqual([]);
  });
});
