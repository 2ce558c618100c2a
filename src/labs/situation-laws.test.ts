/** *Compare* stays true under any numbers and settings, or its column has a notice. */
import { describe, expect, it } from 'vitest';
import {
  rowsOf,
  type CellRun,
  type Changes,
  type ComparedSituation,
  type Comparison,
} from '../compare/shared/comparison';
import { columnOf, type Column } from '../compare/shared/matrix';
import { declaredNumbersOf, formatNumber } from '../compare/shared/numbers';
import { ComparisonResults } from '../compare/shared/results';
import { byRole, knobsOfCell } from '../compare/shared/settings';
import { columnsOf, comparisonOf, describedLab, doNextJobs } from '../compare/testing/compared';
import { US_PER_MS } from '../kernel/shared/time';
import { Simulation } from '../kernel/simulation';
import { measure } from '../run/metrics/measure';
import type { Stat } from '../scenario/lab/measure';
import { realDistancesOf } from '../scenario/lab/network';
import { PLACEHOLDER, type SituationTemplate } from '../scenario/lab/situation-template';
import { buildModel, type KnobValues } from '../scenario/model/build';
import { linksDelayedBy } from '../scenario/model/link-settings';
import { builtIn } from '../scenario/model/parts';
import { drawnChanges } from './testing/drawn-changes';
import { runFor, sessionOf } from './testing/runs';
import { isLong } from '../kernel/testing/effort';
import { knobReaderOf, labsWithVariants } from './testing/variants';

const labs = await labsWithVariants();
const DRAWS = isLong ? 20 : 2;
/** Larger runs are left out, since they would take most of the time. */
const MAX_EVENTS = 200_000;

/** Null if its runs are large. */
function smallColumn(comparison: Comparison): Column | null {
  const [results, [situation]] = [new ComparisonResults(), comparison.situations];
  while (doNextJobs(comparison, results)) if ((results.of(situation).events ?? 0) > MAX_EVENTS) return null;
  return columnOf(comparison, results, situation);
}

function columnWith(comparison: Comparison, changes: Partial<ComparedSituation>): Column {
  const situation = { ...comparison.situations[0], original: undefined, ...changes };
  return columnsOf({ ...comparison, situations: [situation] })[0];
}

/** What the kernel itself rejects. */
function rejectionsIn({ scenario }: Comparison, { knobs, seed, inputs }: CellRun): string[] {
  const sim = new Simulation(buildModel(builtIn, scenario, knobs, seed, [], inputs), {
    without: ['hash', 'past'],
  });
  const rejections: string[] = [];
  sim.onRefusal = (_, reason) => rejections.push(reason);
  sim.setInputs(inputs);
  sim.advance(Math.max(0, ...inputs.map(({ atUs, untilUs }) => untilUs ?? atUs)));
  return rejections;
}

/** The numbers of a column that are neither a setting of its runs, nor a size, a time or a count of its inputs. */
function numbersThatDidNotRun(
  comparison: Comparison,
  template: SituationTemplate,
  { situation, cells }: Column,
): string[] {
  return cells.flatMap(({ variant, run }) => {
    if (!run) return [];
    const setting = knobReaderOf(sessionOf(comparison.lab, { knobs: run.knobs }));
    const ofInputs = run.inputs
      .flatMap(({ atUs, untilUs, action, args }) => [
        ...args.flatMap((arg) => [Number(arg), Number(arg) / US_PER_MS]),
        ((untilUs ?? NaN) - atUs) / US_PER_MS,
        ...run.inputs.map((other) => (other.atUs - atUs) / US_PER_MS),
        run.inputs.filter((other) => other.action === action).length,
      ])
      .concat((run.untilUs - run.faultUs) / US_PER_MS);
    return template.numbers.flatMap(({ id, setting: target = '', scale, reach }, index) => {
      // Derived numbers are measured below.
      if (scale) return [];
      // A row keeps a setting that makes it this variant, and has one that belongs to a role on its own node.
      const own = knobsOfCell(comparison, variant, { knobs: { [target]: situation.numbers[index].value } });
      const ownTarget = target in own ? target : byRole(comparison, variant, target);
      if (target !== '' && reach !== 'fault' && own[ownTarget] !== situation.numbers[index].value) return [];
      const ran = target === '' || reach === 'fault' ? ofInputs : [Number(setting(ownTarget))];
      return ran.includes(situation.numbers[index].value) ? [] : `${id} in ${variant.id}`;
    });
  });
}

