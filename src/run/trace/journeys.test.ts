import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { lab as balancing } from '../../labs/load-balancing/lab';
import { lab as tail } from '../../labs/tail-latency/lab';
import { runFor, sessionOf } from '../../labs/testing/runs';
import type { Lab } from '../../scenario/lab/types';
import type { Hop } from './hop';
import { showJourneys, type Journey } from './journeys';
import type { Session } from '../session';
import { chain, openSession } from '../testing/sessions';

const BUSY = { timeout: 60_000 };

function journeyOf(session: Session, request: number): Journey {
  const { journey } = showJourneys(session, { which: 'request', request });
  if (journey === null) throw new Error(`There is no request ${request}.`);
  return journey;
}

const lengthOf = ({ fromUs, toUs }: { fromUs: number; toUs: number }): number => toUs - fromUs;

/** The calls that the request waited for, in order. */
function criticalOf({ hops }: Journey): { fromUs: number; toUs: number }[] {
  return hops
    .flatMap(({ critical }) => critical)
    .filter((one) => lengthOf(one) > 0)
    .sort((a, b) => a.fromUs - b.fromUs);
}

describe('the critical path', BUSY, () => {
  const runs: [name: string, lab: Lab, knobs: Parameters<typeof runFor>[2]][] = [
    ['parts', tail, {}],
    ['hedged parts', tail, { knobs: { 'root.hedge': true } }],
    ['parts that are good enough', tail, { knobs: { 'root.goodEnough': true, 'root.hedge': true } }],
    ['a balancer with a server that dies', balancing, { inputs: ['3s crash s2'] }],
    ['clients that try again', balancing, { inputs: ['3s crash s2'], knobs: { 'clients.retry': true } }],
  ];
  it.each(runs)('with %s: at every moment a request waits for one thing', (_name, lab, parts) => {
    const session = runFor(lab, 8, parts);
    const { recent } = showJourneys(session, { which: 'newest' });
    expect(recent.length).toBeGreaterThan(50);
    for (const { request, startedUs, endedUs, good } of recent) {
      if (!good) continue;
      let atUs = startedUs;
      for (const { fromUs, toUs } of criticalOf(journeyOf(session, request))) {
        expect(fromUs, `request ${request}`).toBe(atUs);
        atUs = toUs;
      }
      expect(atUs, `request ${request}`).toBe(endedUs);
    }
  });
});

describe('the journey of a request', BUSY, () => {
  const hedged = runFor(tail, 20, { knobs: { 'root.hedge': true } });

  it('is that of the slowest or newest of the last, of a number, or of a message', () => {
    const { recent, journey: slowest } = showJourneys(hedged, { which: 'slowest' });
    const took = recent.map(({ startedUs, endedUs }) => endedUs - startedUs);
    expect(recent).toHaveLength(100);
    expect((slowest?.endedUs ?? 0) - (slowest?.startedUs ?? 0)).toBe(Math.max(...took));
    expect(showJourneys(hedged, { which: 'newest' }).journey?.request).toBe(recent.at(-1)?.request);
    const last = slowest?.hops.at(-1);
    const message = last?.message ?? { link: -1, number: 0 };
    const found = showJourneys(hedged, { which: 'message', ...message });
    expect(found.journey?.request).toBe(slowest?.request);
    expect(showJourneys(hedged, { which: 'request', request: 1e6 }).journey).toBeNull();
  });

  it('has every call below the one it was made for, and a copy beside its first', () => {
    const journeys = showJourneys(hedged, { which: 'newest' }).recent.map(({ request }) =>
      journeyOf(hedged, request),
    );
    const copied = journeys.filter(({ hops }) => hops.some(({ attempt }) => attempt > 1));
    expect(copied.length).toBeGreaterThan(5);
    for (const { hops } of journeys) {
      expect(hops.filter(({ parent }) => parent === -1)).toHaveLength(1);
      expect(hops.filter(({ parent, attempt }) => parent === 0 && attempt === 1)).toHaveLength(4);
      for (const [index, { attempt, call, to }] of hops.entries()) {
        if (attempt === 1) continue;
        expect(hops[index - 1]).toMatchObject({ attempt: attempt - 1, call });
        expect(hops[index - 1].to).not.toBe(to);
      }
    }
    const ends = new Set(copied.flatMap(({ hops }) => hops.map(({ end }) => end)));
    expect([...ends].sort()).toEqual(['cancelled', 'completed']);
  });

  it('tells what is done for it by the accounts of the nodes, within its stay there', () => {
    const session = openSession(chain);
    session.advance(3 * US_PER_S);
    const { recent } = showJourneys(session, { which: 'newest' });
    const hops = recent.flatMap(({ request }) => journeyOf(session, request).hops);
    const names = (to: string): string[] => [
      ...new Set(hops.filter((hop) => hop.to === to).flatMap(({ spans }) => spans.map(({ name }) => name))),
    ];
    expect(names('back').sort()).toEqual(['serving', 'waiting']);
    const answered = (hop: Hop): boolean => hop.end === 'completed';
    for (const { spans, arrivedUs, answeredUs } of hops.filter(answered)) {
      for (const { fromUs, toUs } of spans) {
        expect(fromUs).toBeGreaterThanOrEqual(arrivedUs ?? Infinity);
        expect(toUs).toBeLessThanOrEqual(answeredUs ?? -1);
      }
    }
    expect(hops.filter(({ to }) => to === 'back').every(({ depth }) => depth === 1)).toBe(true);
  });

  it('goes on while it is under way, and ends without an answer when it is given up', () => {
    const session = sessionOf(tail, { inputs: ['1s crash b1', '1s crash b2'] });
    session.advance(1.5 * US_PER_S);
    const { recent } = showJourneys(session, { which: 'newest' });
    const next = (recent.at(-1)?.request ?? 0) + 3;
    const open = journeyOf(session, next);
    expect(open).toMatchObject({ endedUs: null, good: false });
    expect(criticalOf(open)).toEqual([]);
    session.advance(6 * US_PER_S);
    const ended = journeyOf(session, next);
    expect(ended.good).toBe(false);
    const lost = ended.hops.find(({ to }) => to.startsWith('b'));
    expect(lost).toMatchObject({ end: 'timedOut', arrivedUs: null });
    expect((lost?.endedUs ?? 0) - (lost?.sentUs ?? 0)).toBe(2 * US_PER_S);
  });
});
