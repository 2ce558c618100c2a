/** Results that this lab must show, with exact numbers. The tests of every lab come first. */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../kernel/network/message';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { sidecarOf } from '../../nodes/mesh/sidecars';
import type { Beliefs } from '../../nodes/display/view';
import { snapshotNode } from '../../run/cards/summaries';
import type { Session } from '../../run/session';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import type { RunView } from '../../scenario/lab/types';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { changesOf, entriesOf, traced } from '../testing/traces';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('service-mesh');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };

const instances = lab.scenario.nodes
  .filter(({ kind, present }) => kind === 'service' && present !== false)
  .map(({ id }) => id);
const sessionOf = (id: string, beside = false): Session => sharedRun(lab, experimentOf(lab, id), beside);
const runOf = (id: string, beside = false): RunView => runViewOf(sessionOf(id, beside));
const sum = (run: RunView, ids: readonly string[], metric: string, fromSec?: number): number =>
  ids.reduce((total, id) => total + run.count(`${id}.${metric}`, fromSec), 0);

/** What the table of beliefs says of each sidecar in a column. */
function column({ sim }: Session, about: string): (string | undefined)[] {
  const { picture } = snapshotNode<Beliefs>(sim, sim.node('control'), { name: 'beliefs', ask: null });
  return (picture?.believers ?? []).map(
    ({ holds, instead }) => (instead ?? holds.find((one) => one.about === about))?.says,
  );
}

describe('the mesh', BUSY, () => {
  it('has ten sidecars, whose calls follow the routes of the control plane', () => {
    expect(instances).toHaveLength(10);
    const run = runViewOf(
      runFor(lab, 14, { inputs: ['3s crash pay2', '3s join orders3', '3s do bank1 drain'] }),
    );
    expect(run.count('errorsPerSec', 3, 6)).toBeGreaterThan(0);
    expect(run.count('errorsPerSec', 9)).toBe(0);
    expect(run.count('bank1.requests.arrived', 4)).toBe(0);
    const shares = ['orders1', 'orders2', 'orders3'].map((id) => run.count(`${id}.requests.arrived`, 9));
    expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
  });

  it('gets its policies as messages: a sidecar that is cut off keeps the old ones', () => {
    const inputs = ['2s cut control<->pay1', '3s set control.breaker true', '3s set bank.failureRatio 1'];
    const session = runFor(lab, 9, { inputs, knobs: { 'control.leaseMs': 30_000 } });
    const { sim } = session;
    expect(runViewOf(session).count('web.refusedByBreaker')).toBeGreaterThan(0);
    const policiesOf = (id: string) =>
      sim
        .node(id)
        .policies.get('bank')
        ?.map((policy) => policy.id);
    expect([policiesOf('pay1'), policiesOf('pay2')]).toEqual([['timeout'], ['circuit-breaker', 'timeout']]);
  });

  it('removes nobody when the control plane itself is cut off', () => {
    const run = runViewOf(runFor(lab, 14, { inputs: ['3s..9s isolate control'] }));
    expect([run.mean('control.listed'), run.count('errorsPerSec')]).toEqual([10, 0]);
  });

  it('has a story that knows Istio of today', () => {
    expect(story).toContain('Pilot, Citadel and Galley are one process today, istiod, and Mixer is gone');
  });
});

