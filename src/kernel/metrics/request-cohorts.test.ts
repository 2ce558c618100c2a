// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openLab } from '../../labs/testing/open-lab';
import { runFor } from '../../labs/testing/runs';
import {
  cohortsBetween,
  countCohortStart,
  countCohortEnd,
  failAllInFlight,
  type CohortTotals,
} from './request-cohorts';
import { closeWindows, copyMetrics, createCatalog, createMetrics } from './metrics';
import { conservationProblems } from '../testing/conservation';
import { SEC } from '../testing/tiny';

const NODES = 2;
const catalog = createCatalog();

/** A request: who asks when, and how long it takes to be decided. */
interface Request {
  node: number;
  atUs: number;
  tookUs: number;
  answered: boolean;
}

const requests = (maxUs: number): fc.Arbitrary<Request[]> =>
  fc.array(
    fc.record({
      node: fc.nat(NODES - 1),
      atUs: fc.oneof(
        fc.nat(maxUs),
        fc.nat(maxUs / 100_000).map((n) => n * 100_000),
      ),
      tookUs: fc.oneof(fc.nat(3 * SEC), fc.nat(maxUs)),
      answered: fc.boolean(),
    }),
    { maxLength: 60 },
  );

/** The metrics at a time, when all that was due until then has been counted in its order. */
function countAll(list: readonly Request[], nowUs: number, kept = true) {
  const metrics = createMetrics(catalog, 0, NODES);
  const steps = list.flatMap(({ node, atUs, tookUs, answered }) => [
    {
      atUs,
      order: 0,
      count: () => {
        countCohortStart(metrics, node);
      },
    },
    {
      atUs: atUs + tookUs,
      order: 1,
      count: () => {
        countCohortEnd(metrics, node, atUs, answered);
      },
    },
  ]);
  for (const { atUs, count } of steps.sort((a, b) => a.atUs - b.atUs || a.order - b.order)) {
    if (atUs > nowUs) break;
    closeWindows(metrics, atUs, kept);
    count();
  }
  closeWindows(metrics, nowUs, kept);
  return metrics;
}

function sumsOf(list: readonly Request[], nowUs: number): CohortTotals {
  const asked = list.filter(({ atUs }) => atUs <= nowUs);
  const decided = asked.filter(({ atUs, tookUs }) => atUs + tookUs <= nowUs);
  const answered = decided.filter((request) => request.answered).length;
  return { asked: asked.length, answered, givenUp: decided.length - answered };
}

