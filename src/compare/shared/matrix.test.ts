import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { openLab } from '../../labs/testing/open-lab';
import type { Variant } from '../../scenario/lab/variants';
import { columnsOf, comparisonOf, onlyColumn } from '../testing/compared';
import type { CellRun, ComparedSituation, PlanRequest, RunPlan } from './comparison';
import { markdownOf } from './markdown';
import { isClearlyBetter, markOf, splitOf } from './marks';
import { columnOf } from './matrix';
import { ComparisonResults } from './results';
import { byRole } from './settings';

async function compared(id: string, request: PlanRequest = {}) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  return comparisonOf(lab, lesson ?? expect.fail(), request);
}

describe('marks', () => {
  it.each([
    ['five wins by 10 %', [90, 90, 90, 90, 90], true],
    ['four wins, and 5 % in the mean', [93, 93, 93, 93, 103], true],
    ['four wins and a tie', [90, 90, 90, 90, 100], true],
    ['five wins by 4 %', [96, 96, 96, 96, 96], false],
    ['three wins by much', [10, 10, 10, 101, 101], false],
    ['four wins, but a worse mean', [90, 90, 90, 90, 500], false],
  ])('against 100 with every seed, %s: clearly better is %j', (_, values, expected) => {
    const other = [100, 100, 100, 100, 100];
    expect(isClearlyBetter('lower', values, other)).toBe(expected);
    expect(isClearlyBetter('higher', other, values)).toBe(expected);
  });

  it('pair the seeds, so that overlapping ranges can still differ clearly', () => {
    expect(isClearlyBetter('lower', [10, 20, 30, 40, 50], [12, 24, 36, 48, 60])).toBe(true);
  });

  it('go to all that are at an end, and to nobody in a tie', () => {
    const marks = (...means: number[]) =>
      means.map((mean) =>
        markOf(
          'lower',
          [mean],
          means.map((one) => [one]),
        ),
      );
    expect(marks(0, 0, 50, 99, 100)).toEqual(['best', 'best', null, 'worst', 'worst']);
    expect(marks(0, 0, 0)).toEqual([null, null, null]);
  });
});

describe('two groups of seeds', () => {
  const count = { name: 'failures', better: 'lower', metric: 'x', stat: 'count' } as const;
  it.each([
    [[3, 2, 4, 560, 570], { low: 3, high: 565, worse: 2 }],
    [[0, 0, 0, 0, 300], { low: 0, high: 300, worse: 1 }],
    [[0, 0, 1, 1, 6], null],
    [[100, 200, 300, 400, 500], null],
    [[0, 0, 0, 0, 0], null],
    [[7], null],
  ])('in %j are %j', (values, split) => {
    expect(splitOf(count, values, 600)).toEqual(split);
  });

  it('count the low ones as collapsed where more is better, and do not matter beside far larger figures', () => {
    expect(splitOf({ ...count, better: 'higher' }, [0, 300, 300], 300)?.worse).toBe(1);
    expect(splitOf(count, [0, 0, 30], 10_000)).toBeNull();
  });
});

