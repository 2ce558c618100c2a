/** The laws of *Compare*. `node src/tools/sim.mjs compare <lab>` prints the matrix that they judge. */
import { beforeAll, describe, expect, it } from 'vitest';
import { measuredSpan } from '../compare/runs/measure-cell';
import { runJob } from '../compare/runs/run-job';
import { rowsOf, type CellRun, type Comparison } from '../compare/shared/comparison';
import { isClearlyBetter } from '../compare/shared/marks';
import { holdsOrdering, type Column } from '../compare/shared/matrix';
import { planOf } from '../compare/shared/plan';
import { byRole, knobsOfCell, selectingSettings } from '../compare/shared/settings';
import { columnsOf, comparisonOf, describedLab, onlyColumn } from '../compare/testing/compared';
import { runToCompletion } from '../run/grading/run-guide';
import { SAMPLE_INTERVAL_US, startMeasuringFigure } from '../run/lesson/figure';
import { violatedInvariants } from '../run/lesson/play';
import { lessonChartData } from '../run/metrics/lesson';
import { signalsIn } from '../run/metrics/signals';
import { Session } from '../run/session';
import { createLog } from '../run/shared/log';
import { warningOf } from '../scenario/lab/advice';
import { scopeOf } from '../scenario/lab/signals';
import { diagramOf, variantFigure, variantOf } from '../scenario/lab/variants';
import type { KnobValues } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import { inputsOf, runFor, sessionOf } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';
import { knobReaderOf, labsWithVariants, OTHER_SEEDS } from './testing/variants';

const labs = await labsWithVariants();

function brokenOrderings(columns: readonly Column[]): string[] {
  return columns
    .filter((column) => !holdsOrdering(column))
    .map(
      ({ situation, cells }) =>
        `${situation.id}: ${cells.map(({ variant, mean }) => `${variant.id} ${mean.toFixed(1)}`).join(', ')}`,
    );
}

describe.each(labs)('the situations of $id', ({ lab, lesson }) => {
  const comparison = comparisonOf(lab, lesson);
  const [{ situations }, rows] = [comparison, rowsOf(lesson)];

  it('fit the page, and each has an ordering with a source', () => {
    expect([2, 3, 4, 5]).toContain(new Set(situations.map(({ id }) => id)).size);
    expect(lesson.variants?.question).toMatch(/^[A-Z].{5,50}\?$/);
    for (const { id, title, summary, expected } of situations) {
      expect(id).toMatch(/^[a-z]+(-[a-z0-9]+)*$/);
      expect(title).toMatch(/^[A-Z].{2,23}$/);
      expect(summary).toMatch(/^.{5,69}[^.]$/);
      expect(expected?.why).toMatch(/^.{15,129}\.$/);
      expect(expected?.source.url).toMatch(/^https:\/\/[^\s()]+$/);
      expect(expected?.ordering.length).toBeGreaterThan(1);
    }
    for (const brief of planOf(describedLab(lab, lesson)).briefs)
      expect(brief).toMatch(/^[A-Z\d][^{}]{5,32}\.$/);
    for (const { exception, waives = [] } of rows) {
      if (exception) expect(exception.says).toMatch(/^[A-Z].{5,44}\.$/);
      expect(lab.invariants).toEqual(expect.arrayContaining([...waives]));
    }
  });

  it('say when to choose each row, with a source, and name at most one usual choice', () => {
    for (const variant of rows) {
      const { id, chooseWhen, usual, combines = [] } = variant;
      expect(chooseWhen?.says ?? warningOf(variant), id).toMatch(
        chooseWhen ? /^[^{}[\]]{8,41}[^.]$/ : /^A (baseline|bug): /,
      );
      for (const { url } of [chooseWhen?.source ?? [], usual ?? []].flat())
        expect(url).toMatch(/^https:\/\/[^\s()]+$/);
      expect(rows.map((one) => one.id)).toEqual(expect.arrayContaining([...combines]));
    }
    expect(rows.filter(({ usual }) => usual).length).toBeLessThanOrEqual(1);
  });

  it('give every variant the settings of a situation, on its own nodes', () => {
    const { nodes } = lab.scenario;
    // The size of a big server does not pass to the first server of a fleet, unless the lab offers that setting.
    const isOfOneInFleet = (target: string): boolean => {
      const group = nodes.find(({ id }) => target.startsWith(`${id}.`))?.group;
      const isFleet = group !== undefined && nodes.filter((node) => node.group === group).length > 1;
      return isFleet && lab.knobs.every((knob) => knob.target !== target);
    };
    for (const situation of situations)
      for (const variant of rows) {
        const own = Object.entries(situation.knobs ?? {})
          .filter(([target]) => !variant.keeps?.includes(target))
          .map(([target, value]) => {
            const counterpart = byRole(comparison, variant, target);
            return [isOfOneInFleet(counterpart) ? target : counterpart, value];
          });
        expect(knobsOfCell(comparison, variant, situation)).toMatchObject(Object.fromEntries(own) as object);
      }
  });

  it('leave the settings that the matrix names as given', () => {
    const given = lesson.variants?.given ?? [];
    const valuesWith = (knobs: KnobValues = {}) => given.map(knobReaderOf(sessionOf(lab, { knobs })));
    expect(lab.knobs.map(({ target }) => target)).toEqual(expect.arrayContaining([...given]));
    for (const situation of given.length > 0 ? situations : [])
      for (const variant of rows)
        expect(valuesWith(knobsOfCell(comparison, variant, situation))).toEqual(valuesWith(lesson.opening));
  });
});

