/**
 * The law of recovery: a minute after its faults have ended, a system answers 95 % of what the same run answers without
 * them, the members of its groups share the work as there, and its rate of messages has levelled off.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { loadAllParts } from '../scenario/model/parts';
import { LASTING, type Lasting } from './testing/lasting';
import { part, systemOf } from './testing/own-system';
import {
  commandOf,
  drawTrial,
  judgeOf,
  openSystem,
  systemIds,
  type Shortfall,
  type System,
  type Trial,
} from './testing/recovery';

const LONG_TRIALS = 20;
/** So many of them are repeated with random switches, which makes twenty times the sample of the short test. */
const LONG_SWITCH_TRIALS = 4;
/** The short test gives one trial to each system at this distance in the list. */
const SHORT_STEP = 5;

type Judge = ReturnType<typeof judgeOf>;

function excuses(entry: Lasting, judge: Judge, trial: Trial, { of }: Shortfall): boolean {
  if ('group' in entry) return of === entry.group && trial.faults.some((fault) => entry.after.test(fault));
  const remedied = judge({ ...trial, knobs: { ...trial.knobs, ...entry.remedy } });
  return remedied?.every((other) => other.of !== of) ?? false;
}

function trialsOf(system: System): Trial[] {
  const place = systemIds.indexOf(system.id);
  // The systems of the short test get consecutive numbers, so that it has each type of trial.
  const first = place % SHORT_STEP === 0 ? place / SHORT_STEP : place;
  return [
    ...Array.from({ length: isLong ? LONG_SWITCH_TRIALS : 1 }, (_, i) =>
      drawTrial(system, (first + i) % LONG_TRIALS, true),
    ),
    ...Array.from({ length: isLong ? LONG_TRIALS : 0 }, (_, number) => drawTrial(system, number, false)),
  ];
}

beforeAll(loadAllParts);

describe('a minute after healing', { timeout: isLong ? 3_600_000 : 120_000 }, () => {
  const named = process.env.FAULTLINE_LABS?.split(',');
  const sampled = systemIds.filter(
    (id, place) => named?.includes(id) ?? (isLong || place % SHORT_STEP === 0),
  );

  it.each(sampled)('%s is back', async (id) => {
    const system = await openSystem(id);
    const judge = judgeOf(system);
    const lasting = LASTING.filter((entry) => entry.system === id);
    const trials = trialsOf(system);
    const judged = trials.flatMap((drawn) => {
      // The short test has only one trial. If its knobs make it too large to run, its faults are judged without them.
      for (const trial of isLong ? [drawn] : [drawn, { ...drawn, knobs: {} }]) {
        const found = judge(trial);
        if (found) return [{ trial, found }];
      }
      return [];
    });
    const unexcused = judged.flatMap(({ trial, found }) =>
      found
        .filter((one) => !lasting.some((entry) => excuses(entry, judge, trial, one)))
        .map(({ says }) => `${commandOf(id, trial)}: ${says}`),
    );
    expect(unexcused).toEqual([]);
    expect(judged.length).toBeGreaterThan(trials.length / 2);
  });

  it.each(LASTING)('$system is not: $why', async (entry) => {
    const judge = judgeOf(await openSystem(entry.system));
    const found = judge(entry.example) ?? [];
    expect(found.some((one) => excuses(entry, judge, entry.example, one))).toBe(true);
  });

  it('a rate of messages that keeps growing is noticed, and a higher but level one is not', () => {
    const scenario = systemOf(
      part('clients', 'traffic-source', { to: 'api', ratePerSec: 2 }),
      part('api', 'service'),
    );
    // Spikes multiply, so the rate doubles from each measured stretch to the next: 2, 4, 8 and 16 requests a second.
    const faults = [90, 105, 150].map((sec) => `${sec}s..400s spike clients 2`);
    expect(judgeOf({ scenario })({ knobs: {}, faults })).toMatchObject([{ of: 'messages' }]);
    expect(judgeOf({ scenario })({ knobs: {}, faults: ['10s..400s spike clients 8'] })).toEqual([]);
  });

  it('a service without a timeout is not, and the law notices it', () => {
    const scenario = systemOf(
      part('clients', 'traffic-source', { to: 'api', ratePerSec: 10 }),
      part('api', 'service', { data: 'db', downstreamTimeout: false }),
      part('db', 'database'),
    );
    const trial = { knobs: {}, faults: ['10s..30s cut api->db'] };
    expect(judgeOf({ scenario })(trial)).toMatchObject([{ of: 'answers' }]);
    expect(judgeOf({ scenario })({ ...trial, knobs: { 'api.downstreamTimeout': true } })).toEqual([]);
  });
});
