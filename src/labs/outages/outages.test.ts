/** What holds for every outage. `FAULTLINE_LABS=slack-2022` limits it to one. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { judgeOutage, OUTAGE_SEEDS } from '../../run/grading/outage';
import { markOf } from '../../scenario/formats/results/guide-result';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { OUTAGE_LAB } from '../../scenario/system/types';
import { loadGuide } from '../guides';
import { labEntries, loadLab } from '../index';
import { outages } from './index';

const SEEDS = isLong ? OUTAGE_SEEDS : 2;
const wanted = process.env.FAULTLINE_LABS?.split(',');

async function load(id: string) {
  const [lab, guide] = await Promise.all([loadLab(OUTAGE_LAB + id), loadGuide(OUTAGE_LAB + id, 'tour')]);
  if (!lab || !guide) throw new Error(`The outage ${id} lacks its lab or its guide.`);
  await loadParts(lab.scenario, lab.invariants);
  return { lab, guide };
}

it.each([
  ['dynamodb-2015', 'e71a6296'],
  ['dynamodb-2025', '9f2a2ff3'],
  ['github-2018', 'ede15b93'],
  ['google-cloud-2025', '0accad11'],
  ['incident-io-2022', 'beffc94d'],
  ['slack-2021', '803eef8c'],
  ['slack-2022', '4d93c2dc'],
  ['twilio-2013', 'b01293ee'],
])('%s keeps the mark that released results carry, however it is worded', async (id, mark) => {
  const { guide } = await load(id);
  const reworded = JSON.stringify(guide, (key, value: unknown) => (key === 'says' ? 'other words' : value));
  expect([markOf(guide), markOf(JSON.parse(reworded) as typeof guide)]).toEqual([mark, mark]);
});

it('names each outage by its company and its year, and by no lab', () => {
  for (const { id, title } of outages) expect(title).toMatch(new RegExp(`^[^,]+, .* ${id.slice(-4)}$`));
  expect(outages.filter(({ id }) => labEntries.some((lab) => lab.id === id))).toEqual([]);
});

describe.each(outages.filter(({ id }) => wanted?.includes(id) ?? true))('$id', (outage) => {
  it('has a report, labs that exist, and a list of what is left out', async () => {
    const { id, title, source, patterns, cures, leftOut } = outage;
    expect((await load(id)).lab.scenario.title).toBe(title);
    expect(source).toMatch(/^https:\/\//);
    expect(labEntries.map((lab) => lab.id)).toEqual(expect.arrayContaining([...patterns, ...cures]));
    expect(Math.min(patterns.length, cures.length, leftOut.length)).toBeGreaterThan(0);
  });

  it('has five stops of one run, each with a claim and the real time', async () => {
    const { stops } = (await load(outage.id)).guide;
    expect(stops.map(({ onCall }) => onCall !== undefined)).toEqual([false, false, false, true, false]);
    expect(stops.map(({ question }) => question !== undefined)).toEqual([false, false, true, true, false]);
    expect(stops.filter(({ shows, clock, run }, i) => !shows?.length || !clock || (run && i > 0))).toEqual(
      [],
    );
    for (const piece of Object.keys(stops[3].cure ?? {})) expect(stops[3].inputs?.join()).toContain(piece);
    const acts = stops[3].onCall?.acts ?? [];
    expect(new Set(acts.map(({ ends }) => ends))).toEqual(new Set([true, false]));
    expect(acts.filter(({ shows }) => shows.length === 0)).toEqual([]);
  });

  it(`keeps each fact with ${SEEDS} seeds`, { timeout: 300_000 }, async () => {
    const { lab, guide } = await load(outage.id);
    expect(judgeOutage(builtIn, lab, guide, SEEDS).filter(({ held }) => !held)).toEqual([]);
  });
});
