/** The table of variants against plain runs. `TABLES=1 FAULTLINE_LABS=saga npx vitest run variants/table` prints it. */
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../../../labs/lessons';
import { openLab } from '../../../../labs/testing/open-lab';
import { sessionOf } from '../../../../labs/testing/runs';
import { everyNth } from '../../../../labs/testing/sample';
import { knobReaderOf, labsWithVariants, playVariant } from '../../../../labs/testing/variants';
import { playLessonRun } from '../../../../run/lesson/play';
import { signalsIn } from '../../../../run/metrics/signals';
import { Session } from '../../../../run/session';
import { measureVariant, type VariantResult, type VariantRun } from '../../../../run/sweep/variant-run';
import type { KnobValues } from '../../../../scenario/model/build';
import { ownPress } from '../../../../scenario/lab/lesson';
import { builtIn } from '../../../../scenario/model/parts';
import { comparedFaultOf, knobsOfVariant, labFigureOf, variantOf } from '../../../../scenario/lab/variants';
import { describeRun } from '../../../../frames/opened';
import { enterLesson } from '../../../state/lesson/store';
import { START_POSITION, useLab } from '../../../state/run/store';
import { columnsOf, isBest } from './columns';
import { planTable, SEED_COUNT, specOf } from './plan';
import { markdownOf, tableOf } from './table';
import type { OpenLab } from './user-run';

/** The plan after the user has given these inputs. */
async function planned(id: string, inputs: string[] = [], atSec = 0, knobs: KnobValues = {}) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`${id} has no lesson.`);
  const { spec, model, log } = sessionOf(lab, { inputs, knobs: { ...lesson.opening, ...knobs } });
  const run = {
    lab,
    spec,
    log,
    opened: describeRun(model, []),
    position: { ...START_POSITION, us: atSec * 1e6 },
  };
  enterLesson(lab, lesson, true);
  const state: OpenLab = { ...useLab.getState(), ...run, lesson };
  const plan = await planTable(state, ({ play, press }) =>
    Promise.resolve(playLessonRun(builtIn, lab, play, press).session.branch.inputs),
  );
  return { state, plan };
}

