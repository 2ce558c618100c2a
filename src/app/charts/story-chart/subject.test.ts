/** Laws of the story chart, in every lab. */
import { describe, expect, it } from 'vitest';
import type { Input } from '../../../kernel/input';
import { isGood } from '../../../kernel/message';
import { isLong } from '../../../kernel/testing/effort';
import { loadBeats } from '../../../labs/beats';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import type { StagedBeat } from '../../../protocol/messages';
import type { Press } from '../../../run/beats/play';
import { runsOf, stageBeat } from '../../../run/beats/stage';
import { createLog } from '../../../run/history/log';
import { measure } from '../../../run/metrics/measure';
import { metricsOf } from '../../../run/metrics/metrics-of';
import { Session } from '../../../run/session';
import { builtIn } from '../../../scenario/parts';
import type { Lab } from '../../../scenario/types';
import { storyOf } from '../../../worker/glances';
import { openedOf } from '../../../worker/opened';
import { axisAround } from './axis';
import { cachesOf, highest, pointsOf } from './lanes';
import { subjectOf } from './subject';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ ...(await openLab(id)), beats: await loadBeats(id) })),
);

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

function open({ scenario, invariants }: Lab, inputs: Input[] = []): Session {
  const spec = { scenario, invariants, knobs: {}, seed: scenario.seed, log: createLog(inputs) };
  return new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
}

const COLUMN_US = 200_000;

/** The three steps of a lab at the end of their windows. */
function stepsOf({ lab, beats }: (typeof labs)[number], press: Press) {
  if (!beats) return [];
  const shown = open(lab);
  const caches = cachesOf(openedOf(shown.model, []));
  return [0, 1, 2].map((index) => {
    const { session, atUs, numbers } = runsOf(shown, { beats, index, press }, () => undefined)('now');
    // The subject reads of a staged beat only which one it is.
    const subject = subjectOf(lab, caches, beats, { index, press, trouble: '' } as StagedBeat);
    const stretch = { fromUs: 0, toUs: 40e6, stepUs: 1e5, columnUs: COLUMN_US };
    const story = storyOf(session, { ...stretch, ...subject, clients: null, sinceUs: atUs });
    return { session, atUs, subject, story, total: numbers.total.at(-1) ?? NaN };
  });
}

/** Labs whose first harm is found late, with the seconds after the press within which it is suffered. */
const SUFFERED_WITHIN: Readonly<Record<string, number>> = {
  'pub-sub': 4.2,
  'work-queue': 2,
  'partitioned-log': 0.3,
  replication: 0.3,
};

describe.each(labs.map((one, i) => ({ ...one, i })))('the chart of $id', (one) => {
  const { id, lab, i } = one;
  const { seed } = lab.scenario;
  const presses = [
    { seed, atSec: 5.13 },
    { seed: seed + 1, atSec: 6.3 },
    { seed: seed + 2, atSec: 5.77 },
  ];

  // In a short test the labs take turns with the presses.
  it.each(isLong ? presses : [presses[i % presses.length]])(
    'tells the steps pressed at $atSec s',
    (press) => {
      const steps = stepsOf(one, press);
      const [first] = steps;
      const { model } = first.session;
      const { lanes, longestUs } = first.subject;
      const hasCache = [...model.catalog.places.keys()].some((name) => name.endsWith('.hits'));
      expect([lanes[0].id, lanes.some((lane) => lane.id === 'hit-ratio')]).toEqual([
        'response-time',
        hasCache,
      ]);
      for (const [row, { title }] of lanes.entries()) {
        const values = steps.flatMap(({ story }) =>
          pointsOf(story.lanes[row].lines).map(({ value }) => value),
        );
        expect(values.some(Boolean), `${title} is idle`).toBe(true);
      }
      for (const { subject, story, total, atUs } of steps) {
        const { counted } = subject;
        const { harm, columns } = story;
        // A price may have its own last row, and a longer axis.
        const isThird = subject === steps[2].subject;
        const same = isThird && one.beats && 'price' in one.beats && one.beats.price.row ? -1 : undefined;
        expect(subject.lanes.slice(0, same)).toEqual(lanes.slice(0, same));
        if (!isThird || subject.longestUs <= 2 * longestUs) expect(subject.longestUs).toBe(longestUs);
        expect(counted?.opposite?.says).toBe(first.subject.counted?.opposite?.says);
        expect(sum(harm.failed)).toBe(sum(columns.givenUp));
        if (!counted || !harm.own) continue;
        const own = lanes.filter((lane) => lane.id !== 'hit-ratio').flatMap(({ series }) => series);
        expect(own.flatMap(({ metric }) => metric).join(), 'a row repeats the harm').not.toBe(
          metricsOf(model, counted.metric).join(),
        );
        // Squares are for things that are counted, and add up to the number of the line. A band ends at that number.
        expect(harm.level === null).toBe(counted.stat === 'count' && !counted.metric.endsWith('Ms'));
        if (counted.stat === 'last') expect(harm.level?.at(-1)).toBe(total);
        if (counted.stat === 'max') {
          const since = pointsOf([{ points: harm.level ?? [] }]).filter(({ sec }) => sec * 1e6 > atUs);
          expect(highest(since)).toBeCloseTo(total);
        }
        if (harm.level || counted.fromSec) continue;
        expect(harm.total).toBe(total);
        expect(sum(harm.own.slice(Math.ceil(atUs / COLUMN_US)))).toBeCloseTo(total);
      }
      if (id in SUFFERED_WITHIN) {
        const last = first.story.harm.own?.findLastIndex((count) => count > 0.01) ?? -1;
        expect(last * COLUMN_US).toBeGreaterThanOrEqual(first.atUs);
        expect(last * COLUMN_US).toBeLessThan(first.atUs + SUFFERED_WITHIN[id] * 1e6);
      }
    },
  );

  it('follows each request within a quarter of a second, and draws nothing where nothing is', () => {
    const crash = { atUs: 3e6, untilUs: null, action: 'crash', args: [], muted: false };
    const others = open(lab).model.nodes.filter(({ kind, present }) => present && !kind.isSource);
    const session = open(
      lab,
      others.map((node) => ({ ...crash, id: node.id, target: node.id })),
    );
    const ends: { atUs: number; tookMs: number; counts: boolean }[] = [];
    let waiting = 0;
    session.sim.onRequest = (_, sinceUs, status) => {
      const atUs = session.sim.world.nowUs;
      waiting += status ? -1 : 1;
      if (status)
        ends.push({ atUs, tookMs: (atUs - sinceUs) / 1000, counts: isGood(status) || status === 'timedOut' });
    };
    const { lanes } = subjectOf(
      { ...lab, waits: undefined },
      cachesOf(openedOf(session.model, [])),
      null,
      null,
    );
    for (let toUs = 2e6; toUs <= 7e6; toUs += 500_000) {
      session.advance(toUs);
      const ask = { fromUs: toUs - 1e6, toUs, stepUs: 1e5, columnUs: COLUMN_US, lanes, clients: null };
      const story = storyOf(session, ask);
      const lastOf = (lane: string): number[] =>
        story.lanes.find((data) => data.id === lane)?.lines.map(({ points }) => points.at(-1) ?? NaN) ?? [];
      const [median, longest] = lastOf('response-time');
      const within = (us: number) => ends.filter(({ atUs }) => atUs >= toUs - us && atUs < toUs);
      for (const { tookMs } of within(Number.isNaN(median) ? 200_000 : 1e6).filter(({ counts }) => counts))
        expect(longest).toBeGreaterThanOrEqual(tookMs);
      if (within(2.6e6).length === 0) expect(median).toBeNaN();
      if (within(2.6e6).length === 0 && waiting === 0) expect(longest).toBeNaN();
      if (toUs >= 4e6) expect(lastOf('hit-ratio').filter((ratio) => !Number.isNaN(ratio))).toEqual([]);
    }
  });
});

