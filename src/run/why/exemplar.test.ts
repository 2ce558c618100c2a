import { describe, expect, it } from 'vitest';
import { isGood, type Status } from '../../kernel/network/message';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { freePlays, labsForLaws } from '../../labs/testing/free-play';
import { sessionOf } from '../../labs/testing/runs';
import { loadLab } from '../../labs/index';
import { PLAIN_GRID, scopeOf } from '../../scenario/lab/signals';
import { signalSourcesOf } from '../metrics/scope';
import { signalsIn, windowsOf } from '../metrics/signals';
import type { Session } from '../session';
import { findExemplar } from './exemplar';
import type { ExemplarQuery } from './types';

interface Cohort {
  node: number;
  startUs: number;
  ends: { us: number; status: Status }[];
}

/** Runs a session. For each request number, returns the requests that its client began in that microsecond. */
function watch(session: Session, untilUs: number): Cohort[] {
  const { sim } = session;
  const cohorts = new Map<string, Cohort>();
  const byNumber: Cohort[] = [];
  sim.onRequest = (node, startUs, status) => {
    const cohort = cohorts.get(`${node} ${startUs}`) ?? { node, startUs, ends: [] };
    cohorts.set(`${node} ${startUs}`, cohort);
    if (status === null) byNumber[byNumber.length || 1] = cohort;
    else cohort.ends.push({ us: sim.world.nowUs, status });
  };
  for (const { index, openLogical } of sim.world.nodes)
    for (let i = 0; i < openLogical; i++) sim.onRequest(index, 0, null);
  // Some settings create very much traffic.
  while (session.playheadUs < untilUs && sim.world.events < 30_000)
    session.advance(session.playheadUs + 130_000);
  return byNumber;
}

describe('an exemplar', async () => {
  it.each(await labsForLaws())(
    'has the numbers of its window in $id, under random faults',
    async ({ lab }) => {
      const scope = { ...scopeOf(lab, lab.opening?.cards), waits: undefined };
      for (const inputs of await freePlays(lab, [1, 4], 2)) {
        const session = sessionOf(lab, { inputs, lookMs: 1 });
        const requests = watch(session, 6.5 * US_PER_S);
        const whole = { fromUs: 0, toUs: 7 * US_PER_S };
        const windows = [windowsOf(session, PLAIN_GRID, whole), [whole]].flatMap((spans) =>
          signalsIn(session, scope, spans),
        );
        for (const { fromUs, toUs, maxMs, errors, errorsBy, inFlight, waitingMs } of windows) {
          const where = `${inputs.join('; ')} at ${fromUs}`;
          const find = (exemplar: ExemplarQuery['exemplar'], exists: boolean): Cohort | null => {
            const number = findExemplar(session, { exemplar, scope, fromUs, toUs });
            expect(number !== null, `${exemplar}: ${where}`).toBe(exists);
            if (number === null) return null;
            const { node, startUs, ends } = requests[number];
            expect(signalSourcesOf(session.model, scope).nodes).toContain(node);
            return { node, startUs, ends: ends.filter(({ us }) => us >= fromUs && us < toUs) };
          };
          const slowest = find('slowest', !Number.isNaN(maxMs));
          expect(
            slowest?.ends.map(({ us }) => (us - slowest.startUs) / US_PER_MS) ?? [NaN],
            where,
          ).toContainEqual(maxMs);
          const ends = find('failed', errors > 0)?.ends;
          const hasFailed =
            ends?.length === 0 ? errorsBy.lost > 0 : ends?.some(({ status }) => !isGood(status));
          expect(hasFailed ?? false, where).toBe(errors > 0);
          const endUs = Math.min(toUs, session.playheadUs);
          const ageMs = (endUs - (find('pending', inFlight > 0)?.startUs ?? endUs)) / US_PER_MS;
          // The chart's age is up to 100 ms too low.
          expect(Math.abs(ageMs - waitingMs - 50), where).toBeLessThanOrEqual(50);
        }
      }
    },
  );

  it('is found in merged windows, long after its spike', async () => {
    const lab = (await loadLab('load-balancing')) ?? expect.fail();
    const session = sessionOf(lab, { inputs: ['2s spike clients 10x 2s', '12s set clients.ratePerSec 1'] });
    const query: ExemplarQuery = { exemplar: 'slowest', scope: {}, fromUs: 0, toUs: 60 * US_PER_S };
    session.advance(60 * US_PER_S);
    const number = findExemplar(session, query);
    session.advance(1_200 * US_PER_S);
    expect(session.sim.world.metrics.fast[0].toUs).toBeGreaterThan(100_000);
    expect(number).toBeGreaterThan(0);
    expect(findExemplar(session, query)).toBe(number);
  });
});
