/** Laws of the story chart, in every lab. */
import { expect, it } from 'vitest';
import type { Input } from '../../../kernel/input';
import { countBetween } from '../../../kernel/readings';
import { isLong } from '../../../kernel/testing/effort';
import { loadBeats } from '../../../labs/beats';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { runsOf, stageBeat } from '../../../run/beats/stage';
import { createLog } from '../../../run/history/log';
import { placeOf } from '../../../run/metrics/metrics-of';
import { Session } from '../../../run/session';
import { builtIn } from '../../../scenario/parts';
import { storyOf } from '../../../worker/glances';
import { openedOf } from '../../../worker/opened';
import { axisAround, axisFor } from './axis';
import { cachesOf } from './lanes';
import { subjectOf } from './subject';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ ...(await openLab(id)), beats: await loadBeats(id) })),
);

/** A short test plays only these: failed requests, a counter, one that jumps at the press, a gauge and a time. */
const SAMPLE = [
  'service-discovery',
  'cache-invalidation',
  'consistent-hashing',
  'backpressure',
  'event-sourcing',
  'database-choice',
];

it.each(labs)(
  'the chart of $id has its lanes, and counts no harm left of its cause',
  ({ id, lab, beats }) => {
    const { scenario, invariants } = lab;
    const spec = { scenario, invariants, knobs: {}, seed: scenario.seed, log: createLog() };
    const shown = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
    const { lanes, counted } = subjectOf(lab, cachesOf(openedOf(shown.model, [])), beats, null);
    const ids = lanes.map((lane) => lane.id);
    const hasCache = [...shown.model.catalog.places.keys()].some((name) => name.endsWith('.hits'));
    expect(ids[0]).toBe('response-time');
    // The answers stand above the axis, with their rate, or else have a lane.
    const isAbove = (counted?.opposite?.says ?? 'answered') === 'answered';
    expect(isAbove || lanes.some(({ title }) => title === 'Answered')).toBe(true);
    for (const step of [1, 2])
      expect(subjectOf(lab, cachesOf(openedOf(shown.model, [])), beats, null, step).lanes).toEqual(lanes);
    expect(ids.includes('hit-ratio')).toBe(hasCache);
    const stretch = { fromUs: 0, toUs: 24e6, stepUs: 5e5, columnUs: 2e5 };
    expect(storyOf(shown, { ...stretch, lanes, clients: null, counted }).lanes).toHaveLength(lanes.length);
    if (!beats || (!isLong && labs.length > SAMPLE.length && !SAMPLE.includes(id))) return;

    const ask = { beats, index: 0, press: { seed: scenario.seed, atSec: 3.13 } };
    const { session, atUs, numbers } = runsOf(shown, ask, () => undefined)('now');
    const { columns, harm } = storyOf(session, { ...stretch, lanes, clients: null, counted, sinceUs: atUs });
    const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);
    expect(sum(harm.failed)).toBe(sum(columns.givenUp));
    if (counted?.stat === 'count' && !counted.fromSec && harm.own) {
      const total = numbers.total.at(-1) ?? NaN;
      expect(harm.total).toBe(total);
      expect(sum(harm.own.slice(16))).toBeCloseTo(total);
    }
    session.seek(atUs);
    const before = storyOf(session, { ...stretch, lanes: [], clients: null, counted });
    expect(sum(harm.failed.slice(0, 16))).toBe(sum(before.columns.givenUp));
  },
);

it.each(labs)('the lanes of $id end when nothing comes, and count those who gave up', ({ lab }) => {
  const { scenario, invariants } = lab;
  const open = (inputs: Input[]): Session => {
    const spec = { scenario, invariants, knobs: {}, seed: scenario.seed, log: createLog(inputs) };
    return new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  };
  const crash = { atUs: 3e6, untilUs: null, action: 'crash', args: [], muted: false };
  const others = open([]).model.nodes.filter(({ kind, present }) => present && !kind.isSource);
  const session = open(others.map(({ id }) => ({ ...crash, id, target: id })));
  const { model, sim } = session;
  const { lanes } = subjectOf(lab, cachesOf(openedOf(model, [])), null, null);
  const lastOf = (id: string, toUs: number): number[] => {
    const ask = { fromUs: toUs - 1e6, toUs, stepUs: 1e5, columnUs: 2e5, lanes, clients: null, counted: null };
    const lines = storyOf(session, ask).lanes.find((lane) => lane.id === id)?.lines ?? [];
    return lines.map(({ points }) => points.at(-1) ?? NaN);
  };
  const count = (metric: string, fromUs: number, toUs: number): number =>
    countBetween(sim.world.metrics, placeOf(model, metric).index, fromUs, toUs, toUs);
  for (const us of [4.1e6, 4.5e6, 6.5e6]) {
    session.advance(us);
    const [median, slowest] = lastOf('response-time', us);
    const ended = (fromUs: number, toUs: number): number =>
      count('requests.completed', fromUs, toUs) + count('requests.timedOut', fromUs, toUs);
    // At this rate, half a second without an end is no chance.
    if (ended(us - 0.5e6, us) === 0 && ended(0, us) >= 20 * (us / 1e6)) expect(median).toBeNaN();
    if (ended(us - 3e6, us) === 0) expect(median).toBeNaN();
    if (count('requests.timedOut', us - 1e5, us) > 0) expect(slowest).toBeGreaterThan(0);
    expect(lastOf('hit-ratio', us).filter((ratio) => !Number.isNaN(ratio))).toEqual([]);
  }
});

it('the axis holds the whole window of a beat and the name of its ghost, on a phone too', async () => {
  const [{ lab }, beats] = [await openLab('retries'), await loadBeats('retries')];
  const spec = { ...lab, knobs: {}, seed: 7, log: createLog() };
  const shown = new Session(builtIn, spec, { clockMs: () => 0 });
  const staged =
    beats && stageBeat(shown, { beats, index: 1, press: { seed: 7, atSec: 20.3 } }, () => undefined);
  expect(subjectOf(lab, [], beats, staged).ghost).toMatchObject({ name: 'without a budget' });
  const window = { fromUs: staged?.now.atUs ?? NaN, toUs: staged?.toldUs ?? NaN };
  for (const width of [240, 960]) {
    for (const playheadUs of [window.fromUs, window.toUs]) {
      const usual = axisFor({ playheadUs, headUs: playheadUs, width, speed: 1, perSec: 30 }, null);
      const { fromUs = NaN, toUs = NaN } = axisAround(window, usual, playheadUs) ?? {};
      expect(fromUs).toBeLessThan(window.fromUs);
      expect((window.toUs - fromUs) / (toUs - fromUs)).toBeLessThanOrEqual(0.8);
    }
  }
});