describe('a canary that fails every fifth request', BUSY, () => {
  const BAD = { 'users.ratePerSec': 200, 'canary.failureRatio': 0.2 };
  const long = runViewOf(runFor(lab, 60, { knobs: { ...BAD, 'control.judges': 'total' } }));

  it('gets 10 % of 200 requests a second, so 2 % of all fail', () => {
    const all = long.count('web.requests.arrived');
    // Three standard errors of 12,000 requests.
    expect(Math.abs(long.count('canary.requests.arrived') / all - 0.1)).toBeLessThan(0.0083);
    expect(Math.abs(long.count('errorsPerSec') / all - 0.02)).toBeLessThan(0.0039);
  });

  it('is never rolled back when it is judged by the total with a limit of 5 %', () => {
    expect([long.count('control.goodChecks'), long.count('control.badChecks')]).toEqual([20, 0]);
    expect(long.mean('control.canaryPercent')).toBeCloseTo(10);
  });

  it.each([
    [3, 3000],
    [2, 4000],
    [1, 5000],
  ])('is rolled back after %d bad checks of %d ms when it is judged by its own errors', (checks, everyMs) => {
    const sim = traced(lab, 10, { ...BAD, 'control.badChecks': checks, 'control.checkMs': everyMs });
    expect(changesOf(sim, 'canary trial')).toEqual([
      '0 everywhere onTrial',
      `${checks * everyMs} onTrial rolledBack`,
    ]);
  });

  it('is hidden from users by retries', () => {
    const run = runViewOf(runFor(lab, 8, { knobs: { ...BAD, 'control.retry': true } }));
    expect(run.count('canary.requests.failed')).toBeGreaterThan(20);
    expect(run.count('errorsPerSec')).toBe(0);
  });

  it('is not known with under 10 requests a check, and never good, even without an error', () => {
    // The canary gets every request: 8 or 9 a check, and then 12.
    const checksAt = (ratePerSec: number): number[] => {
      const knobs = { 'users.ratePerSec': ratePerSec, 'users.arrivals': 'even', 'control.canaryRatio': 1 };
      const run = runViewOf(runFor(lab, 34, { knobs }));
      return ['unknown', 'good'].map((verdict) => run.count(`control.${verdict}Checks`, 4));
    };
    expect(checksAt(2.9)).toEqual([10, 0]);
    expect(checksAt(4)).toEqual([0, 10]);
    expect(runOf('too-few').count('control.goodChecks')).toBe(0);
  });
});

describe('while the control plane is down', BUSY, () => {
  it('calls go on, and a new instance gets nothing', () => {
    const run = runOf('control-down');
    expect(run.count('errorsPerSec', 0, 15)).toBe(0);
    expect(run.rate('throughputPerSec', 6, 15)).toBeGreaterThan(50);
    expect(run.count('orders3.requests.arrived')).toBe(0);
    expect(column(sessionOf('control-down'), 'routes')).toContain('has no config');
  });

  it.each([20_000, 8000])(
    'each certificate of %d ms runs out half its life to its whole life later',
    (lifeMs) => {
      const leftMs = [0, 1, 2, 3, 4, 5, 6, 7].flatMap((i) => {
        const crashMs = 11_000 + 1370 * i;
        const knobs = { 'control.certificateMs': lifeMs, 'users.ratePerSec': 0 };
        const { sim } = runFor(lab, 22, { knobs, inputs: [`${crashMs}ms crash control`] });
        return instances.map(
          (id) => (sidecarOf(sim.node(id))?.certificate?.untilUs ?? NaN) / US_PER_MS - crashMs,
        );
      });
      // A request for renewal that is under way at the crash is lost.
      expect(Math.min(...leftMs)).toBeGreaterThanOrEqual(lifeMs / 2 - 60);
      expect(Math.min(...leftMs)).toBeLessThan(0.55 * lifeMs);
      expect(Math.max(...leftMs)).toBeLessThanOrEqual(lifeMs);
      expect(Math.max(...leftMs)).toBeGreaterThan(0.95 * lifeMs);
    },
  );

  it('a handshake fails exactly when the certificate of one side has run out', () => {
    const sim = traced(lab, 26, {}, ['5s crash control']);
    const endUs = (id: string): number => sidecarOf(sim.node(id))?.certificate?.untilUs ?? NaN;
    const late = entriesOf(sim, 'deliver').filter(({ atUs, subject }) => {
      const { role, from, to } = subject as Message;
      return role === 'request' && from !== 'users' && atUs >= Math.min(endUs(from), endUs(to));
    });
    expect(late[0].atUs).toBeGreaterThan(15 * US_PER_S);
    const run = runViewOf(runFor(lab, 26, { inputs: ['5s crash control'] }));
    expect(sum(run, instances, 'failedHandshakes')).toBe(late.length);
  });

  it('line and table count down, and name the certificates', () => {
    const session = runFor(lab, 13, { inputs: ['10s crash control'] });
    expect(textOf(narrate(session)?.parts ?? [])).toMatch(
      /nobody renews the certificates: the first expires in \d+ s/,
    );
    session.advance(31 * US_PER_S);
    expect(textOf(narrate(session)?.parts ?? [])).toContain('certificates of 10 sidecars have expired');
    expect(new Set(column(session, 'certificate'))).toEqual(new Set(['expired']));
  });
});