describe.each(labs)('the figures of $id', ({ lab, lesson }) => {
  const comparison = comparisonOf(lab, lesson);
  const rows = rowsOf(lesson);
  let columns: Column[] = [];
  beforeAll(() => {
    columns = columnsOf(comparison);
  }, 120_000);
  const winsSomewhere = (a: number, b: number): boolean =>
    columns.some(({ figure, cells }) => isClearlyBetter(figure.better, cells[a].values, cells[b].values));
  /** The variants of which something is true, except combinations and those with an exception. */
  const rowsWhere = (
    isTrue: (row: number, siblings: number[]) => boolean,
    withoutCombinations = false,
  ): string[] =>
    rows.flatMap(({ id, exception, combines }, row) =>
      !exception &&
      !combines &&
      isTrue(
        row,
        [...rows.keys()].filter((other) => other !== row && !(withoutCombinations && rows[other].combines)),
      )
        ? id
        : [],
    );

  it('run in every variant, and each input is taken', () => {
    const cells = columns.flatMap((column) => column.cells);
    expect(cells.filter(({ run }) => run?.rejections.length !== 0).map(({ note }) => note)).toEqual([]);
  });

  it('have no notice', () => {
    expect(columns.flatMap(({ notice }) => notice ?? [])).toEqual([]);
  });

  it('have their declared orderings with the seeds that are shown', () => {
    expect(brokenOrderings(columns)).toEqual([]);
  });

  it('have their declared orderings with twenty other seeds @long', () => {
    const other = comparisonOf(lab, lesson, { seeds: OTHER_SEEDS });
    expect(brokenOrderings(columnsOf(other))).toEqual([]);
  }, 600_000);

  it('give each variant a cost: somewhere a sibling is clearly better', () => {
    expect(rowsWhere((row, siblings) => !siblings.some((other) => winsSomewhere(other, row)))).toEqual([]);
  });

  // This also forbids two equal rows.
  it('give each variant a strength: no sibling is as good everywhere', () => {
    expect(rowsWhere((row, siblings) => siblings.some((other) => !winsSomewhere(row, other)), true)).toEqual(
      [],
    );
  });

  it('never tie throughout', () => {
    const tied = columns.filter(({ cells }) => cells.every(({ mark }) => mark === null));
    expect(tied.map(({ situation }) => situation.id)).toEqual([]);
  });
});

describe.each(everyNth(labs, 4, 1))('a cell of $id', ({ lab, lesson }) => {
  /** A session with hash and checkpoints, which has all inputs from its start and shares no warm-up. */
  function plainRunOf({ knobs, seed, inputs }: CellRun): Session {
    const spec = {
      scenario: lab.scenario,
      invariants: lab.invariants,
      knobs,
      seed,
      log: createLog(inputs),
    };
    return new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  }

  it(
    'equals a plain run of its variant and its chart, and tells a violation as an event',
    { timeout: 120_000 },
    () => {
      const comparison = comparisonOf(lab, lesson, { seeds: [lab.scenario.seed + 1] });
      for (const { figure, cells } of columnsOf(comparison))
        for (const { variant, run, note } of cells) {
          if (!run) expect.fail(note ?? '');
          const plain = plainRunOf(run);
          expect(variantOf(lesson, knobReaderOf(plain), variant.id)).toBe(variant);
          const fromUs = run.faultUs + ('metric' in figure ? Math.round((figure.fromSec ?? 0) * 1e6) : 0);
          plain.advance(fromUs);
          const { metric, per } = run;
          const read =
            metric && 'stat' in figure ? startMeasuringFigure(plain, { ...figure, metric, per }) : () => NaN;
          while (plain.playheadUs < run.untilUs) {
            read();
            plain.advance(Math.min(run.untilUs, plain.playheadUs + SAMPLE_INTERVAL_US));
          }
          expect(run.measured, variant.id).toBe(read());
          const shown = diagramOf(lab, lesson, knobReaderOf(plain), variant.id)?.cards;
          const scope = scopeOf(lab, shown, variantFigure(lesson, variant)?.metric);
          if (metric && 'stat' in figure) {
            const request = { figure: { ...figure, metric, per }, pressUs: fromUs };
            const { value } = lessonChartData(plain, scopeOf(lab, shown, metric), request, measuredSpan(run));
            if (figure.stat === 'count')
              expect(per ? value : Math.round(value), `chart of ${variant.id}`).toBe(run.measured);
          }
          if (run.signals && !scope.victims)
            expect(run.signals).toEqual(signalsIn(plain, scope, [measuredSpan(run)])[0]);
          expect(violatedInvariants(plain)).toEqual(
            expect.arrayContaining(run.violations.map(({ id }) => id)),
          );
          for (const { event } of run.violations)
            expect(plain.model.invariants.filter(({ title }) => event.includes(title))).toEqual([]);
        }
    },
  );
});

