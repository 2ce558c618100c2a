/** Each signal equals what this test counts by itself from single requests. */
import { describe, expect, it } from 'vitest';
import { isGood, type Status } from '../../kernel/network/message';
import { totalsOf } from '../../kernel/metrics/readings';
import { isLong } from '../../kernel/testing/effort';
import { displayOf } from '../../nodes/display/index';
import { freePlays, labsForLaws } from '../../labs/testing/free-play';
import { sessionOf } from '../../labs/testing/runs';
import { PLAIN_GRID, scopeOf, type Grid } from '../../scenario/lab/signals';
import type { Lab } from '../../scenario/lab/types';
import type { Session } from '../session';
import { balancing, openSession } from '../testing/sessions';
import { lessonChartData } from './lesson';
import { requireMetrics, lookUpMetric } from './metrics-of';
import { ERROR_REASONS, signalsIn, signalsNow, windowsOf, type Span } from './signals';

const S = 1_000_000;
/** Some settings create very much traffic. */
const MOST_EVENTS = 150_000;

interface Request {
  node: number;
  beganUs: number;
  endedUs: number;
  status: Status | null;
  isAside: boolean;
  /** It failed after longer than the moving average of its client's successes. */
  isSlowError?: boolean;
}

/** Runs a session, and notes every request, every reported wait, and every change of the counters of caches. */
function watch(session: Session, lab: Lab, untilUs: number) {
  const { sim, model } = session;
  const { world } = sim;
  const requests: Request[] = [];
  const open = new Map<string, Request[]>();
  const averagesMs = new Map<number, number>();
  sim.onRequest = (node, beganUs, status, isAside = false) => {
    const key = `${node} ${beganUs}`;
    if (status === null) {
      const request = { node, beganUs, endedUs: Infinity, status, isAside };
      requests.push(request);
      open.set(key, [...(open.get(key) ?? []), request]);
      return;
    }
    const tookMs = (world.nowUs - beganUs) / 1000;
    const averageMs = averagesMs.get(node) ?? tookMs;
    if (isGood(status)) averagesMs.set(node, averageMs + (tookMs - averageMs) / 16);
    const isSlowError = ERROR_REASONS.some((reason) => reason === status) && tookMs > averageMs;
    const end = { endedUs: world.nowUs, status, isAside, isSlowError };
    Object.assign(open.get(key)?.shift() ?? expect.fail(key), end);
  };
  // Some clients begin their requests when the world is made.
  for (const { index, openLogical } of world.nodes)
    for (let i = 0; i < openLogical; i++) sim.onRequest(index, 0, null);
  const waits: { id: string; us: number; ms: number }[] = [];
  const { observer } = sim.context;
  const waited = observer.waited.bind(observer);
  observer.waited = (id, tookUs) => {
    waits.push({ id, us: world.nowUs, ms: Math.max(0, Math.round(tookUs)) / 1000 });
    waited(id, tookUs);
  };
  const caches = model.nodes.filter(
    ({ id, kind }) => displayOf(kind).glyph === 'cache' && model.catalog.places.has(`${id}.hits`),
  );
  const counters = [
    lab.hits?.metric ? requireMetrics(model, lab.hits.metric) : caches.map(({ id }) => `${id}.hits`),
    lab.hits?.over ? requireMetrics(model, lab.hits.over) : caches.map(({ id }) => `${id}.lookups`),
  ].map((names) => names.map((name) => lookUpMetric(model, name).index));
  world.metrics.warmUpUs = 0;
  const lookups = [{ us: -1, totals: [0, 0] }];
  const wasUp = world.nodes.map(() => true);
  const afterEvent = (): boolean => {
    for (const { index, up } of world.nodes) {
      if (wasUp[index] && !up)
        for (const one of requests.filter(({ node, status }) => node === index && status === null))
          Object.assign(one, { endedUs: world.nowUs, status: 'lost' });
      wasUp[index] = up;
    }
    const { count } = totalsOf(world.metrics, world.nowUs);
    const totals = counters.map((some) => some.reduce((sum, index) => sum + count(index), 0));
    if (totals.join() !== lookups[lookups.length - 1].totals.join())
      lookups.push({ us: world.nowUs, totals });
    return world.events > MOST_EVENTS;
  };
  while (session.stepUntil(afterEvent, untilUs) === 'going');
  return { requests, waits, lookups };
}

function expectPercentile(actual: number, values: number[], share: number): void {
  const exact = values.toSorted((a, b) => a - b)[Math.ceil((share * values.length) / 100) - 1] ?? NaN;
  if (Number.isNaN(exact)) expect(actual).toBeNaN();
  else expect(Math.abs(actual - exact)).toBeLessThanOrEqual(exact / 100);
}

