/** Results that this lab must show, with exact numbers. The tests of every lab come first. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import { diskOf } from '../../kernel/node/kinds';
import { CHAT_DEVICES, CHAT_HISTORY } from '../../nodes/chat/kinds';
import type { Session } from '../../run/session';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { runViewOf } from '../../run/metrics/view';
import type { RunView } from '../../scenario/lab/types';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { lab } from './lab';
import { eachOf } from './scenario';

await testLab('chat');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };

/** All devices show the end of the history of their room, which has no gap and no message twice. */
function expectAgreement({ sim }: Session): void {
  expect(invariantStatuses(sim).filter(({ brokenAtUs }) => brokenAtUs >= 0)).toEqual([]);
  const { nodes } = sim.world;
  const [logs] = nodes.flatMap((node) => diskOf(node, CHAT_HISTORY) ?? []);
  const devices = nodes.flatMap((node) => diskOf(node, CHAT_DEVICES) ?? []);
  expect(devices).toHaveLength(8);
  for (const { room, timeline } of devices) {
    const lines = [...(logs.get(room)?.messages.values() ?? [])];
    expect(lines.map(({ number }) => number)).toEqual(lines.map((_, i) => i + 1));
    expect(new Set(lines.map(({ text }) => text)).size).toBe(lines.length);
    expect(timeline.taken).toBe(lines.length);
    expect(timeline.shown.map(({ line }) => line)).toEqual(lines.slice(-timeline.shown.length));
  }
}

function offlineAt(view: RunView, sec: number): number {
  return eachOf('crowds', 'offline').reduce((sum, metric) => sum + view.mean(metric, sec, sec + 1), 0);
}

describe('while gateways and room servers are killed', BUSY, () => {
  it('every promise holds, and each device ends with the whole room', async () => {
    const fault = fc
      .tuple(
        fc.integer({ min: 500, max: 10_000 }),
        fc.integer({ min: 20, max: 4000 }),
        fc.constantFrom('crash', 'crash', 'pause', 'isolate'),
        fc.constantFrom('gateway1', 'gateway2', 'server1', 'server2'),
      )
      .map(([fromMs, forMs, action, id]) => `${fromMs}ms..${fromMs + forMs}ms ${action} ${id}`);
    const agrees = (faults: string[], seed: number): void => {
      const inputs = [...faults, '15s set writers.ratePerSec 0'];
      const session = runFor(lab, 24, {
        inputs,
        seed,
        knobs: { 'crowds.clients': 200, 'writers.ratePerSec': 15 },
      });
      expectAgreement(session);
      const view = runViewOf(session);
      expect(view.count('requests.completed')).toBeGreaterThan(0);
      expect(view.count('history.stored')).toBeGreaterThanOrEqual(view.count('requests.completed'));
    };
    await fc.assert(fc.property(fc.array(fault, { minLength: 3, maxLength: 8 }), fc.nat(), agrees), {
      seed: 1,
      numRuns: 10,
    });
  });
});

describe('the reconnect herd', BUSY, () => {
  const herd = experimentOf(lab, 'herd');

  it('without jitter 9,000 of 10,000 first attempts are refused, and all are back after 20 s', () => {
    const view = runViewOf(sharedRun(lab, herd, false));
    expect([view.count('firstAttempts'), view.count('firstAttemptsRefused')]).toEqual([10_000, 9000]);
    expect(offlineAt(view, 22)).toBeGreaterThan(0);
    expect(offlineAt(view, 24)).toBe(0);
  });

  it.each([1, 2])(
    'with full jitter over 30 s none is refused, and all are back after 30 s: seed %i',
    (seed) => {
      const view = runViewOf(
        runFor(lab, 35, { inputs: herd.inputs, seed, knobs: { 'crowds.jitterSec': 30 } }),
      );
      expect([view.count('firstAttempts'), view.count('gateway2.refused')]).toEqual([10_000, 0]);
      expect(offlineAt(view, 32)).toBeGreaterThan(0);
      expect(offlineAt(view, 34)).toBe(0);
    },
  );

  it('a gateway that is cut off is noticed over 30 s, so the herd spreads by itself', () => {
    const view = runViewOf(sharedRun(lab, experimentOf(lab, 'cut-off'), false));
    const perSec = Array.from({ length: 38 }, (_, sec) => view.count('gateway2.arrivals', sec, sec + 1));
    expect(Math.max(...perSec)).toBeLessThan(500);
    expect(offlineAt(view, 37)).toBe(0);
  });

  it('a full login reads 50 rows for each client, and resuming reads one', () => {
    const rows = (loginRows: number): number => {
      const knobs = { 'gateways.loginRows': loginRows, 'crowds.clients': 400 };
      return runViewOf(runFor(lab, 9, { inputs: herd.inputs, knobs })).count('rowsRead', 3);
    };
    // 1,000 idle clients and four writers.
    expect([rows(50), rows(1)]).toEqual([50 * 1004, 1004]);
  });
});

it.each([10, 100])('%i clients who come back to one room make N(N−1) notices', BUSY, (clients) => {
  const knobs = { 'crowds.clients': clients, 'gateways.gathersPresence': false };
  const view = runViewOf(runFor(lab, 4, { inputs: ['1s..2s crash crowd1'], knobs }));
  expect(view.count('presenceNotices')).toBe(clients * (clients - 1));
});

describe('a consumer of v1 events', BUSY, () => {
  const after = (schema: string) =>
    runViewOf(runFor(lab, 9, { inputs: [`3s set servers.schema ${schema}`, '8s set writers.ratePerSec 0'] }));

  it('survives v2: every message leads to a notification', () => {
    const view = after('v2');
    expect(view.count('notifier.newerRead')).toBeGreaterThan(15);
    expect(view.count('notifier.notified')).toBe(view.count('history.stored'));
  });

  it('fails on a renamed field, and the chat goes on', () => {
    const view = after('v2Renamed');
    expect(view.count('notifier.unreadable')).toBeGreaterThan(15);
    expect([view.count('notifier.notified', 4), view.count('errorsPerSec')]).toEqual([0, 0]);
  });
});

it.each([
  [['3s do gateway1 endProcess'], 7, 'only 500 connections a second, so gateway2 rejected 9,000 of 10,000'],
  [['3s do gateway1 endProcess', '5s heal'], 7, 'still offline keep retrying gateway2'],
  [['3s do gateway1 endProcess', '5s heal'], 26, 'The system has recovered. gateway1 runs but is empty'],
  [['3s kill gateway2'], 7, 'gateway1 opens up to 500 a second and rejects the rest'],
  [['3s crash users'], 10, 'notifier no longer knows who is online'],
  [['3s crash server1'], 7, 'server2 owns rooms 1 and 2'],
  [['3s crash history'], 7, 'No message can be stored'],
])('the line after %j names what followed at %i s', BUSY, (inputs, sec, words) => {
  expect(textOf(narrate(runFor(lab, sec, { inputs }))?.parts ?? [])).toContain(words);
});
