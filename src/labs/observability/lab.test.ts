/** Results that this lab must show, with exact numbers. The tests of every lab come first. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../kernel/shared/params';
import { US_PER_S } from '../../kernel/shared/time';
import type { Monitoring, Trace, Traces } from '../../nodes/telemetry/view';
import { snapshotNode } from '../../run/cards/summaries';
import type { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { lab } from './lab';

await testLab('observability');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 120_000 };

const runOf = (id: string, beside = false): Session => sharedRun(lab, experimentOf(lab, id), beside);

function monitoringOf({ sim }: Session): Monitoring['picture'] | null {
  return snapshotNode<Monitoring>(sim, sim.node('metrics'), { name: 'monitoring', ask: null }).picture;
}

/** The last traces of the collector, each with its duration. */
function tracesOf({ sim }: Session): (Trace['picture'] & { ms: number })[] {
  const collector = sim.node('collector');
  const heads = snapshotNode<Traces>(sim, collector, { name: 'traces', ask: null }).picture ?? [];
  return heads.flatMap(({ number, fromUs, toUs }) => {
    const trace = snapshotNode<Trace>(sim, collector, { name: 'trace', ask: number }).picture;
    return trace ? [{ ...trace, ms: (toUs - fromUs) / 1000 }] : [];
  });
}

type Params = Record<string, ParamValue>;

/** Clients with even gaps, front, pay and the metrics store, without delays. Only the second clients need pay. */
function bareLab(rates: [reads: number, orders: number], front: Params = {}): Lab {
  const node = (id: string, kind: string, params: Params): ScenarioNode => ({ id, kind, at: [0, 0], params });
  const instant = { workers: 1000, serviceTimeMs: 0 };
  const nodes = [
    ...rates.map((ratePerSec, i) =>
      node(`c${i}`, 'traffic-source', { to: 'front', arrivals: 'even', ratePerSec, writeRatio: i }),
    ),
    node('front', 'service', { ...instant, measures: true, callsOnWrite: 'pay', ...front }),
    node('pay', 'service', instant),
    node('metrics', 'metrics-store', { targets: 'front', sloOf: 'front', scrapeMs: 50 }),
  ];
  return { ...lab, scenario: { ...lab.scenario, nodes, links: [] } };
}

describe('traces', BUSY, () => {
  it('lead from the p99 to a request, and on to its slow span', () => {
    const session = runOf('slow-span');
    const traces = tracesOf(session);
    const slowest = (monitoringOf(session)?.percentiles ?? []).map(({ ms }) => {
      const [{ rows }] = traces.toSorted((a, b) => Math.abs(a.ms - Number(ms)) - Math.abs(b.ms - Number(ms)));
      const ownUs = rows.map(({ own }) => own.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0));
      return {
        services: rows.map(({ service }) => service).join(' '),
        most: rows[ownUs.indexOf(Math.max(...ownUs))].service,
      };
    });
    expect(slowest[0].services).toBe('front auth catalog stock');
    expect(slowest[2]).toEqual({ services: 'front auth catalog stock orders pay', most: 'pay' });
  });

  it('share their id with the log line of an error', () => {
    const [{ id, rows }] = tracesOf(runOf('head-or-tail', true)).filter((trace) => trace.rows[0].span?.error);
    const lines = rows.flatMap(({ span }) => (span?.log ? [JSON.parse(span.log) as unknown] : []));
    expect(lines).toMatchObject([
      { service: 'front', call: 'orders', trace_id: id },
      { service: 'orders', call: 'pay', trace_id: id },
      { service: 'pay', error: 'failed', trace_id: id },
    ]);
  });

  it('show a child before its parent when its clock is behind by 50 ms', () => {
    const links = lab.scenario.links.map((link) => ({ ...link, latencyMs: 1 }));
    const near = { ...lab, scenario: { ...lab.scenario, links } };
    const leads = tracesOf(runFor(near, 3, { inputs: ['0s skew stock -50ms'] })).map(
      ({ rows: [, , , { call, span }] }) => Number(call?.fromUs) - Number(span?.fromUs),
    );
    expect(new Set(leads)).toEqual(new Set([49_000]));
  });

  it('take each span once, and only the newest stay', () => {
    const session = runFor(lab, 5, {
      knobs: { 'collector.capacity': 20 },
      inputs: ['0s duplicate auth->collector 100%'],
    });
    const traces = tracesOf(session);
    expect(traces.length).toBeGreaterThan(10);
    expect(traces.length).toBeLessThanOrEqual(20);
    for (const { rows } of traces) expect(rows.filter(({ service }) => service === 'auth')).toHaveLength(1);
  });
});

describe('sampling', BUSY, () => {
  it('at the head keeps as small a share of the errors as of all, and whole traces', () => {
    const knobs = {
      'front.sampleRatio': 0.1,
      'pay.failureRatio': 1,
      'clients.writeRatio': 0.5,
      'clients.ratePerSec': 100,
    };
    const session = runFor(lab, 40, { knobs });
    const run = runViewOf(session);
    // Three standard errors of 2,000 errors.
    expect(Math.abs(run.count('collector.errorsKept') / run.count('errorsPerSec') - 0.1)).toBeLessThan(0.02);
    expect(Math.abs(run.count('collector.kept') / run.count('requests.arrived') - 0.1)).toBeLessThan(0.02);
    expect(tracesOf(session).flatMap(({ rows }) => rows.filter(({ span }) => span === null))).toEqual([]);
  });

  it('at the tail keeps all errors, if it waits longer than the trace lasts', () => {
    const [early, patient] = [false, true].map((beside) => runViewOf(runOf('decides-early', beside)));
    expect(patient.count('errorsPerSec')).toBeGreaterThan(50);
    expect(patient.count('collector.errorsKept')).toBe(patient.count('errorsPerSec'));
    expect([early, patient].map((run) => run.held('errors-are-kept'))).toEqual([false, true]);
  });
});