describe.each(labs.filter(({ variants }) => variants.some(({ unused }) => unused)))(
  'the unused nodes of $id',
  ({ lab, lesson }) => {
    const comparison = comparisonOf(lab, lesson, { seeds: [1] });

    it.each(rowsOf(lesson).filter(({ unused }) => unused))(
      'send nothing to those of $id, and do nothing to its figures',
      { timeout: 60_000 },
      (variant) => {
        const names = variant.unused?.nodes ?? [];
        const nodes = lab.scenario.nodes.map((node) =>
          names.includes(node.id) || names.includes(node.group ?? '') ? { ...node, present: false } : node,
        );
        const jobOf = (one: Comparison) => {
          const outcomes = runToCompletion(
            runJob(builtIn, one, { row: variant.id, seed: 1, plans: one.situations }),
          );
          return outcomes.map((run, i) => [
            one.situations[i].id,
            typeof run === 'object' && 'seed' in run ? [run.measured, run.beside, run.signals] : run,
          ]);
        };
        expect(jobOf({ ...comparison, scenario: { ...lab.scenario, nodes } })).toEqual(jobOf(comparison));
        const session = runFor(lab, 20, { knobs: knobsOfCell(comparison, variant, {}) });
        const isUnused = (id: string) =>
          lab.scenario.nodes.some(
            (node) => node.id === id && (names.includes(id) || names.includes(node.group ?? '')),
          );
        const sent = session.model.links.filter(
          ({ from, to }, i) => isUnused(from) && !isUnused(to) && session.sim.world.links[i].sent > 0,
        );
        expect(sent.map(({ from, to }) => `${from} sends to ${to}`)).toEqual([]);
      },
    );
  },
);

describe.each(labs.filter(({ variants }) => variants.some(({ roles }) => roles)))(
  'the roles of $id',
  ({ lab, lesson }) => {
    it('let every setting of the lab apply to all rows, which stay their variants', () => {
      const valueOf = knobReaderOf(sessionOf(lab, { knobs: lesson.opening }));
      for (const { target } of lab.knobs) {
        const value = valueOf(target);
        if (value === undefined) continue;
        const comparison = comparisonOf(lab, lesson, { settings: { [target]: value } });
        if (selectingSettings(comparison, { [target]: value }).length > 0) continue;
        for (const variant of rowsOf(lesson)) {
          const ofCell = knobReaderOf(
            sessionOf(lab, { knobs: knobsOfCell(comparison, variant, { knobs: comparison.settings }) }),
          );
          expect(variantOf(lesson, ofCell, variant.id)?.id, target).toBe(variant.id);
        }
      }
    });

    it('let a fault on any node or link run in all rows', () => {
      const [first] = comparisonOf(lab, lesson).situations;
      const faults = lab.scenario.nodes.flatMap(({ id }, i, all) => [
        `crash ${id}`,
        `set ${id}.failureRatio 1`,
        `partition ${id} | ${all[(i + 1) % all.length].id}`,
      ]);
      const cuts = lab.scenario.links.map(({ between }) => `cut ${between.join('<->')}`);
      const recorded = inputsOf([...faults, ...cuts].map((fault) => `1s ${fault}`));
      const own = { ...first, inputs: [], when: undefined, recorded, toSec: 1 };
      const { cells } = columnsOf(onlyColumn(comparisonOf(lab, lesson, { own, seeds: [1] })))[0];
      expect(cells.filter(({ run }) => run === null)).toEqual([]);
    });
  },
);
