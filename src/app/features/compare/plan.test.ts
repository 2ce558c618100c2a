/** What *Compare* makes of the user's run. `labs/situations.test.ts` has the laws of the labs' own situations. */
import { describe, expect, it } from 'vitest';
import { rowsOf, YOUR_FAULTS } from '../../../compare/shared/comparison';
import { columnOf, figuresOf } from '../../../compare/shared/matrix';
import { knobsOfCell } from '../../../compare/shared/settings';
import { resultsOf } from '../../../compare/testing/compared';
import { describeRun } from '../../../frames/opened';
import { loadLesson } from '../../../labs/lessons';
import { openLab } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import { knobReaderOf, labsWithVariants } from '../../../labs/testing/variants';
import { readComparison } from '../../../library/compare';
import { knobsOfVariant, variantOf } from '../../../scenario/lab/variants';
import type { KnobValues } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import { enterLesson } from '../../state/lesson/store';
import { START_POSITION, useLab } from '../../state/run/store';
import { showsSystems } from './choices';
import { planOfRun } from './plan';

/** The plan after the user has given these inputs. */
async function planned(id: string, inputs: string[] = [], atSec = 0, knobs: KnobValues = {}, numbers = {}) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`${id} has no lesson.`);
  const { spec, model, log } = sessionOf(lab, { inputs, knobs: { ...lesson.opening, ...knobs } });
  enterLesson(lab, lesson, true);
  const position = { ...START_POSITION, us: atSec * 1e6 };
  return planOfRun({
    ...useLab.getState(),
    lab,
    lesson,
    spec: { ...spec, numbers },
    log,
    position,
    opened: describeRun(model, []),
  });
}

/** By the id of its variant, each cell of the column *Your faults*. */
async function yourCells(id: string, inputs: string[], knobs: KnobValues = {}, figure?: string) {
  const { comparison: whole } = await planned(id, inputs, 0, knobs);
  const comparison = { ...whole, situations: whole.situations.slice(0, 1) };
  const results = resultsOf(comparison);
  const chosen = figuresOf(comparison, results, comparison.situations[0]).find(({ name }) => name === figure);
  const { situation, cells, why } = columnOf(comparison, results, comparison.situations[0], chosen);
  expect([situation.id, why]).toEqual([YOUR_FAULTS, null]);
  return Object.fromEntries(cells.map((cell) => [cell.variant.id, cell]));
}

const labs = await labsWithVariants();

describe('the plan', () => {
  it.each(labs)('is the same at the address of every variant of $id', async ({ id, lesson, variants }) => {
    for (const variant of variants) {
      const { comparison, notes } = await planned(id, [], 0, knobsOfVariant(lesson, variant));
      expect([comparison.settings, notes], `${id} ${variant.id}`).toEqual([{}, []]);
    }
  });

  it.each([
    ['replication', { 'replica-distance': 70 }],
    ['circuit-breaker', {}],
  ])('is that of the command line in %s, with the numbers %j', async (id, numbers) => {
    const { lab, lesson } = labs.find((one) => one.id === id) ?? expect.fail();
    const host = { catalogue: builtIn, note: () => undefined, thread: new URL(import.meta.url) };
    const words = Object.entries(numbers).map(([name, value]) => `${name}=${value}`);
    const [ofPage, ofCommand] = [
      await planned(id, [], 0, {}, numbers),
      readComparison(host, id, lab, lesson, { with: words }),
    ].map(({ comparison: { situations, seeds, settings } }) => ({ situations, seeds, settings }));
    expect(ofPage).toEqual(ofCommand);
  });

  it('names the given settings, unless the user has changed them', async () => {
    expect((await planned('rate-limiting', [])).given).toMatch(
      /^Settings: Request limit 20\b.*; Window 4000/,
    );
    const { given, notes } = await planned('rate-limiting', ['1s set gateways.limiterLimit 30']);
    expect([given, ...notes]).toEqual([
      expect.stringMatching(/^Settings: Window /),
      expect.stringMatching(/^Changed settings: Request limit 30\b/),
    ]);
  });

  it('leaves out switches of variant, keeps faults and repairs, and gives other settings to all cells', async () => {
    const { comparison, notes } = await planned(
      'rate-limiting',
      [
        '1s set clients.ratePerSec 9',
        '2s set gateways.limiter true',
        '3s slow api 5',
        '4s set gateways.limiterAlgorithm leakyBucket',
        '4.5s set api.hangRatio 0.5',
        '5s set clients.ratePerSec 12',
        '6s heal',
        '6s set api.hangRatio 0',
      ],
      6,
    );
    const { lab, lesson, situations } = comparison;
    expect(situations[0].recorded?.map(({ atUs }) => atUs / 1e6)).toEqual([3, 4.5, 6, 6]);
    expect(situations[0].toSec).toBe(11);
    expect(notes).toEqual([expect.stringMatching(/^Changed settings: [^;]* 12\b[^;]*\.$/)]);
    for (const variant of rowsOf(comparison))
      for (const situation of situations) {
        const valueOf = knobReaderOf(sessionOf(lab, { knobs: knobsOfCell(comparison, variant, situation) }));
        expect([variantOf(lesson ?? expect.fail(), valueOf), valueOf('clients.ratePerSec')]).toEqual([
          variant,
          12,
        ]);
      }
  });

  it('names a setting that it leaves out because it selects the variant', async () => {
    const { comparison, notes } = await planned('retries', ['1s set clients.retryBackoff fixed']);
    expect(comparison.settings).toEqual({});
    expect(notes).toEqual([expect.stringMatching(/^Left out, because it selects the variant: .*fixed/i)]);
  });

  it.each([
    ['2s set api.hangRatio 0.5', true],
    ['2s..3s set clients.ratePerSec 9', true],
    ['2s set clients.ratePerSec 9', false],
    ['2s set gateways.limiter true', false],
  ])('after “%s” has the column of your faults: %s', async (input, hasColumn) => {
    const { comparison } = await planned('rate-limiting', [input]);
    expect(comparison.situations[0].id === YOUR_FAULTS).toBe(hasColumn);
  });

  it.each([
    ['alone', [], {}, 0.35],
    ['beside the traffic that it has set', [], { 'clients.ratePerSec': 17.5 }, 0.35],
    [
      'before the user sets the traffic',
      ['1s set clients.ratePerSec 25'],
      { 'clients.ratePerSec': 17.5 },
      0.5,
    ],
  ])('has the load of the later edit, after 35 %% was typed %s', async (_, inputs, knobs, load) => {
    const { comparison, notes } = await planned('retries', inputs, 2, knobs, { load: 0.35 });
    for (const situation of comparison.situations) {
      expect(situation.numbers.find(({ id }) => id === 'load')?.value).toBe(load);
      expect(situation.knobs?.['clients.ratePerSec']).toBe(50 * load);
    }
    expect(notes).toEqual([load === 0.35 ? 'Your numbers: load 35 %.' : 'Changed settings: Traffic 25 /s.']);
  });

  it('leaves out a number of a link that is unknown or out of range, and says so', async () => {
    const { comparison, notes } = await planned('retries', [], 0, {}, { load: 7, toString: 1, stall: 500 });
    expect(comparison.numbers).toEqual({ stall: 500 });
    expect(notes.join(' ')).toMatch(
      /left out\. The load must be from 5 % to 100 %, not 700 %\..* no number called “toString”/,
    );
  });

  it('shortens a very long run, and says so', async () => {
    const { comparison, notes } = await planned('rate-limiting', ['3600s slow api 5', '7000s heal'], 9000);
    expect(comparison.situations[0]).toMatchObject({ recorded: [{ atUs: 11e6 }], toSec: 120 });
    expect(notes.join(' ')).toMatch(/3589 s earlier.* 1 later action is left out/);
  });
});

