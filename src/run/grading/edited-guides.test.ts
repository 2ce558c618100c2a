/** A result outlives the edits of its guide, and an edited result never passes for the real assignment. */
import * as fc from 'fast-check';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { everyNth, samples } from '../../kernel/testing/effort';
import { guideIds, loadGuide } from '../../labs/guides';
import { labEntries } from '../../labs/index';
import { outages } from '../../labs/outages/index';
import type { Stop } from '../../scenario/formats/guides/guide';
import { MAX_LINK_CHARS } from '../../scenario/formats/links/moment-link';
import type { ClassTable } from '../../scenario/formats/results/class-table';
import { oneLine, workCode, type Verdicts } from '../../scenario/formats/results/guide-result';
import { loadAllParts } from '../../scenario/model/parts';
import { OUTAGE_LAB } from '../../scenario/system/types';
import { collectResults } from '../shared/class-results';
import { guideResultPath, loadLabGuide, type GuideVersion } from '../shared/guide-versions';
import { tablesOf } from './testing/class';
import { applyEdits, someEdits } from './testing/guide-edits';

const labIds = [...labEntries.map(({ id }) => id), ...outages.map(({ id }) => OUTAGE_LAB + id)];
const guides = await Promise.all(
  labIds.flatMap((lab) =>
    guideIds(lab).map(async (id) => ({
      name: `${lab}/${id}`,
      version: (await loadLabGuide(lab, id)) ?? expect.fail(),
    })),
  ),
);

/** Gives the loaded guide of the lab these slides, as a later release would. */
async function release({ id, guide }: GuideVersion, stops: readonly Stop[]): Promise<void> {
  Object.assign((await loadGuide(guide.lab, id ?? '')) ?? expect.fail(), { stops });
}

/** A link whose answers all follow from one number. */
async function linkOf(version: GuideVersion, name: string, pick: number, claims?: Verdicts): Promise<string> {
  const { stops } = version.guide;
  const guesses = Object.fromEntries(
    stops.flatMap(({ question }, index) =>
      question ? [[index, (pick + index) % question.answers.length]] : [],
    ),
  );
  const done = stops.flatMap(({ task }, index) => (task && (pick + index) % 2 === 0 ? [index] : []));
  const acts = stops.flatMap(({ onCall }) => (onCall ? [pick % onCall.acts.length] : []));
  const answers = workCode({ stops }, { guesses, done });
  const path = await guideResultPath(version, { name, atSec: 1.8e9, answers, tries: {}, acts, claims });
  return `https://a-university.example.org/courses/distributed-systems/faultline/#${path}`;
}

const withStops = (version: GuideVersion, stops: readonly Stop[]): GuideVersion => ({
  ...version,
  guide: { ...version.guide, stops },
});

/** Each question with its right answer, and what the student got for it, in any order. */
function verdictsIn({ columns, rows }: ClassTable): string[] {
  return columns.map(({ says, right }, i) => JSON.stringify([says, right, rows[0].cells[i]])).toSorted();
}

beforeAll(loadAllParts);

it('the result of every guide fits into a mail, and needs no remark in the release that made it', async () => {
  const links = await Promise.all(guides.map(({ version }) => linkOf(version, 'Augusta Ada King-Noel', 1)));
  expect(Math.max(...links.map(({ length }) => length))).toBeLessThanOrEqual(MAX_LINK_CHARS);
  const { piles, unread, notes } = await collectResults([{ name: 'mail', text: links.join('\n') }]);
  expect([unread, notes]).toEqual([[], []]);
  expect(piles.map(({ guide, remarks }) => [guide.title, guide.stops, remarks])).toEqual(
    guides.map(({ version: { guide } }) => [guide.title, guide.stops, []]),
  );
});

describe.each(everyNth(guides, 12, 3))('$name', { timeout: 120_000 }, ({ version }) => {
  const { title, stops } = version.guide;
  const runs = { numRuns: samples(12) };
  afterEach(() => release(version, stops));

  it('judges a result by its own questions after the guide has lost all of them', async () => {
    const link = await linkOf(version, 'Ada', 0);
    await release(version, [{ atSec: 1, caption: 'Nothing is asked.' }]);
    const [{ guide, remarks }] = (await collectResults([{ name: 'mail', text: link }])).piles;
    const questions = stops.flatMap(({ question }) => question?.asks ?? []);
    expect(guide.stops.flatMap(({ question }) => question?.asks ?? [])).toEqual(questions);
    for (const text of questions) expect(remarks[0]).toContain(`“${oneLine(text)}” is added`);
  });

  it('judges a result the same after any edits of the guide', async () => {
    await fc.assert(
      fc.property(someEdits, fc.nat(8), async (edits, pick) => {
        await release(version, stops);
        const link = await linkOf(version, 'Ada', pick);
        const [before] = await tablesOf(link);
        await release(version, applyEdits(stops, edits));
        const [after] = await tablesOf(link);
        expect(verdictsIn(after)).toEqual(verdictsIn(before));
      }),
      runs,
    );
  });

  it('counts an edited result only by the real questions, or names what differs', async () => {
    const [real] = await tablesOf(await linkOf(version, 'Ada', 0));
    const questionsIn = ({ columns }: ClassTable): string[] =>
      columns.map(({ says, right }) => `${says} ${right}`);
    await fc.assert(
      fc.property(someEdits, fc.nat(8), async (edits, pick) => {
        const forged = withStops(version, applyEdits(stops, edits));
        const [table] = await tablesOf(await linkOf(forged, 'Eve', pick));
        const isReal = table.title === title;
        expect(isReal ? questionsIn(table) : [table.title, table.remarks[0]]).toEqual(
          isReal
            ? questionsIn(real)
            : [`${title} (other version)`, expect.stringMatching(/another version than .*: “.+” \w/)],
        );
        // In the real table, the chosen answer is right only if the real guide says so.
        const undeserved = table.rows[0].cells.filter(
          ({ outcome, says }, i) =>
            isReal &&
            real.columns[i].kind === 'Question' &&
            outcome === 'good' &&
            !real.columns[i].right.includes(says),
        );
        expect(undeserved).toEqual([]);
      }),
      runs,
    );
  });

  it('gives no point for a claim, and shows each claim that the run denies', async () => {
    const claims = Object.fromEntries([-1, ...stops.keys()].map((key) => [key, true]));
    const links = [0, 1].flatMap((pick) => [
      linkOf(version, `Ada ${pick}`, pick),
      linkOf(version, `Eve ${pick}`, pick, claims),
    ]);
    const [{ rows, remarks }] = await tablesOf(...(await Promise.all(links)));
    const claimed = rows.slice(0, 2).map(({ points, cells }) => ({
      points,
      cells: cells.map((cell) =>
        cell.outcome === 'bad' ? { ...cell, says: `${cell.says} (the result claims a point)` } : cell,
      ),
    }));
    expect(rows.slice(2)).toMatchObject(claimed);
    expect(remarks.some((remark) => remark.startsWith('These results claim another verdict: Eve'))).toBe(
      claimed.some(({ cells }) => cells.some(({ outcome }) => outcome === 'bad')),
    );
  });
});
