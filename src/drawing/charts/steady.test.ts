/** The headlines of the charts, and what they plot, while a run plays. */
import { describe, expect, it } from 'vitest';
import { freePlays } from '../../labs/testing/free-play';
import { everyNth } from '../../kernel/testing/effort';
import { formatRate, formatRatio } from '../../scenario/text/signal-format';
import type { Chart, Point } from './chart';
import { latencyFormat } from './latency-chart';
import { layoutChart } from './layout';
import { SteadyCharts } from './steady';
import { chartsOverTime, labs, playFreely, playStep, type ShownRow } from './testing/playback';

/** All that a headline shows besides its digits, without plurals. */
function lookOf({ title, readings }: Chart): string {
  return [
    title,
    ...readings.map(({ words, ink }) => `${words.replace(/(y|ies|e?s|e)\b/g, '')} (${ink})`),
  ].join(', ');
}

/** For each chart, the changes of something that it shows. Those that answer an action of the user do not count. */
function changesOf(rows: readonly ShownRow[], read: (chart: Chart) => string | undefined) {
  return chartsOverTime(rows).map((charts) =>
    charts
      .map((chart) => ({ id: chart.id, to: read(chart), ms: chart.row.ms, inputCount: chart.row.inputCount }))
      .filter(({ to, inputCount }, i, all) => inputCount === all[i - 1]?.inputCount && to !== all[i - 1]?.to),
  );
}

function expectSteadyHeadlines(rows: readonly ShownRow[]): void {
  for (const changes of changesOf(rows, lookOf))
    for (const [i, { id, to, ms, inputCount }] of changes.entries())
      if (inputCount === changes[i - 1]?.inputCount)
        expect(
          ms - (changes[i - 1]?.ms ?? NaN),
          `${id}: ${changes[i - 1]?.to} → ${to}`,
        ).toBeGreaterThanOrEqual(1_000);
}

/** A held headline still has the numbers of its row, which are those of the cards. */
function expectCurrentNumbers({ first, signals: { now } }: ShownRow, format: (ms: number) => string): void {
  const numbers: Record<string, string> = {
    throughput: formatRate(now.throughput),
    errors: formatRatio(now.throughput + now.errors > 0 ? now.errorRate : NaN),
    fallbacks: formatRatio(now.fallback / now.throughput),
    'hit ratio': formatRatio(now.hitRatio),
    p99: format(now.p99Ms),
    pending: format(now.waitingMs),
  };
  for (const { readings, subtitle, id } of first.filter(({ isLesson }) => !isLesson)) {
    expect(readings.map(({ number }) => number)).toEqual(readings.map((one) => numbers[one.id]));
    expect(readings[0]?.id).toBe({ latency: 'p99', 'hit-ratio': 'hit ratio' }[id] ?? id);
    expect(subtitle).toContain(`${now.fromUs / 1e6}–${now.toUs / 1e6} s`);
  }
}

/** All charts end at the playhead, each fault is one line through them, and a headline is where its plot ends. */
function expectOneMoment({ first, frame, atUs, signals: { now } }: ShownRow): void {
  const style = {
    width: 293,
    height: 140,
    fontSize: 12,
    axisPx: 52,
    hasDiamond: true,
    ground: 'panel',
  } as const;
  const faultLines = first.map((chart, i) => {
    const { over } = layoutChart(chart, frame, { ...style, namesFaults: i === 0 });
    return [...new Set(over.filter(({ ink }) => ink === 'you').map(({ x }) => x))].join();
  });
  expect(new Set(faultLines).size).toBe(1);
  expect(frame.playheadUs).toBe(atUs);
  for (const { id, series, readings, table } of first) {
    const endOf = (name: string): Point | undefined =>
      series.find((one) => one.id === name)?.points.findLast(({ value }) => !Number.isNaN(value));
    const [curve, p99] = [endOf('own end'), endOf('p99')];
    // The table of a rate chart has the total that its bars add up to.
    const total = endOf('rate') && table.columns[0].points.at(-1);
    const end = id === 'lesson' ? (curve ?? total) : undefined;
    if (end && !Number.isNaN(readings[0].value)) expect(end.value).toBe(readings[0].value);
    if (total) expect(total.us).toBe(atUs);
    if (p99 && now.toUs - now.fromUs === 1e6 && !Number.isNaN(now.p99Ms))
      expect(p99).toEqual({ us: now.toUs, value: now.p99Ms });
  }
}

/** Pauses every few seconds. A link to that moment opens without the rows before it. */
function expectSameWhenPaused(rows: readonly ShownRow[]): void {
  const played = new SteadyCharts();
  for (const { input, ms } of rows) {
    played.nextRow(input, ms, []);
    if (ms % 3_000 !== 0) continue;
    const [paused, linked] = [played, new SteadyCharts()].map((charts) => charts.nextRow(input, null, []));
    expect(JSON.stringify(paused), `after ${ms} ms`).toBe(JSON.stringify(linked));
  }
}

/** Between two actions, the first chart does not change to a subject within ten seconds of showing it. */
function expectNoQuickReturn(rows: readonly ShownRow[]): void {
  const subjects = rows.map(({ input, ms, inputCount }) => ({
    key: JSON.stringify({ ...input.effect, sinceUs: 0, inputCount }),
    ms,
  }));
  for (const [i, { key, ms }] of subjects.entries())
    if (key !== subjects[i - 1]?.key)
      expect(subjects.slice(0, i).filter((one) => one.key === key && ms - one.ms < 10_000)).toEqual([]);
}

describe.each(everyNth(labs, 4, 1))('the headlines of $id', async (one) => {
  const { lab, lesson } = one;

  it.runIf(lesson).each([0, 1, 2])(
    'change at most once a second in step %i, and keep their order',
    (index) => {
      const rows = lesson ? playStep(lab, lesson, index) : [];
      // The outcome may replace the metric, and pauses the run.
      expectSteadyHeadlines(rows.slice(0, -1));
      expect(new Set(rows.map(({ first }) => first[0]?.readings.map(({ id }) => id).join())).size).toBe(1);
    },
  );

  it.each((await freePlays(lab, [2, 5], 2)).map((inputs, i) => ({ inputs, speed: 1 + 3 * i })))(
    'change at most once a second at speed $speed after $inputs',
    ({ inputs, speed }) => {
      const rows = playFreely(one, inputs, 25_000_000, speed);
      expectSteadyHeadlines(rows);
      expectSameWhenPaused(rows);
      for (const row of rows) expectCurrentNumbers(row, latencyFormat(lab));
      for (const row of rows.filter(({ ms }) => ms % 1_750 === 0)) expectOneMoment(row);
      expectNoQuickReturn(rows);
      // Between two actions, no chart changes to the same plot twice.
      for (const changes of changesOf(rows, ({ plots }) => plots))
        for (const { id, to, inputCount } of changes)
          expect(
            changes.filter((other) => other.to === to && other.inputCount === inputCount).length,
            `${id}: ${to}`,
          ).toBeLessThan(2);
    },
  );
});
