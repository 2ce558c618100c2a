/**
 * The law that scaling a system changes no verdict, on random drawings. The test scales them up by its own code, and
 * checks the rows against plain runs at full size.
 */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { valuesOf } from '../../../builder/kinds';
import { sketch, wideDrawings } from '../../../builder/testing/random';
import { isGood } from '../../../kernel/network/message';
import { isLong } from '../../../kernel/testing/effort';
import { runSystem } from '../../../labs/testing/own-system';
import { inputsOf } from '../../../labs/testing/runs';
import { cardOf, cardsOf, isManaged } from '../../../scenario/cards/cards';
import { builtIn as kinds } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import type { Failure, Range, Report, Sample, SizeEffect } from '../../shared/findings';
import { weakestComponents } from '../../shared/guesses/weakest';
import { makeReport } from '../../shared/report';
import { reportText } from '../../shared/report-text';
import type { RunJob } from '../../shared/jobs';
import { inThreadRunner, planOf, resultOf } from '../../testing/breaking';

/** A run at full size costs the rate times the components, so only drawings of few components get high rates. */
const EFFORT = isLong
  ? { drawings: 6, mostCards: 12, mostPerSec: (cards: number) => (cards <= 5 ? 500 : 20), plainRuns: 2 }
  : { drawings: 1, mostCards: 5, mostPerSec: () => 20, plainRuns: 1 };
const MOST_PER_SEC = 50_000;
const POINTS = 0.05;
const timeout = 3_600_000;

const SIZES =
  `ratePerSec workers cores queueCapacity connections bulkheadPermits window buffer history capacity keys
  limiterLimit limiterBurst addressPerSec userPerSec burst retryBudgetTokens backlogEach shipEntries`.split(
    /\s+/,
  );

function multiply(scenario: Scenario, factor: number): Scenario {
  const nodes = scenario.nodes.map((node) => {
    const values = valuesOf(kinds, node);
    const sizes = Object.entries(kinds.kind(node.kind)?.params ?? {}).flatMap(([name, spec]) =>
      spec.type === 'number' && SIZES.includes(name)
        ? [[name, Math.min(spec.max, Math.round(Number(values[name]) * factor))] as const]
        : [],
    );
    return { ...node, params: { ...node.params, ...Object.fromEntries(sizes) } };
  });
  return { ...scenario, nodes };
}

interface Sized {
  scenario: Scenario;
  report: Report;
  /** The mechanisms that were measured, by name and inputs. */
  strengths: Partial<Record<string, number>>;
}

async function reportAt(drawing: Scenario, factor: number): Promise<Sized> {
  const scenario = multiply(drawing, factor);
  const plan = planOf(scenario);
  const whole = inThreadRunner(plan);
  // Capacity has its own law, so the load tests get no events. The larger sizes get few further seeds, whose wider
  // ranges would only make the law easier.
  const runJob: RunJob = (job) =>
    whole(job.does === 'trial' && job.fault?.action === 'spike' ? { ...job, mostEvents: 0 } : job);
  const options = factor === 1 ? {} : { budgetEvents: 50_000 };
  return { scenario, report: resultOf(await makeReport(plan, runJob, options)), strengths: {} };
}

/** Plays a run on the full system to its end, and counts the requests of its window that succeed in time. */
function playPlainly(scenario: Scenario, { seed, inputs, fromUs, toUs }: Sample, limitMs: number) {
  const { sim } = runSystem({ ...scenario, seed }, 0, inputs).session;
  const counts = { asked: 0, good: 0 };
  sim.onRequest = (_, sentUs, status) => {
    if (sentUs < fromUs || sentUs >= toUs) return;
    if (status === null) counts.asked++;
    else if (isGood(status) && sim.world.nowUs - sentUs <= 1000 * limitMs) counts.good++;
  };
  sim.advance(toUs + 1000 * limitMs);
  return { asked: counts.asked, share: 1 - counts.good / counts.asked };
}