function measured({ spec }: OpenLab, run: VariantRun): VariantResult {
  const steps = measureVariant(builtIn, spec, run);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

async function compared(...given: Parameters<typeof planned>) {
  const { state, plan } = await planned(...given);
  const results = plan.rows.flat().map((run) => measured(state, run));
  const table = tableOf(state, plan, results);
  if (process.env.TABLES) process.stdout.write(`${given[0]}: ${markdownOf(table)}\n`);
  return { state, plan, results, table };
}

it.each(everyNth(await labsWithVariants(), 6))(
  'a row of $id equals plain runs of the variant’s address, and opens such a run',
  async ({ id, lab, lesson, variants }) => {
    const { state, plan, results, table } = await compared(id);
    const { inputs } = comparedFaultOf(lesson);
    for (const [row, variant] of variants.entries()) {
      const nth = row % SEED_COUNT;
      const [run, result] = [plan.rows[row][nth], results[row * SEED_COUNT + nth]];
      const press = { ...ownPress(lab), seed: lab.scenario.seed + nth };
      const like = playVariant(lab, lesson, variants[0].id, {
        fault: comparedFaultOf(lesson),
        seed: press.seed,
        figure: { toSec: 0 },
      });
      const play = { knobs: knobsOfVariant(lesson, variant), inputs, figure: labFigureOf(lesson, variant) };
      const plain = playLessonRun(builtIn, lab, play, press, { like });
      const opened = new Session(builtIn, specOf(state, variant, run), { clockMs: () => 0, recorded: false });
      opened.advance(run.untilUs);
      expect(opened.sim.hashHex(), variant.id).toBe(plain.session.sim.hashHex());
      expect(variantOf(lesson, knobReaderOf(opened), opened.spec.variant)).toBe(variant);
      expect(result.figure).toBe(plain.value);
      expect(result.signals).toEqual(signalsIn(plain.session, run.scope, [run.window])[0]);
      expect(result.violated).toEqual(plain.broken);
      const figures = results.slice(row * SEED_COUNT, (row + 1) * SEED_COUNT).map(({ figure }) => figure);
      const mean = figures.reduce((sum, one) => sum + one) / SEED_COUNT;
      expect(table.rows[row].cells[0].mean).toBe(columnsOf(state, [])[0].format(mean));
    }
    expect(table.rows.slice(0, 2).map(({ note }) => note)).toEqual(['', '']);
  },
  120_000,
);

describe('the plan', () => {
  it('leaves out switches of variant, and keeps faults, repairs and other settings', async () => {
    const { state, plan } = await planned(
      'rate-limiting',
      [
        '1s set clients.ratePerSec 9',
        '2s set gateways.limiter true',
        '3s slow api 5',
        '4s set gateways.limiterAlgorithm leakyBucket',
        '5s set clients.ratePerSec 12',
        '6s heal',
      ],
      6,
    );
    for (const [row, [{ knobs, inputs, window }]] of plan.rows.entries()) {
      const valueOf = knobReaderOf(sessionOf(state.lab, { knobs }));
      expect(variantOf(state.lesson, valueOf)).toBe(state.lesson.variants?.list[row]);
      expect(valueOf('clients.ratePerSec')).toBe(9);
      expect(inputs.map(({ atUs }) => atUs / 1e6)).toEqual([3, 5, 6]);
      expect(window).toEqual({ fromUs: 3e6, toUs: 14e6 });
    }
  });

  it.each([
    ['2s set api.hangRatio 0.5', 'set'],
    ['2s..3s set clients.ratePerSec 9', 'set'],
    ['2s set clients.ratePerSec 9', 'spike'],
    ['2s set gateways.limiter true', 'spike'],
  ])('after “%s” has a %s as its fault', async (input, action) => {
    const { plan } = await planned('rate-limiting', [input]);
    expect(plan.rows[0][0].inputs).toMatchObject([{ action }]);
  });

  it('shortens a very long run, and says so', async () => {
    const { state, plan } = await planned('rate-limiting', ['3600s slow api 5', '7000s heal'], 9000);
    expect(tableOf(state, plan, []).method).toMatch(
      /from 11 s to 131 s.* 3589 s earlier.* 1 later action is left out/,
    );
  });
});

describe('the ranking', () => {
  it.each([
    ['rate-limiting', ['1s crash store'], { 'gateways.scope': 'shared' }, ['none']],
    ['load-balancing', ['1s add s5'], {}, []],
    ['cap', ['1s crash ap1'], {}, ['cp', 'ca']],
    ['cap', ['1s cut cp1<->cp2'], {}, ['ap', 'ca']],
    ['cap', ['1s crash ap1', '1s crash cp1', '1s crash ca1'], {}, []],
    ['saga', ['1s crash orchestrator', '2s slow payments 2', '3s heal'], {}, ['choreography']],
  ])(
    'in %s leaves out the variants that %j misses',
    async (id, inputs, knobs, expected) => {
      const { table } = await compared(id, inputs, 0, knobs);
      const unranked = table.rows.filter(({ note }) => note.startsWith('Not ranked: does not use'));
      expect(unranked.map(({ variant }) => variant.id)).toEqual(expected);
      expect(unranked.flatMap(({ cells }) => cells).filter((cell) => cell.isBest)).toEqual([]);
    },
    60_000,
  );

  it('leaves out a variant that runs with another load than the user has chosen', async () => {
    const { table } = await compared('saga', ['1s slow payments 2'], 0, { 'web.ratePerSec': 1 });
    expect(table.rows.map(({ note }) => note)).toEqual([
      '',
      '',
      'Not ranked: does not keep your request rate.',
    ]);
  }, 60_000);

  it('counts a client that the fault starts as used', async () => {
    const { state, plan } = await planned('rate-limiting', ['1s..3s set bot.ratePerSec 20'], 0, {
      'bot.ratePerSec': 0,
    });
    expect(measured(state, plan.rows[0][0]).unused).toEqual([]);
  });

  it('marks no winner where ranges overlap or look equal, nor one without successes', async () => {
    const { state, plan } = await planned('rate-limiting', ['1s slow api 2']);
    const base = measured(state, plan.rows[0][0]);
    const runs = (latencies: number[], throughput = 10) =>
      latencies.map((p99Ms) => ({ ...base, signals: { ...base.signals, p99Ms, throughput, errors: 1 } }));
    const [, latency, , throughput] = columnsOf(state, []);
    expect(isBest(latency, runs([10, 20]), runs([21, 90, NaN]))).toBe(true);
    for (const own of [runs([10, 22]), runs([10, 20.9]), runs([10, NaN]), runs([10, 20], 0)])
      expect(isBest(latency, own, runs([21, 90]))).toBe(false);
    expect(isBest(latency, runs([10]), [])).toBe(false);
    expect([11, 9].map((rate) => isBest(throughput, runs([1], rate), runs([1])))).toEqual([true, false]);
  });
});

it('gives a violation only to the store that has it', async () => {
  const { table } = await compared('cap', [], 0, {
    'ap.conflicts': 'lastWriteWins',
    'cp.countsReached': true,
  });
  expect(table.rows.map(({ violated }) => violated)).toEqual([
    [expect.stringContaining('No write is silently overwritten')],
    [expect.stringContaining('Stores that reject stay consistent')],
    [],
  ]);
}, 60_000);

it('reports a run that fails in its row', async () => {
  const { state, plan } = await planned('rate-limiting', ['1s slow api 2']);
  expect(markdownOf(tableOf(state, plan, [{ problem: 'a | b' }]))).toContain('Could not run: a \\| b |');
});

it('says which attacks each defence stops, and marks none as best', async () => {
  const { table } = await compared('web-attacks');
  expect(Object.fromEntries(table.rows.map(({ variant, stops }) => [variant.id, stops]))).toMatchObject({
    undefended: 'nothing',
    'parameterised-queries': 'SQL injection',
    waf: 'SQL injection (partly); XSS (partly)',
    sanitising: 'XSS',
    csp: 'XSS',
    'csrf-token': 'CSRF',
  });
  expect(table.rows.flatMap(({ cells }) => cells.filter((cell) => cell.isBest))).toEqual([]);
  expect(markdownOf(table)).toMatch(/\| Stops \|[^]*\| CSRF \|/);
}, 60_000);