describe.each(labs)('the numbers of $id', ({ id: labId, lab, lesson }) => {
  const templates = lesson.variants?.situations ?? [];
  const numbers = declaredNumbersOf(lesson);

  it('are at most four in a column, whose caption has no number of its own', () => {
    for (const { caption, assumes = '', numbers: own } of templates) {
      expect(own.length).toBeLessThanOrEqual(4);
      // A name, such as L1, is no number.
      expect(`${caption.replace(PLACEHOLDER, '')} ${assumes}`).not.toMatch(/\b\d/);
    }
    for (const { brief = '' } of rowsOf(lesson)) expect(brief.replace(PLACEHOLDER, '')).not.toMatch(/\d/);
    for (const { summary, numbers: own } of comparisonOf(lab, lesson).situations) {
      expect(summary).not.toMatch(/[{}]|NaN/);
      expect(own.filter(({ value, from, to }) => !(value >= from && value <= to))).toEqual([]);
    }
  });

  it('mean the same in all columns, and Settings takes their whole range', () => {
    for (const { id, name, unit, from, to, setting, reach, scale } of numbers) {
      expect(numbers.find((one) => one.id === id)).toMatchObject({ name, unit, from, to });
      expect(
        numbers.filter((one) => one.id === id && (one.setting !== setting || one.reach !== reach)),
      ).toEqual([]);
      if (setting === undefined || reach || scale) continue;
      const { range = [from, to] } =
        lab.knobs.find(({ target }) => target === setting) ?? expect.fail(setting);
      expect(range[0] <= from && range[1] >= to, id).toBe(true);
    }
  });

  it('run on real distances where the figure is a time, and every link says what it spans', () => {
    for (const { figure, distances } of comparisonOf(lab, lesson).situations)
      if ('signal' in figure ? figure.signal.endsWith('Ms') : figure.unit === 'ms')
        expect(distances).toBe('real');
    const spanned = Object.keys(realDistancesOf(lab.network)).flatMap((target) =>
      linksDelayedBy(lab.scenario, target),
    );
    expect(lab.scenario.links.filter((link) => !spanned.includes(link))).toEqual([]);
  });

  it('keep the four laws under drawn changes', { timeout: 3_600_000 }, async ({ annotate }) => {
    const counts = { columns: 0, notices: 0 };
    const check = (changes: Changes, index: number): void => {
      const whole = comparisonOf(lab, lesson, { ...changes, seeds: isLong ? [1, 2] : [1] });
      const situation = whole.situations[index];
      const comparison = { ...whole, situations: [{ ...situation, expected: undefined }] };
      const [column, label] = [smallColumn(comparison), `${situation.id} with ${JSON.stringify(changes)}`];
      if (!column) return;
      const { cells, notice } = column;
      counts.columns++;
      expect(numbersThatDidNotRun(comparison, templates[index], column), label).toEqual([]);
      for (const { id, unit, value } of situation.numbers)
        if (situation.caption.includes(`{${id}}`))
          expect(situation.summary).toContain(formatNumber(unit, value));
      if (notice !== null) counts.notices++;
      if (notice !== null || cells.every(({ run }) => run === null)) return;
      expect(
        cells.flatMap(({ run }) => (run ? rejectionsIn(comparison, run) : [])),
        label,
      ).toEqual([]);
      const valuesOf = (one: Column): number[][] => one.cells.map(({ values }) => values);
      if (situation.inputs.length > 0)
        expect(valuesOf(columnWith(comparison, { inputs: [] })), label).not.toEqual(valuesOf(column));
      if (!cells.some(({ mean }) => mean === 0)) return;
      const { inputs, toSec } = situation;
      const later = columnWith(comparison, {
        inputs: [...inputs, `${toSec}s traffic off`],
        toSec: 4 * toSec,
      });
      const isHarmed = cells.some(({ mean }, row) => mean === 0 && later.cells[row].mean > 0);
      if (isHarmed && later.notice === null)
        expect(
          later.cells.map(({ mark }) => mark),
          label,
        ).toEqual(cells.map(({ mark }) => mark));
    };
    for (const [draw, changes] of (await drawnChanges(describedLab(lab, lesson), DRAWS, 1)).entries())
      check(changes, draw % templates.length);
    await annotate(`${labId}: ${counts.notices} of ${counts.columns} drawn columns have a notice`);
    // A notice is the last resort.
    if (isLong) expect(counts.notices / counts.columns).toBeLessThan(0.5);
  });
});