describe('an alert on the burn rate', BUSY, () => {
  it.each([
    { ratio: 0.1, firesSec: 8.64, endsSec: 4.28 },
    { ratio: 0.05, firesSec: 17.28, endsSec: 3.56 },
    { ratio: 0.5, firesSec: 1.728, endsSec: 4.856 },
  ])(
    'with $ratio errors fires after $firesSec s, at 2 % of the budget, and ends after $endsSec s',
    ({ ratio, firesSec, endsSec }) => {
      const inputs = ['60s set pay.failureRatio 1', '80s set pay.failureRatio 0'];
      const session = runFor(bareLab([200 * (1 - ratio), 200 * ratio]), 60, { inputs });
      const until = (metric: string): number => {
        while (runViewOf(session).count(metric) === 0 && session.playheadUs < 90 * US_PER_S)
          session.advance(session.playheadUs + 50_000);
        return session.playheadUs / US_PER_S;
      };
      // The store is up to two scrapes behind, and this test looks as often.
      expect(Math.abs(until('metrics.burnAlerts') - 60 - firesSec)).toBeLessThan(0.2);
      const budget = 0.001 * 200 * 30 * 24 * 60;
      expect(runViewOf(session).count('errorsPerSec') / budget).toBeCloseTo(0.02, 2);
      expect(Math.abs(until('metrics.burnAlertsEnded') - 80 - endsSec)).toBeLessThan(0.2);
      expect(runViewOf(session).held('alert-in-time')).toBe(true);
    },
  );

  it('stays silent below its limit', () => {
    const run = runViewOf(runFor(bareLab([99, 1]), 80, { inputs: ['10s set pay.failureRatio 1'] }));
    expect(run.mean('metrics.burnRate', 75, 80)).toBeCloseTo(10, 0);
    expect(run.count('metrics.alerts')).toBe(0);
  });

  it('cannot see a crashed front, but the alert on missing data does', () => {
    const [watchful, careless] = [true, false].map((isOn) =>
      runViewOf(runFor(lab, 30, { knobs: { 'metrics.alertsOnSilence': isOn }, inputs: ['5s crash front'] })),
    );
    expect(watchful.count('metrics.burnAlerts')).toBe(0);
    expect(watchful.mean('metrics.firing', 9, 30)).toBe(1);
    expect([watchful, careless].map((run) => run.held('alert-in-time'))).toEqual([true, false]);
  });
});

describe('percentiles', BUSY, () => {
  it('of a closed loop hide a pause: 1 ms instead of 9.1 s', () => {
    const front = { workers: 1, queueCapacity: 10_000, serviceTimeMs: 1, serviceShape: 'constant' };
    const [closed, open] = ['closed', 'open'].map((mode) => {
      const knobs = {
        'c0.mode': mode,
        'c0.users': 1,
        'c0.thinkTimeMs': 9,
        'c0.thinkShape': 'constant',
        'c0.timeoutMs': 0,
        'metrics.targets': '',
      };
      return runViewOf(runFor(bareLab([100, 0], front), 100, { knobs, inputs: ['40s..50s pause front'] }));
    });
    expect(closed.quantile('responseTimeMs', 0.99)).toBeCloseTo(1, 1);
    // The histograms of the kernel are exact to one per cent.
    expect(Math.abs(open.quantile('responseTimeMs', 0.99) / 9100 - 1)).toBeLessThan(0.01);
    // The closed loop has left out the requests of the pause.
    expect(Math.round((open.count('requests.completed') - closed.count('requests.completed')) / 10)).toBe(
      100,
    );
  });

  it('from buckets are estimates: 79 instead of 69 ms for the median of exponential times', () => {
    const run = runViewOf(runFor(bareLab([2000, 0], { serviceTimeMs: 100 }), 12));
    expect(Math.abs(run.mean('metrics.p50Ms', 11, 12) - 79.1)).toBeLessThan(1.5);
    expect(Math.abs(run.quantile('front.responseTimeMs', 0.5) - 69.3)).toBeLessThan(2);
  });
});

describe('monitoring that needs the registry', BUSY, () => {
  it('shows nothing when the registry has failed', () => {
    const blind = monitoringOf(runOf('blind'));
    expect(blind?.percentiles.map(({ ms }) => ms)).toEqual([null, null, null]);
    expect(blind?.says).toBe('No alert, and no data: no service is on the list of targets.');
    expect(runViewOf(runOf('blind')).count('errorsPerSec')).toBeGreaterThan(20);
    expect(monitoringOf(runOf('blind', true))?.says).toMatch(/^Alert: front fails \d+ times as often/);
  });

  it('at least says so with an alert on missing data', () => {
    const session = runFor(lab, 15, {
      knobs: { 'metrics.forgetsTargets': true },
      inputs: ['5s crash registry'],
    });
    expect(monitoringOf(session)?.says).toBe('Alert: there is no data from front.');
  });
});