const labOf = (id: string) => labs.filter((one) => one.id === id);

it.each(labOf('distributed-lock'))('the pause of the lock holder is marked when it begins', (one) => {
  const [{ story, atUs }] = stepsOf(one, { seed: 7, atSec: 5.13 });
  expect(story.harm.acts.map(({ text }) => text)).toEqual(['c1 pauses']);
  expect(story.harm.acts[0].atUs).toBeGreaterThanOrEqual(atUs);
});

it.each(labOf('circuit-breaker'))('a fallback is not among the answers', (one) => {
  const { story, session } = stepsOf(one, { seed: 7, atSec: 5.13 })[1];
  const count = (metric: string): number => measure(session, 'count', [metric]);
  expect(sum(story.fallbacks)).toBeGreaterThan(0);
  expect([sum(story.fallbacks), sum(story.columns.answered)]).toEqual(
    ['requests.degraded', 'goodputPerSec'].map(count),
  );
});

it.each(labOf('two-phase-commit'))('the band of blocked locks begins before they are noticed', (one) => {
  const [{ story, atUs }] = stepsOf(one, { seed: 7, atSec: 5.13 });
  const begins = pointsOf([{ points: story.harm.level ?? [] }]).find(({ value }) => value > 0)?.sec;
  expect(begins).toBeLessThan(atUs / 1e6 + 1);
});

it.each(labOf('leader-lease'))('the time without a leader is one unbroken band of that length', (one) => {
  const { story, total, atUs } = stepsOf(one, { seed: 7, atSec: 5.13 })[2];
  const band = pointsOf([{ points: story.harm.level ?? [] }]).filter(({ sec }) => sec * 1e6 > atUs);
  expect(band.map(({ value }) => value).join('')).toMatch(/^0+1+$/);
  // The last lump may be half a second old.
  expect(Math.abs(sum(band.map(({ value }) => value)) * 100 - total)).toBeLessThanOrEqual(700);
});

it('the axis holds the whole window of a beat and the name of its ghost, on a phone too', async () => {
  const [{ lab }, beats] = [await openLab('retries'), await loadBeats('retries')];
  const staged =
    beats && stageBeat(open(lab), { beats, index: 1, press: { seed: 7, atSec: 20.3 } }, () => undefined);
  const { ghost, longestUs } = subjectOf(lab, [], beats, staged);
  expect(ghost).toMatchObject({ name: 'without a budget' });
  const [atUs, toldUs] = [staged?.now.atUs ?? NaN, staged?.toldUs ?? NaN];
  for (const width of [240, 960]) {
    for (const playheadUs of [atUs, toldUs]) {
      const { fromUs = NaN, toUs = NaN } =
        axisAround({ fromUs: atUs, toUs: atUs + longestUs }, { playheadUs, width }) ?? {};
      expect(fromUs).toBeLessThan(atUs);
      expect((toldUs - fromUs) / (toUs - fromUs)).toBeLessThanOrEqual(0.8);
    }
  }
});