/** The seconds from a crash to the first call that a crashed instance of a component gets; 0 without one. */
function secondsToFirstCall(scenario: Scenario, part: string, { seed, inputs, fromUs }: Sample): number {
  const { sim } = runSystem({ ...scenario, seed }, 0, inputs).session;
  const targets = inputsOf(inputs).map(({ target }) => target);
  const crashed = targets.filter((id) => cardOf(scenario, id)?.name === part);
  let firstUs = Infinity;
  sim.onSend = ({ role, to, sentAtUs }) => {
    if (role === 'request' && sentAtUs >= fromUs && crashed.includes(to))
      firstUs = Math.min(firstUs, sentAtUs);
  };
  for (let sec = 1; sec <= 30 && firstUs === Infinity; sec++) sim.advance(fromUs + sec * 1e6);
  return firstUs === Infinity ? 0 : (firstUs - fromUs) / 1e6;
}

/** How strongly a mechanism works in a plain run. From 1 on it matters. */
function measureMechanism(scenario: Scenario, { mechanism, part }: SizeEffect, run: Sample): number {
  if (mechanism === 'late-detection') return secondsToFirstCall(scenario, part, run) / 2;
  const fromSec = Math.ceil(run.fromUs / 1e6);
  const view = runSystem({ ...scenario, seed: run.seed }, fromSec + 10, run.inputs);
  const strengths = (cardOf(scenario, part)?.members ?? []).map((node) => {
    const mean = (metric: string): number => view.mean(`${node.id}.${metric}`, fromSec) || 0;
    const { cores, applyTimeMs } = valuesOf(kinds, node);
    if (mechanism === 'one-disk') return mean('diskQueue') / 0.5;
    if (mechanism === 'serial-apply') return (mean('toApply') * Number(applyTimeMs)) / 1000;
    // The wait as a share of the work. For n cores at utilisation u, that is about u^√(2n + 2) / (n (1 − u)).
    const [n, u] = [Number(cores), Math.min(0.99, mean('busyCores') / Number(cores))];
    const forCores = n > 0 ? u ** Math.sqrt(2 * n + 2) / (n * (1 - u)) : 0;
    return Math.max(forCores, mean('queueLength') / mean('busyWorkers') || 0) / 0.03;
  });
  return Math.max(0, ...strengths);
}

type SizedRow = [Sized, Failure];

/** A row names a mechanism that matters at its size, with its fault or without, and is half as strong at the other. */
function isExplainedBy([named, { sizeEffect, run }]: SizedRow, [other, otherRow]: SizedRow): boolean {
  if (!sizeEffect) return false;
  expect(reportText(named.report)).toMatch(new RegExp(`Size matters .*\\b${sizeEffect.part}\\b`));
  return (sizeEffect.mechanism === 'late-detection' ? [true] : [false, true]).some((hasFault) => {
    const measure = ({ scenario, strengths }: Sized, sample: Sample): number => {
      const inputs = hasFault ? sample.inputs : [];
      const key = JSON.stringify([sizeEffect, inputs]);
      return (strengths[key] ??= measureMechanism(scenario, sizeEffect, { ...sample, inputs }));
    };
    const strength = measure(named, run);
    return strength >= 1 && strength > 2 * measure(other, otherRow.run);
  });
}

const keyOf = ({ part, fault, sparesLeader }: Failure): string =>
  `${fault} ${part}${sparesLeader ? ' (replica)' : ''}`;
const gapBetween = (a: Range, b: Range): number => Math.max(0, a[0] - b[1], b[0] - a[1]);

/** The rows that differ by more than five points. */
function differingRows(small: Sized, large: Sized): [Failure, Failure][] {
  return large.report.failures.flatMap((row): [Failure, Failure][] => {
    const original = resultOf(small.report.failures.find((one) => keyOf(one) === keyOf(row)) ?? keyOf(row));
    return gapBetween(original.harmed, row.harmed) > POINTS ? [[original, row]] : [];
  });
}

/**
 * The rows to compare with plain runs: scaled ones that differ from the small system, and those nearest to half, where
 * an error shows most. Runs that ended early are checked at the lower rate, whose noise can hide a drift.
 */