function expectSignals(session: Session, lab: Lab, seen: ReturnType<typeof watch>, spans: Span[]): void {
  const { groups, nodes } = session.model;
  const isAmong = (names: readonly string[], node: number) =>
    names.some((name) => groups.get(name)?.includes(node));
  const counted = seen.requests.filter(({ node }) =>
    lab.victims ? isAmong(lab.victims, node) : nodes[node].kind.isSource,
  );
  for (const signals of signalsIn(session, scopeOf(lab), spans)) {
    const { fromUs, toUs } = signals;
    const isInside = (us: number) => us >= fromUs && us < toUs;
    const ended = counted.filter(({ endedUs }) => isInside(endedUs));
    const count = (...statuses: Status[]) =>
      ended.filter(({ status }) => status && statuses.includes(status)).length;
    const rate = (requests: number) => (requests * S) / (toUs - fromUs);
    const [errors, good] = [count(...ERROR_REASONS), count('completed', 'degraded')];
    const inFlight = counted.filter(({ beganUs, endedUs }) => beganUs < toUs && endedUs >= toUs);
    const [before, after] = [fromUs, toUs].map(
      (us) => seen.lookups.findLast((one) => one.us < us)?.totals ?? [],
    );
    expect(signals).toMatchObject({
      offered: rate(counted.filter(({ beganUs }) => isInside(beganUs)).length),
      ok: rate(count('completed')),
      fallback: rate(count('degraded')),
      throughput: rate(good),
      errors: rate(errors),
      errorsBy: Object.fromEntries(ERROR_REASONS.map((reason) => [reason, rate(count(reason))])),
      errorRate: errors === 0 ? 0 : errors / (errors + good),
      inFlight: inFlight.length,
      hitRatio: after[1] > before[1] ? Math.min(1, (after[0] - before[0]) / (after[1] - before[1])) : NaN,
    });
    const { waits } = lab;
    const latencies = waits
      ? seen.waits
          .filter(
            ({ id, us }) =>
              isInside(us) &&
              isAmong(
                waits.of,
                nodes.findIndex((node) => node.id === id),
              ),
          )
          .map(({ ms }) => ms)
      : ended
          .filter(
            ({ status, isAside, isSlowError }) =>
              (isSlowError === true || ['completed', 'degraded', 'timedOut'].includes(status ?? '')) &&
              !(isAside && lab.victims),
          )
          .map(({ beganUs, endedUs }) => (endedUs - beganUs) / 1000);
    expectPercentile(signals.p50Ms, latencies, 50);
    expectPercentile(signals.p99Ms, latencies, 99);
    const oldestMs =
      inFlight.length > 0 ? (Math.min(toUs, session.playheadUs) - inFlight[0].beganUs) / 1000 : 0;
    expect(signals.waitingMs).toBeLessThanOrEqual(oldestMs);
    expect(signals.waitingMs).toBeGreaterThanOrEqual(oldestMs - 100);
  }
}

const GRIDS: Grid[] = [PLAIN_GRID, { windowUs: 200_000, originUs: 3_300_000 }];

describe.each(await labsForLaws())('the signals of $id', async ({ lab }) => {
  it.each((await freePlays(lab, [2, 7], isLong ? 8 : 2)).map((inputs) => ({ inputs })))(
    'equal a count of single requests after $inputs [K-M9]',
    ({ inputs }) => {
      const session = sessionOf(lab, { inputs });
      const seen = watch(session, lab, 11_550_000);
      const range = { fromUs: 0, toUs: session.playheadUs };
      expect(seen.requests.length).toBeGreaterThan(0);
      for (const grid of GRIDS) expectSignals(session, lab, seen, windowsOf(session, grid, range));
      const firstUs = Math.min(...session.branch.inputs.map(({ atUs }) => atUs));
      const failed = seen.requests.filter(
        ({ node, status, endedUs }) =>
          ERROR_REASONS.some((reason) => reason === status) &&
          endedUs >= firstUs &&
          (lab.victims?.some((name) => session.model.groups.get(name)?.includes(node)) ??
            session.model.nodes[node].kind.isSource),
      );
      expect(lessonChartData(session, scopeOf(lab), { figure: null }, range).value).toBe(failed.length);
    },
  );
});

describe('windows', () => {
  const lab = { scenario: balancing } as Lab;

  it('that the run has merged give the same signals as single requests', () => {
    const session = openSession(balancing, { knobs: { 'clients.ratePerSec': 5 }, recorded: false });
    const seen = watch(session, lab, 400 * S);
    const spans = windowsOf(session, PLAIN_GRID, { fromUs: 0, toUs: 400 * S });
    expect(spans[0]).toEqual({ fromUs: 0, toUs: 2 * S });
    expectSignals(session, lab, seen, spans);
  });

  it('are merged where a range would have too many', () => {
    const session = openSession(balancing, { knobs: { 'clients.ratePerSec': 1 }, recorded: false });
    session.advance(55 * S);
    const spans = windowsOf(
      session,
      { windowUs: 200_000, originUs: 300_000 },
      { fromUs: 0, toUs: 55 * S },
      60,
    );
    expect([spans.length, spans[0]]).toEqual([55, { fromUs: 300_000, toUs: 1_300_000 }]);
  });

  it('are "now" when they are the last whole one', () => {
    const session = openSession(balancing);
    for (const [us, fromUs] of [
      [0.4 * S, 0],
      [3 * S - 1, S],
      [3 * S, 2 * S],
    ]) {
      session.advance(us);
      expect(signalsNow(session, {}, PLAIN_GRID)).toMatchObject({ fromUs, toUs: fromUs + S });
    }
  });
});