describe('requests by the time they were asked', () => {
  it('[K-M6] add up in every window of every node, merged or not', async () => {
    const times = fc.constantFrom(5 * SEC, 59 * SEC, 200 * SEC, 700 * SEC);
    const runs = times.chain((maxUs) => fc.tuple(fc.constant(maxUs), requests(maxUs), fc.nat(maxUs)));
    await fc.assert(
      fc.property(runs, ([, list, nowUs]) => {
        const metrics = countAll(list, nowUs);
        const windows = [...metrics.fast, { fromUs: metrics.fromUs, toUs: Infinity }];
        for (const { fromUs, toUs } of windows) {
          const inside = list.filter(({ atUs }) => atUs >= fromUs && atUs < toUs);
          expect(cohortsBetween(metrics, fromUs, toUs)).toEqual(sumsOf(inside, nowUs));
          for (let node = 0; node < NODES; node++) {
            const own = inside.filter((request) => request.node === node);
            expect(cohortsBetween(metrics, fromUs, toUs, node)).toEqual(sumsOf(own, nowUs));
          }
        }
      }),
      { numRuns: 40 },
    );
  });

  it('[K-M6] stretches side by side add up, wherever they meet', async () => {
    await fc.assert(
      fc.property(requests(200 * SEC), fc.nat(200 * SEC), (list, betweenUs) => {
        const metrics = countAll(list, 200 * SEC);
        const before = cohortsBetween(metrics, 0, betweenUs);
        const after = cohortsBetween(metrics, betweenUs, Infinity);
        expect(before.asked + after.asked).toBe(list.length);
      }),
      { numRuns: 40 },
    );
  });

  it('take no more room in a long run, and a copy has its own', () => {
    const hour = 3_600 * SEC;
    const steady = Array.from({ length: 6_000 }, (_, i) => ({
      node: 0,
      atUs: i * 2 * SEC,
      tookUs: SEC,
      answered: true,
    }));
    const rooms = [hour, 3 * hour].map((us) => countAll(steady, us).cohorts[0]?.length ?? 0);
    expect(Math.max(...rooms)).toBeLessThanOrEqual(5 * (300 + 50 + 400 + 64));
    const metrics = countAll(steady, hour);
    const copy = copyMetrics(metrics);
    failAllInFlight(metrics, 0);
    countCohortStart(metrics, 0);
    expect(cohortsBetween(copy, 0, Infinity)).toEqual(sumsOf(steady, hour));
  });

  it('a run that keeps no past counts all in one window', () => {
    const list = [
      { node: 0, atUs: SEC, tookUs: SEC, answered: true },
      { node: 1, atUs: 2 * SEC, tookUs: 3 * SEC, answered: false },
      { node: 1, atUs: 8 * SEC, tookUs: 3 * SEC, answered: false },
    ];
    const metrics = countAll(list, 9 * SEC, false);
    expect(cohortsBetween(metrics, 0, Infinity)).toEqual({ asked: 3, answered: 1, givenUp: 1 });
  });

  it('[K-M6] all that is undecided at one node can be given up at once', () => {
    const open = (node: number, atSec: number): Request => ({
      node,
      atUs: atSec * SEC,
      tookUs: 90 * SEC,
      answered: true,
    });
    const metrics = countAll([open(0, 1), open(0, 6), open(1, 6), { ...open(0, 2), tookUs: SEC }], 9 * SEC);
    failAllInFlight(metrics, 0);
    expect(cohortsBetween(metrics, 0, 9 * SEC, 0)).toEqual({ asked: 3, answered: 1, givenUp: 2 });
    expect(cohortsBetween(metrics, 0, 9 * SEC, 1)).toEqual({ asked: 1, answered: 0, givenUp: 0 });
  });
});

describe('in labs', () => {
  it.each(['raft', 'saga', 'quorum-store', 'partitioned-log', 'cap', 'idempotency'])(
    '%s: [K-M6] what is undecided is in flight, and given up when its source crashes',
    async (id) => {
      const { lab } = await openLab(id);
      const { nodes } = runFor(lab, 3).sim.world;
      const [source, server] = [true, false].map((asks) =>
        nodes.find(({ openLogical, up }) => up && openLogical > 0 === asks),
      );
      const session = runFor(lab, 9.5, {
        inputs: [`4s..7s crash ${String(server?.id)}`, `9s..10s crash ${String(source?.id)}`],
      });
      const { asked, answered, givenUp } = cohortsBetween(
        session.sim.world.metrics,
        0,
        Infinity,
        source?.index,
      );
      expect(answered).toBeGreaterThan(0);
      expect(givenUp).toBe(asked - answered);
      for (const untilSec of [10, 12, 15]) {
        session.advance(untilSec * SEC);
        expect(conservationProblems(session.sim)).toEqual([]);
      }
    },
  );

  it('load balancing: who got no answer from s2 was waiting when it crashed, or asked soon after', async () => {
    const { lab } = await openLab('load-balancing');
    const session = runFor(lab, 6, { inputs: ['6s crash s2'] });
    const between = (fromSec: number, toSec: number): CohortTotals =>
      cohortsBetween(session.sim.world.metrics, fromSec * SEC, toSec * SEC);
    const before = between(0, 6);
    expect(before.givenUp).toBe(0);
    expect(before.asked - before.answered).toBeGreaterThanOrEqual(4);
    session.advance(20 * SEC);
    const lost = [between(0, 5.5), between(5.5, 6), between(6, 8), between(8, 20)];
    expect(lost.map(({ givenUp }) => givenUp)).toEqual([0, 4, 12, 0]);
  });
});