describe('a derived number is what a plain run measures', () => {
  /** The lab as it opens, with the settings of a column and without its inputs. */
  function measuredIn(labId: string, situationId: string, changes: Partial<Changes>, knobs: KnobValues = {}) {
    const { lab, lesson } = labs.find(({ id }) => id === labId) ?? expect.fail();
    const situation = comparisonOf(lab, lesson, changes).situations.find(({ id }) => id === situationId);
    const session = runFor(lab, 100, { knobs: { ...lesson.opening, ...situation?.knobs, ...knobs } });
    return {
      setting: knobReaderOf(session),
      measured: (stat: Stat, metric: string) => measure(session, stat, [metric], 10e6),
    };
  }
  const ofTestedLabs = <T extends readonly [string, ...unknown[]]>(cases: T[]): T[] =>
    cases.filter(([labId]) => labs.some(({ id }) => id === labId));

  const NO_CACHE = { 'app.strategy': 'writeAround', 'cache.ttlMs': 1, 'cache.singleFlight': false };
  for (const [labId, situation, node, settings, knobs] of ofTestedLabs<
    [string, string, string, KnobValues, KnobValues?]
  >([
    ['retries', 'overload', 'api', { 'api.workers': 3 }],
    ['circuit-breaker', 'hang', 'caller', { 'dependency.serviceTimeMs': 200, 'caller.workers': 40 }],
    ['tail-latency', 'queues', 'a1', { 'leaves.slowRatio': 0.01, 'leaves.slowMs': 200, 'root.parts': 8 }],
    ['replication', 'healthy', 'db1', { 'dbs.serviceTimeMs': 30 }],
    ['idempotency', 'peak-load', 'ledger', { 'ledger.serviceTimeMs': 30 }],
    ['cache-patterns', 'writes', 'db', { 'db.workers': 2 }, NO_CACHE],
  ]))
    it(`the load of ${node} in ${labId}`, () => {
      const { measured, setting } = measuredIn(labId, situation, { settings, numbers: { load: 0.5 } }, knobs);
      expect(
        Math.abs(measured('mean', `${node}.busyWorkers`) / Number(setting(`${node}.workers`)) - 0.5),
      ).toBeLessThan(0.04);
    });

  it.runIf(ofTestedLabs([['replication']]).length > 0)('the distance and the writes of replicas', () => {
    const numbers = { 'replica-distance': 70, 'write-rate': 50 };
    const { measured } = measuredIn(
      'replication',
      'failover',
      { numbers },
      { 'dbs.waitsFor': 'all', 'links.latencyCv': 0 },
    );
    // A round trip and a flush.
    expect(measured('mean', 'db1.waitsForReplicasMs')).toBeCloseTo(71);
    expect(Math.abs(measured('rate', 'db1.writes') - 50)).toBeLessThan(2);
  });
});
