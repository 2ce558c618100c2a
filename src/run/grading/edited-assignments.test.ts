/** A teacher's own assignment, in the versions that the teacher or a student has made of it. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { samples } from '../../kernel/testing/effort';
import { lab } from '../../labs/load-balancing/lab';
import { checkGuide, writeGuide, type OwnGuide } from '../../scenario/formats/guides/guide-file';
import { MAX_LINK_CHARS } from '../../scenario/formats/links/moment-link';
import { pack } from '../../scenario/formats/pack';
import { writeCarriedGuide } from '../../scenario/formats/results/carried-guide';
import type { ClassTable } from '../../scenario/formats/results/class-table';
import { markOf, resultCode, workCode } from '../../scenario/formats/results/guide-result';
import { digitsOf, ENGINE_REVISION, labRevision } from '../../scenario/formats/revision';
import { seal } from '../../scenario/formats/seal';
import { loadParts } from '../../scenario/model/parts';
import { OWN_LAB } from '../../scenario/system/types';
import type { ResultSource } from '../shared/class-results';
import { UNCHECKED } from '../shared/class-versions';
import { guideResultPath, versionOfOwnGuide } from '../shared/guide-versions';
import { tablesOf } from './testing/class';
import { applyEdits, EDITS, someEdits } from './testing/guide-edits';

const answers = [true, false].map((up) => ({ text: up ? 'Yes' : 'No', when: [{ node: 's2', up }] }));
const aims = [{ says: 'requests failed', metric: '*', stat: 'failed', atMost: 0 }] as const;
const onLab: OwnGuide = {
  lab: 'load-balancing',
  scenario: null,
  engine: ENGINE_REVISION,
  revision: labRevision(lab),
  title: 'Homework',
  stops: [
    { run: { inputs: ['2s crash s2'] }, atSec: 1, caption: 'Healthy.', question: { asks: 'Up?', answers } },
    { atSec: 4, caption: 'Broken.', goal: { says: 'No errors.', fromSec: 1, aims } },
    { run: {}, atSec: 1, caption: 'Again.', task: { says: 'Crash s1.', does: 'crash s1' } },
    { atSec: 2, caption: 'The end.' },
  ],
};
const onOwnSystem: OwnGuide = { ...onLab, lab: OWN_LAB, scenario: lab.scenario };

const fileOf = (guide: OwnGuide): ResultSource => ({
  name: 'homework.json',
  bytes: Buffer.from(JSON.stringify(writeGuide(guide))),
});

const pathOf = async (guide: OwnGuide): Promise<string> =>
  `/${guide.lab}/g/1.${await pack(JSON.stringify(writeGuide(guide)))}.e`;

/** The student opens the guide, takes the answer with this text, does the task, and tries the goal as it is. */
async function linkOf(shared: OwnGuide, name: string, answer: string): Promise<string> {
  const read = checkGuide(JSON.parse(JSON.stringify(writeGuide(shared))));
  const guide = read.ok ? read.value : expect.fail(read.problem);
  const slides = [...guide.stops.entries()];
  const guesses = Object.fromEntries(
    slides.flatMap(([i, { question }]) =>
      question ? [[i, question.answers.findIndex(({ text }) => text === answer)]] : [],
    ),
  );
  const done = slides.flatMap(([i, { task }]) => (task ? [i] : []));
  const tries = Object.fromEntries(slides.flatMap(([i, { goal }]) => (goal ? [[i, {}]] : [])));
  const version = versionOfOwnGuide(guide, guide.scenario ? null : await pathOf(guide));
  const result = { name, atSec: 1, answers: workCode(guide, { guesses, done }), tries };
  return `#${await guideResultPath(version, result)}`;
}

const pointsIn = (tables: readonly ClassTable[]): [string, Record<string, number>][] =>
  tables.map(({ title, rows }) => [
    title,
    Object.fromEntries(rows.map(({ name, points }) => [name, points])),
  ]);

beforeAll(() => loadParts(lab.scenario, lab.invariants));