describe('your faults', { timeout: 60_000 }, () => {
  it('name the component that a variant lacks', async () => {
    const cells = await yourCells('rate-limiting', ['1s crash store'], { 'gateways.scope': 'shared' });
    expect(Object.values(cells).flatMap(({ variant, note }) => (note ? [variant.id, note] : []))).toEqual([
      'none',
      'has no store',
    ]);
  });

  it.each([
    ['cap', '1s crash cp1', { ap: 'ap1', cp: 'cp1', ca: 'ca1' }],
    ['cap', '1s cut ap1<->ap2', { ap: 'ap1<->ap2', cp: 'cp1<->cp2', ca: 'ca1<->ca2' }],
    ['saga', '1s crash orchestrator', { orchestration: 'orchestrator', choreography: 'broker' }],
    ['saga', '1s..2s spike web 3', { orchestration: 'web', choreography: 'app' }],
  ])('in %s, “%s” hits each variant by role', async (id, input, targets) => {
    const cells = await yourCells(id, [input]);
    for (const [variant, target] of Object.entries(targets))
      expect(cells[variant]).toMatchObject({ run: { missed: [], rejections: [], inputs: [{ target }] } });
  });

  it('give every variant the request rate that the user has chosen', async () => {
    const cells = await yourCells('saga', ['1s slow payments 2'], { 'web.ratePerSec': 1 });
    expect(cells.choreography.run?.knobs).toMatchObject({ 'web.ratePerSec': 0, 'app.ratePerSec': 1 });
  });

  it('count a client that the fault starts as used', async () => {
    const cells = await yourCells('rate-limiting', ['1s..3s set bot.ratePerSec 20'], { 'bot.ratePerSec': 0 });
    expect(cells.none.note).toBeNull();
  });

  it('have no latency where most requests fail', async () => {
    const cells = await yourCells(
      'retries',
      ['1s set api.failureRatio 0.7'],
      { 'clients.ratePerSec': 10 },
      'p99 latency',
    );
    expect(cells['no-retries']).toMatchObject({ mean: NaN, mark: null, note: 'most requests fail' });
    expect(cells.immediate.mean).toBeGreaterThan(0);
  });
});

it('opens at the table of systems only where a lab has nothing else to compare', async () => {
  const plans = [await planned('zab'), await planned('zab', ['2s crash s1'], 5), await planned('raft')];
  expect(plans.map((plan) => showsSystems(plan, {}))).toEqual([true, false, false]);
  expect(showsSystems(plans[0], { figures: plans[0].comparison.situations[0].id })).toBe(false);
});