describe('a column', async () => {
  const base = await compared('retries', { seeds: [1] });
  const sample = columnsOf(onlyColumn(base))[0].cells[0].run ?? expect.fail();
  const stale = [{ id: 'fresh', event: 'A read was stale' }];
  type Outcome = Partial<CellRun> | { problem: string };
  interface Options {
    situation?: Partial<ComparedSituation>;
    /** The figure of every run without the inputs, and by row those with the lab's numbers. */
    baseline?: number;
    original?: number[];
  }
  /** The variants a, b and c, of which a should beat b. A row has one outcome, or one for each seed. */
  function columnWith(outcomes: (Outcome | Outcome[])[], a: Partial<Variant> = {}, options: Options = {}) {
    const list = ['a', 'b', 'c'].map((id): Variant => ({
      id,
      title: id,
      summary: '',
      knobs: {},
      ...(id === 'a' && a),
    }));
    const expected = {
      ordering: [['a'], ['b']],
      why: 'Because.',
      source: { title: 'S', url: 'https://s.example' },
    };
    const plain = { ...base.situations[0], beside: undefined };
    const original = options.original && { ...plain, toSec: 1 };
    const situation = { ...plain, expected, original, ...options.situation };
    const rows = outcomes.map((one) => [one].flat());
    const comparison = {
      ...base,
      variants: { title: 'Policy', question: 'Which?', situations: [], list },
      situations: [situation],
      seeds: [...rows[0].keys()],
    };
    const results = new ComparisonResults();
    const add = (plan: RunPlan, row: number, seed: number, one: Outcome) => {
      results.add({ row: list[row].id, seed, plans: [plan] }, [
        'problem' in one ? one : { ...sample, seed, ...one },
      ]);
    };
    for (const [row, ofRow] of rows.entries())
      for (const [seed, one] of ofRow.entries()) {
        add(situation, row, seed, one);
        add({ ...situation, isBaseline: true }, row, seed, { measured: options.baseline ?? -1 });
        if (original) add(original, row, seed, { measured: options.original?.[row] });
      }
    const column = columnOf(comparison, results, situation);
    return {
      ...column,
      marks: column.cells.map(({ mark }) => mark),
      markdown: markdownOf(
        { request: {}, comparison, knobs: {}, notes: [], given: '', briefs: [] },
        [column],
        'x',
      ),
    };
  }
  const seeded = (...values: number[]) => values.map((measured) => ({ measured }));
  const rejections = [{ id: 'i1', reason: 'It is absent.', isHarmless: false }];

  it('never has a best or worst cell that one without its mark passes in the mean, nor a best one in two groups', async () => {
    const row = fc.array(fc.oneof(fc.nat(10), fc.nat(600)), { minLength: 5, maxLength: 5 });
    await fc.assert(
      fc.property(fc.tuple(row, row, row), (rows) => {
        const { cells } = columnWith(rows.map((values) => seeded(...values)));
        for (const { mark, mean, split } of cells) {
          const plain = cells.filter((other) => other.mark !== mark).map((other) => other.mean);
          if (mark === 'best') expect([split, Math.min(mean, ...plain)]).toEqual([null, mean]);
          if (mark === 'worst') expect(Math.max(mean, ...plain)).toBe(mean);
        }
      }),
      { seed: 1, numRuns: 1000 },
    );
  });

  it('shows both groups of seeds, and keeps their mean', () => {
    const { cells, markdown } = columnWith([
      seeded(3, 3, 3, 565, 565),
      seeded(46, 46, 46, 46, 46),
      seeded(900, 900, 900, 900, 900),
    ]);
    expect(cells[0]).toMatchObject({ mean: 227.8, mark: null });
    expect(markdown).toContain('| 3 or 565 (3–565). 2 of 5 seeds collapse |');
  });

  it('mutes “best” in a baseline and beside an accepted violation', () => {
    const mutedWith = (violations: typeof stale, a: Partial<Variant>) =>
      columnWith([{ measured: 1, violations }, ...seeded(5, 9)], a).cells[0];
    expect(mutedWith([], {})).toMatchObject({ mark: 'best', caveat: null });
    expect(mutedWith([], { exception: { kind: 'baseline', says: '' } })).toMatchObject({
      mark: 'best',
      caveat: 'by doing nothing',
    });
    expect(mutedWith(stale, { waives: ['fresh'] })).toMatchObject({ mark: 'best', caveat: 'at a cost' });
  });

  it('leaves a seed in which the situation did not occur out of every mean, and says so', () => {
    const { cells, notice, markdown, marks } = columnWith(
      [2, 5, 9].map((measured) => [{ measured: 0, rejections }, ...seeded(measured, measured)]),
    );
    expect(notice).toBe('The situation does not occur in 1 of 3 seeds: It is absent.');
    expect([cells[0].values, cells[0].mean, marks]).toEqual([[NaN, 2, 2], 2, ['best', null, 'worst']]);
    expect(markdown).toContain(notice);
  });

  it('has no figures if the situation cannot occur', () => {
    const { notice, cells, wanted } = columnWith(
      seeded(1, 5, 9),
      {},
      { situation: { obstacle: 'No node can join.' } },
    );
    expect([notice, cells[0].mean, wanted]).toEqual([
      'The situation does not occur. No node can join.',
      NaN,
      [],
    ]);
  });

  it('has no marks if the fault has no effect, or the measurement ends too early', () => {
    const none = [null, null, null];
    expect(columnWith(seeded(4, 4, 4), {}, { baseline: 4 }).notice).toMatch(/^The fault has no effect/);
    expect(columnWith(seeded(4, 4, 5), {}, { baseline: 4 }).notice).toBeNull();
    const early = columnWith(seeded(0, 5, 9), {}, { situation: { toSec: 600, neededSec: 7200 } });
    expect([early.notice, early.marks, early.why]).toEqual([
      expect.stringMatching(/too early: after 10 min.* 120 min/),
      none,
      null,
    ]);
  });

  it('says why under a change only with the same marks, and then of the lab’s numbers', () => {
    const whyAfter = (...values: number[]) => columnWith(seeded(...values), {}, { original: [1, 5, 9] }).why;
    expect([whyAfter(1, 5, 9), whyAfter(2, 5, 9), whyAfter(1, 9, 9)]).toEqual([
      'Because.',
      'With the lab’s numbers: Because.',
      null,
    ]);
  });

  it('takes “best” from a violation of a promise, and passes it to nobody', () => {
    const runs = [{ measured: 1, violations: stale }, { measured: 5 }, { measured: 9 }];
    expect(columnWith(runs).marks).toEqual([null, null, 'worst']);
    expect(columnWith(runs, { waives: ['fresh'] }).marks).toEqual(['best', null, 'worst']);
    expect(columnWith(runs, { waives: ['fresh'], exception: { kind: 'bug', says: '' } }).marks[0]).toBeNull();
    expect(columnWith(runs, { waives: ['fresh'] }).markdown).toContain(
      '| 1 best, at a cost. Known limit: A read was stale',
    );
  });

  it('tells a waived violation as by design, except in a baseline or a bug', () => {
    const runs = [{ measured: 1, violations: stale }, { measured: 5 }, { measured: 9 }];
    const exceptions = [undefined, ...(['baseline', 'bug'] as const).map((kind) => ({ kind, says: '' }))];
    const changes = [{}, ...exceptions.map((exception) => ({ waives: ['fresh'], exception }))];
    expect(changes.map((one) => columnWith(runs, one).cells[0].isByDesign)).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  it('says so when the best variant fails most of its requests, and has no best one if all do', () => {
    const signals = { ...(sample.signals ?? expect.fail()), errors: 9, throughput: 1 };
    const { cells } = columnWith([{ measured: 0, signals }, { measured: 0 }, { measured: 9, signals }]);
    expect(cells.map(({ mark, note }) => [mark, note])).toEqual([
      ['best', 'most requests fail'],
      ['best', null],
      ['worst', null],
    ]);
    expect(columnWith([0, 0, 9].map((measured) => ({ measured, signals })))).toMatchObject({
      notice: 'Most requests fail in every row.',
      marks: [null, null, 'worst'],
    });
  });

  it('has no marks before its last run', () => {
    expect(columnWith([{ measured: 1 }, { measured: 5 }])).toMatchObject({
      isComplete: false,
      marks: [null, null, null],
    });
  });

  it('says why only while its ordering holds', () => {
    expect(columnWith([{ measured: 1 }, { measured: 5 }, { measured: 0 }]).why).toBe('Because.');
    expect(columnWith([{ measured: 5 }, { measured: 5 }, { measured: 0 }]).why).toBeNull();
  });

  it('tells a failed run or a rejected fault in its cell, and ranks the others', () => {
    const failed = columnWith([{ measured: 1 }, { measured: 5 }, { problem: 'a | b' }]);
    expect(failed.marks).toEqual(['best', 'worst', null]);
    expect(failed.markdown).toContain('Could not run: a \\| b |');
    const spared = columnWith([{ measured: 0, rejections }, { measured: 5 }, { measured: 9 }]);
    expect(spared.cells[0]).toMatchObject({ mark: null, mean: NaN, note: 'It is absent.' });
    expect([spared.notice, spared.marks]).toEqual([
      'A fault is rejected in the row a.',
      [null, 'best', 'worst'],
    ]);
  });
});

it('replaces whole names by role, and no parameters', () => {
  const both: Variant['roles'][] = [{ db: 'a-1', api: 'x' }, { db: 'b' }];
  const [a, b] = both.map((roles): Variant => ({
    id: '',
    title: '',
    summary: '',
    knobs: {},
    roles,
  }));
  const ofBoth = { variants: { title: '', question: '', situations: [], list: [a, b] } };
  expect(byRole(ofBoth, b, 'a-1->x x->a-1 a-1,a-10|x a-1.b')).toBe('b->x x->b b,a-10|x b.b');
  expect(byRole(ofBoth, a, 'b<->x x.b')).toBe('a-1<->x x.b');
});

it('gives a violation only to the store that has it', { timeout: 60_000 }, async () => {
  const whole = await compared('cap');
  const lesson = {
    ...(whole.lesson ?? expect.fail()),
    opening: { ...whole.lesson?.opening, 'ap.conflicts': 'lastWriteWins', 'cp.countsReached': true },
  };
  const comparison = { ...whole, lesson, situations: whole.situations.slice(0, 1) };
  const [{ cells }] = columnsOf(comparison);
  const [ap, cp, ca] = cells.map(({ run }) => run?.violations.map(({ id }) => id));
  expect([ap?.length, cp?.length, ca]).toEqual([1, 1, []]);
  expect(ap).not.toEqual(cp);
});