describe.each([
  ['in a link', onLab],
  ['in a file, with its own system', onOwnSystem],
])('an assignment %s', (_, homework) => {
  const edited = (edits: Parameters<typeof applyEdits>[1]): OwnGuide => ({
    ...homework,
    stops: applyEdits(homework.stops, edits),
  });

  it('is judged from the result alone, which the table says', async () => {
    const link = await linkOf(homework, 'Ada', 'No');
    expect(link.length).toBeLessThan(MAX_LINK_CHARS);
    const tables = await tablesOf(link);
    expect([pointsIn(tables), tables[0].remarks]).toEqual([[['Homework', { Ada: 2 }]], [UNCHECKED]]);
    expect(await tablesOf(link, fileOf(homework))).toEqual([{ ...tables[0], remarks: [] }]);
  });

  it('judges a result the same after any edits by the teacher', async () => {
    const link = await linkOf(homework, 'Ada', 'No');
    const cellsIn = ([{ rows }]: ClassTable[]): string[] => rows[0].cells.map(({ says }) => says).toSorted();
    const before = cellsIn(await tablesOf(link, fileOf(homework)));
    await fc.assert(
      fc.property(someEdits, async (edits) => {
        expect(cellsIn(await tablesOf(link, fileOf(edited(edits))))).toEqual(before);
      }),
      { numRuns: samples(80) },
    );
  });

  it('never gives a student’s edits more points in its table', async () => {
    const honest = [await linkOf(homework, 'Ada', 'Yes'), await linkOf(homework, 'Bo', 'Yes')];
    await fc.assert(
      fc.property(someEdits, fc.boolean(), async (edits, hasFile) => {
        const forged = await linkOf(edited(edits), 'Eve', 'Yes');
        const tables = await tablesOf(forged, ...honest, ...(hasFile ? [fileOf(homework)] : []));
        const [real, ...others] = tables;
        expect([real.title, ...new Set(real.rows.map(({ points }) => points))]).toEqual(['Homework', 1]);
        expect(real.rows.length + others.length).toBe(3);
        for (const { title, remarks } of others) {
          expect([title, remarks[0]]).toEqual([
            'Homework (other version)',
            expect.stringMatching(/: “.+” \w/),
          ]);
          expect(real.remarks.join()).toContain('in another table: Eve.');
        }
      }),
      { numRuns: samples(80) },
    );
  });

  it('has one table for versions that ask the same', async () => {
    const same = ['caption reworded', 'slide added', 'runs reordered'] as const;
    const links = await Promise.all(same.map((edit) => linkOf(edited([[edit, 2]]), edit, 'No')));
    expect(pointsIn(await tablesOf(...links, fileOf(homework)))).toEqual([
      ['Homework', Object.fromEntries(same.map((edit) => [edit, 2]))],
    ]);
  });

  it.each([
    ['question reworded', '“Well? Up?” replaces “Up?”'],
    ['question removed', '“Up?” is left out'],
    ['every option right', '“Up?” is judged by another rule'],
    ['option added', '“Up?” offers other choices and is judged by another rule'],
    ['goal loosened', '“No errors.” is judged by another rule'],
    ['faults removed', '“Up?” has another run or time; “No errors.” has another run or time'],
  ] satisfies [keyof typeof EDITS, string][])('names the change: %s', async (edit, change) => {
    const [{ remarks }] = await tablesOf(await linkOf(edited([[edit, 0]]), 'Eve', 'Yes'), fileOf(homework));
    expect(remarks[0]).toBe(`These results answer another version than homework.json: ${change}.`);
  });
});

describe('an own system', () => {
  const { scenario } = lab;

  it('is the one that the student saw, after the teacher has changed it', async () => {
    const next = { ...onOwnSystem, scenario: { ...scenario, seed: scenario.seed + 1 } };
    const link = await linkOf(onOwnSystem, 'Ada', 'No');
    const [[before], [after]] = await Promise.all([tablesOf(link), tablesOf(link, fileOf(next))]);
    expect(after.rows).toEqual(before.rows);
    expect(after.remarks[0]).toContain('the simulated system is another one');
  });

  it('that would make the link long comes from any guide that has it', async () => {
    const noise = (seed: string): string =>
      Array.from({ length: 25 }, (_, i) => digitsOf([seed, i])).join('');
    const nodes = scenario.nodes.map((node) => ({ ...node, note: noise(node.id) }));
    const large = { ...onOwnSystem, scenario: { ...scenario, nodes } };
    const link = await linkOf(large, 'Ada', 'No');
    expect(link.length).toBeLessThan(1_000);
    await expect(tablesOf(link)).rejects.toThrow('its system is not in the link. Add the file');
    const next = { ...large, stops: large.stops.slice(2) };
    expect(pointsIn(await tablesOf(link, fileOf(next)))).toEqual([['Homework (other version)', { Ada: 2 }]]);
  });

  it('is taken from the teacher’s file, if a result only borrows its digits', async () => {
    const slow = { ...scenario, nodes: scenario.nodes.filter(({ id }) => id !== 's2') };
    const carried = { ...writeCarriedGuide(onOwnSystem, null, false), scenario: slow };
    const code = await resultCode({
      mark: '',
      name: 'Eve',
      atSec: 1,
      answers: '1n0n0n0n',
      tries: { 1: {} },
      carried,
    });
    expect(pointsIn(await tablesOf(`#/build/r/${code}`, fileOf(onOwnSystem)))).toEqual([
      ['Homework', { Eve: 0 }],
    ]);
  });
});

it('says who may have seen other verdicts in release 1, whose results hold none', async () => {
  const old = { ...onLab, engine: 3, revision: 'a6673b16', stops: [onLab.stops[0], onLab.stops[3]] };
  const links = await Promise.all(
    Object.entries({ Ada: '1n0n', Bo: '2n0n' }).map(
      async ([n, a]) => `#${await pathOf(old)}/r/${await seal(2, { g: markOf(old), n, t: 1, a, k: [] })}`,
    ),
  );
  const [{ rows, remarks }] = await tablesOf(...links, fileOf(old));
  expect(rows.map(({ points }) => points)).toEqual([0, 1]);
  expect(remarks).toEqual([expect.stringMatching(/other version of Faultline .* may have given: Ada\.$/)]);
});

it.each([
  [{ stops: [] }, 'stops of the guide in it must hold a slide.'],
  [
    { stops: [{ atSec: 1, task: { says: 'Do.', does: 'crash s1' } }] },
    'slide 1 of the guide in it has a task',
  ],
  [{ lab: 'nowhere' }, 'there is no lab called nowhere.'],
])('names what is wrong with the carried guide %j', async (change, problem) => {
  const carried = { ...writeCarriedGuide(onLab, null, false), ...change };
  const code = await resultCode({ mark: '', name: 'Eve', atSec: 1, answers: '0n0n0n0n', tries: {}, carried });
  await expect(tablesOf(`#/load-balancing/r/${code}`)).rejects.toThrow(problem);
});
