/**
 * Moments that users have stored in released versions open for good, at the same event of the same run. `RELEASE=1 npx
 * vitest run src/app/features/share/released.test.ts` adds a moment of each lab that has changed since the last release. When a
 * wrong result is corrected, `UPDATE_RELEASED=1` writes the moments of its lab again: name the correction in the
 * commit.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../../labs/index';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { isSameRun } from '../../../run/shared/saved-moment';
import { readFile } from '../../../scenario/formats/file';
import { labRevision } from '../../../scenario/formats/revision';
import { encodedMomentIn } from './link';
import { readLink } from './read-link';
import { makeSample, openMoment, runScenario, sampleText, type RunPosition } from './testing/samples';

interface Sample extends RunPosition {
  lab: string;
  /** The revision of the lab at the time of the release. */
  revision: string;
  link: string;
}

const FILE = 'moments.json';
const samples = JSON.parse(sampleText(FILE)) as Sample[];

async function momentOf({ lab, link }: Sample) {
  const read = await readLink(lab, encodedMomentIn(link, lab) ?? '');
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

if (process.env.RELEASE === '1') {
  for (const { id } of labEntries) {
    const lab = await loadLab(id);
    const revision = lab && labRevision(lab);
    if (!lab || !revision || samples.some((one) => one.lab === id && one.revision === revision)) continue;
    samples.push({ ...(await makeSample(id, lab)), revision });
  }
}
if (process.env.UPDATE_RELEASED === '1')
  for (const sample of samples) Object.assign(sample, (await openMoment(await momentOf(sample))).stand);
if (process.env.RELEASE === '1' || process.env.UPDATE_RELEASED === '1') {
  writeFileSync(join(import.meta.dirname, 'released', FILE), `${JSON.stringify(samples, null, 2)}\n`);
}

describe('a released link', () => {
  it('is there for every released lab', () => {
    expect(releasedLabIds.filter((id) => !samples.some(({ lab }) => lab === id))).toEqual([]);
  });

  it.each(samples)('to $lab at revision $revision opens where it did', async (sample) => {
    const moment = await momentOf(sample);
    const { stand, known } = await openMoment(moment);
    const { us, events, hash, modes } = sample;
    expect(stand).toEqual({ us, events, hash, modes });
    expect([known, isSameRun(moment, stand)]).toEqual([true, true]);
  });
});

describe('a released recording', () => {
  it.each([
    ['cap.faultline.json', 7_451_327, 1115],
    ['load-balancing.faultline.json', 9_314_159, 2258],
    ['retries.faultline.json', 2_400_000, 497],
  ])('%s opens where it did', async (name, us, events) => {
    const read = readFile(name, Buffer.from(sampleText(name)));
    if (!read.ok || !read.value.moment) throw new Error('It is no recording.');
    const { stand, known } = await openMoment(read.value.moment);
    expect([known, stand.us, stand.events]).toEqual([true, us, events]);
  });
});

describe('a released scenario file', () => {
  it.each([
    ['own.scenario.json', 795, '5163aaf2c6467060'],
    ['load-balancing.scenario.json', 1140, '427a5959be29bc9b'],
  ])('%s gives the run it gave', (name, events, hash) => {
    const read = readFile(name, Buffer.from(sampleText(name)));
    if (!read.ok || !read.value.scenario) throw new Error('It is no scenario.');
    const stand = runScenario(read.value.scenario, 5);
    expect([stand.events, stand.hash]).toEqual([events, hash]);
  });
});
