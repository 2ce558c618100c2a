/**
 * Moments that users have stored in released versions open for good, at their time and with their inputs. `RELEASE=1 npx
 * vitest run src/app/features/share/released.test.ts` adds a moment of each lab that has changed since the last release.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../../labs/index';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { readFile } from '../../../scenario/formats/file';
import type { Moment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { labRevision } from '../../../scenario/formats/revision';
import { encodedMomentIn } from './link';
import { readLink } from './read-link';
import { makeSample, openMoment, runScenario, sampleText } from './testing/samples';

interface Sample {
  lab: string;
  /** The revision of the lab at the time of the release. */
  revision: string;
  link: string;
  us: number;
  /** The number of inputs in all its branches. */
  inputs: number;
}

const FILE = 'moments.json';
const samples = JSON.parse(sampleText(FILE)) as Sample[];

async function momentOf({ lab, link }: Pick<Sample, 'lab' | 'link'>) {
  const read = await readLink(lab, encodedMomentIn(link, lab) ?? '');
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

function countInputs(moment: Moment): number {
  return writeMoment(moment).inputs.length;
}

if (process.env.RELEASE === '1') {
  for (const { id } of labEntries) {
    const lab = await loadLab(id);
    const revision = lab && labRevision(lab);
    if (!lab || !revision || samples.some((one) => one.lab === id && one.revision === revision)) continue;
    const { link, us } = await makeSample(id, lab);
    samples.push({ lab: id, revision, link, us, inputs: countInputs(await momentOf({ lab: id, link })) });
  }
  writeFileSync(join(import.meta.dirname, 'released', FILE), `${JSON.stringify(samples, null, 2)}\n`);
}

describe('a released link', () => {
  it('is there for every released lab', () => {
    expect(releasedLabIds.filter((id) => !samples.some(({ lab }) => lab === id))).toEqual([]);
  });

  it.each(samples)('to $lab at revision $revision opens at its time', async (sample) => {
    const moment = await momentOf(sample);
    const { stand, known } = await openMoment(moment);
    expect([known, stand.us, countInputs(moment)]).toEqual([true, sample.us, sample.inputs]);
  });
});

describe('a released recording', () => {
  it.each([
    ['cap.faultline.json', 7_451_327],
    ['load-balancing.faultline.json', 9_314_159],
    ['retries.faultline.json', 2_400_000],
  ])('%s opens at its time', async (name, us) => {
    const read = readFile(name, Buffer.from(sampleText(name)));
    if (!read.ok || !read.value.moment) throw new Error('It is no recording.');
    const { stand, known } = await openMoment(read.value.moment);
    expect([known, stand.us]).toEqual([true, us]);
  });
});

describe('a released scenario file', () => {
  it.each(['own.scenario.json', 'load-balancing.scenario.json'])('%s opens whole, and runs', (name) => {
    const read = readFile(name, Buffer.from(sampleText(name)));
    if (!read.ok || !read.value.scenario) throw new Error('It is no scenario.');
    expect(read.value.scenario).toEqual({ ...(JSON.parse(sampleText(name)) as object), version: 2 });
    expect(runScenario(read.value.scenario, 5).events).toBeGreaterThan(500);
  });
});