describe('three layers with three tries each', BUSY, () => {
  /** All requests of a run that ends empty, and the calls that they caused at the failing bank. */
  function calls(knobs: KnobValues): { asked: number; atBank: number } {
    const all = { 'control.retry': true, 'bank.failureRatio': 1, ...knobs };
    const run = runViewOf(runFor(lab, 24, { knobs: all, inputs: ['20s spike users 0x 10s'] }));
    return {
      asked: run.count('requests.arrived'),
      atBank: sum(run, ['bank1', 'bank2', 'bank3'], 'requests.arrived'),
    };
  }

  it('send a failing bank 27 calls for one', () => {
    const { asked, atBank } = calls({ 'users.ratePerSec': 5 });
    expect(asked).toBeGreaterThan(50);
    expect(atBank).toBe(27 * asked);
  });

  it('send it at most 1.73 with a budget of 20 %', () => {
    const { asked, atBank } = calls({ 'control.retryBudget': true });
    expect(atBank / asked).toBeLessThanOrEqual(1.73);
  });

  it('come close to 1.2³ when budgets can save tokens, and exceed it only by the saved ones', () => {
    const { asked, atBank } = calls({ 'control.retryBudget': true, 'control.retryBudgetTokens': 10 });
    const saved = 10 * (1.2 * 1.2 + 3 * 1.2 + 3);
    expect(atBank).toBeGreaterThan(1.7 * asked);
    expect(atBank).toBeLessThanOrEqual(1.728 * asked + saved);
  });
});

describe('an oversized proxy config', BUSY, () => {
  it('that is pushed to all at once fails 100 %', () => {
    const run = runOf('poison');
    expect(run.count('throughputPerSec', 6.5)).toBe(0);
    expect(run.rate('errorsPerSec', 6.5)).toBeGreaterThan(180);
    expect(new Set(column(sessionOf('poison'), 'config'))).toEqual(new Set(['v2 fails']));
  });

  it('that is pushed to one instance first fails only its 10 %, until the automatic stop', () => {
    const run = runOf('poison', true);
    expect(run.count('errorsPerSec')).toBe(run.count('canary.requests.failed'));
    expect(run.count('errorsPerSec') / run.count('requests.arrived', 6, 9.2)).toBeLessThanOrEqual(0.1);
    expect(run.count('errorsPerSec', 9.5)).toBe(0);
    expect(new Set(column(sessionOf('poison', true), 'config'))).toEqual(new Set(['v1']));
  });

  it('is refused by sidecars that check it, and they keep the last good one across a restart', () => {
    expect(runOf('last-good-file').count('errorsPerSec', 0, 8)).toBe(0);
    expect(new Set(column(sessionOf('last-good-file'), 'config'))).toEqual(new Set(['keeps v1']));
    expect(column(sessionOf('last-good-file', true), 'config')).toContain('none');
  });

  it('goes no further when the canary refuses it, and a good file then reaches all', () => {
    const inputs = ['3s do control pushDoubled', '6s do control pushFile'];
    const session = runFor(lab, 7, { inputs, knobs: { 'control.staged': true, 'users.ratePerSec': 100 } });
    expect(runViewOf(session).count('control.rollbacks')).toBe(1);
    expect(column(session, 'config').filter((says) => says !== 'v1')).toEqual(['v3']);
    session.advance(10 * US_PER_S);
    expect(new Set(column(session, 'config'))).toEqual(new Set(['v3']));
    expect(runViewOf(session).count('errorsPerSec')).toBe(0);
  });
});