function rowsToReplay(small: Sized, large: Sized, isLowerRate: boolean): Set<Failure> {
  const { failures } = large.report;
  const distance = ({ run }: Failure): number => Math.abs(run.share - 0.5);
  const nearest = (test: (row: Failure) => boolean): Failure[] =>
    failures
      .filter(test)
      .sort((a, b) => distance(a) - distance(b))
      .slice(0, isLowerRate ? EFFORT.plainRuns : 1);
  return new Set([
    ...differingRows(small, large).flatMap(([, row]) => (row.isFullSize ? [] : row)),
    ...nearest(({ isFullSize }) => !isFullSize),
    ...(isLowerRate ? [failures[0], ...nearest(({ run }) => run.settledAtUs !== undefined)] : []),
  ]);
}

const drawings = (await fc.sample(wideDrawings(EFFORT.mostPerSec), { numRuns: 20, seed: 1 }))
  .filter((drawing) => cardsOf(drawing).length <= EFFORT.mostCards)
  .slice(0, EFFORT.drawings);
const seen = { rows: 0, excused: 0, scaled: 0 };

for (const [nth, drawing] of drawings.entries()) {
  const perSec = drawing.nodes.reduce(
    (sum, node) => sum + (Number(valuesOf(kinds, node).ratePerSec) || 0),
    0,
  );
  describe(`drawing ${nth} at ${perSec} req/s: ${sketch(drawing)}`, { timeout }, () => {
    let small: Sized;
    let larger: Sized[];
    beforeAll(async () => {
      small = await reportAt(drawing, 1);
      larger = [
        await reportAt(drawing, 10),
        await reportAt(drawing, Math.min(100, Math.floor(MOST_PER_SEC / perSec))),
      ];
    }, timeout);

    it('tries every component and zone for 30 s at every size', () => {
      const cards = cardsOf(drawing).filter(
        (card) => card.front.kind !== 'traffic-source' && !isManaged(card),
      );
      const names = new Set([
        ...cards.map(({ name }) => name),
        // A zone that has only an autoscaler's spare instances has nothing to lose.
        ...drawing.nodes.flatMap(({ zone, present }) => (present === false ? [] : (zone ?? []))),
      ]);
      for (const { report } of [small, ...larger]) {
        expect(new Set(report.failures.map(({ part }) => part))).toEqual(names);
        expect(report.failures.map(keyOf).sort()).toEqual(small.report.failures.map(keyOf).sort());
        expect(new Set(report.failures.map(({ run }) => run.toUs - run.fromUs))).toEqual(new Set([30e6]));
        expect(report.failures[0].isFullSize).toBe(true);
      }
    });

    it('keeps each impact within five points, or names the mechanism', () => {
      for (const large of larger) {
        seen.rows += large.report.failures.length;
        seen.scaled += large.report.failures.filter(({ isFullSize }) => !isFullSize).length;
        for (const [original, row] of differingRows(small, large)) {
          const about = `${row.title}: ${original.harmed.join()} → ${row.harmed.join()} at 1/${row.scale}`;
          const [was, is]: SizedRow[] = [
            [small, original],
            [large, row],
          ];
          expect(isExplainedBy(was, is) || isExplainedBy(is, was), about).toBe(true);
          seen.excused++;
        }
      }
    });

    it('keeps the weakest component', () => {
      for (const large of larger) {
        const [was, is] = [small, large].map(({ report }) => weakestComponents(report));
        const excused = differingRows(small, large).map(([{ part }]) => part);
        if ([was[0], is[0]].some((part) => excused.includes(part))) continue;
        const isSame = was.length === 0 ? is.length === 0 : was.some((part) => is.includes(part));
        expect(isSame, `${small.report.says} → ${large.report.says}`).toBe(true);
      }
    });

    it('agrees with plain runs at full size', () => {
      for (const large of larger) {
        const { scenario, report } = large;
        for (const { run, title } of rowsToReplay(small, large, large === larger[0])) {
          const plain = playPlainly(scenario, run, report.limitMs);
          expect(Math.abs(plain.share - run.share), `${title}: ${plain.share}, ${run.share}`).toBeLessThan(
            POINTS,
          );
          expect(Math.abs(run.asked / plain.asked - 1), title).toBeLessThan(0.1);
        }
      }
    });
  });
}

it('scales many rows down, and needs no excuse for four fifths of all', () => {
  expect(drawings).toHaveLength(EFFORT.drawings);
  expect(seen.scaled).toBeGreaterThan(seen.rows / 5);
  expect(seen.excused).toBeLessThanOrEqual(seen.rows / 5);
});
