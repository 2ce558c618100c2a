/** Laws of the row of charts, in guided steps and after random faults. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { loadLesson } from '../../labs/lessons';
import { freePlays } from '../../labs/testing/free-play';
import { loadLab } from '../../labs/index';
import { sessionOf } from '../../labs/testing/runs';
import { knobReaderOf } from '../../run/knob-reader';
import { createStepRunner, stageLessonStep } from '../../run/lesson/stage';
import { signalSourcesOf } from '../../run/metrics/scope';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { Session } from '../../run/session';
import type { SignalScope } from '../../scenario/lab/signals';
import type { Lab } from '../../scenario/lab/types';
import { formatLatency, formatRate, formatRatio } from '../../scenario/text/signal-format';
import { lessonStepSentence } from '../text/lesson-narration';
import { pixelOf } from './time-axis';
import { chartScope } from './request';
import type { Point } from './chart';
import { standardChartOf } from './effect';
import { Labels } from './labels';
import { layoutChart } from './layout';
import { readoutAt } from './readout';
import { inTheirPlaces, rowOf, type Row } from './row';
import { pointsFromPairs, valueAt } from './shapes';
import { subjectOf, type Subject } from './subject';
import { labs, rowInputAt } from './testing/playback';

function rowAt(session: Session, lab: Lab, subject: Subject, firstRun?: Session) {
  // The narration's totals leave out earlier faults that are over.
  const input = rowInputAt(
    session,
    lab,
    subject,
    firstRun,
    (told) => told && { ...told, ignoresEarlierFaults: true },
  );
  return { data: input.data, effect: input.effect, scope: chartScope(input), row: rowOf(input) };
}

const SIZES = [
  { width: 340, height: 140 },
  { width: 200, height: 70 },
];

function expectCalm({ first, more, frame }: Row): void {
  const all = [...first, ...more];
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
  for (const chart of all) {
    const { id, series, readings, isLesson, top, title, subtitle } = chart;
    expect(
      JSON.stringify([title, subtitle, readings.map(({ number, words }) => [number, words])]),
    ).not.toMatch(/NaN|undefined|Infinity/);
    expect(subtitle, id).not.toBe('');
    expect(top, id).toBeGreaterThan(0);
    if (isLesson)
      for (const { words } of readings) expect(words.toLowerCase(), id).not.toContain(title.toLowerCase());
    if (!isLesson) {
      expect(series.length, id).toBeLessThanOrEqual(3);
      expect(series.length === 1 || series.every(({ label }) => label), id).toBe(true);
      expect(readings.length, id).toBeLessThanOrEqual(2);
    }
    const shown = series
      .flatMap(({ points }) => points)
      .filter(({ us }) => us >= frame.range.fromUs && us <= frame.range.toUs);
    expect(
      shown.filter(({ value }) => value > top),
      id,
    ).toEqual([]);
    for (const size of SIZES) {
      const { labels } = layoutChart(chart, frame, {
        ...size,
        fontSize: 12,
        namesFaults: chart === first[0],
        ground: 'panel',
      });
      const placed = new Labels(12);
      for (const label of labels) {
        const { x, y, width, height } = placed.boxOf(label);
        expect(placed.putIfFree(label), `${id}: ${label.text} overlaps`).toBe(true);
        expect(
          Math.min(x + 1.5, y + 0.5, size.width + 1.5 - x - width, size.height - y - height),
          `${id}: ${label.text} is cut`,
        ).toBeGreaterThanOrEqual(0);
      }
    }
  }
}

/** The large numbers are those of the tooltip, if they cover one window. */
function expectOneFigureAName(row: Row, lab: Lab, leading = 'lesson'): void {
  const { now, hasCache } = row.signals;
  const chart = (id: string) => row.first.find((one) => one.id === id) ?? expect.fail(id);
  const usual = ['lesson', ...(hasCache ? ['hit-ratio'] : []), 'throughput', 'latency'];
  expect(row.first.map(({ id }) => id)).toEqual([leading, ...usual.filter((id) => id !== leading)]);
  expect(inTheirPlaces(row).map(({ id }) => id)).toEqual(usual);
  const readout = readoutAt(row, lab, chart('throughput'), now.fromUs);
  if (readout?.window.toUs !== now.toUs) return;
  const tooltip = Object.fromEntries(readout.rows);
  expect(chart('throughput').readings[0].number).toBe(formatRate(now.ok + now.fallback));
  if (now.errors > 0) expect(chart('throughput').readings[1].number).toBe(tooltip['error rate']);
  if (hasCache) expect(chart('hit-ratio').readings[0].number).toBe(tooltip['hit ratio']);
  expect(chart('latency').readings[0].number).toBe(tooltip.p99);
}

let quotes = 0;

/** A signal in the narration is the number of its chart, unless the sentence names other clients. */
function expectQuotedFromCharts({ first, more, signals }: Row, session: Session, scope: SignalScope): void {
  const text = textOf(narrate(session, { scope, step: null })?.parts ?? []);
  const readings = (id: string) => [...first, ...more].find((chart) => chart.id === id)?.readings ?? [];
  const { nodes, names } = signalSourcesOf(session.model, scope);
  const ids = nodes.map((index) => session.model.nodes[index].id).join('(?:, | and )');
  const whose = (word: string) => (names.length > 0 ? ` ${word} ${ids}` : '');
  const charted: [pattern: string, number: string | undefined][] = [
    [
      `${whose('from')} [a-z ]+, and ${names.length > 0 ? 'their' : 'the'} error rate was ([\\d.]+ %)`,
      readings('throughput').at(1)?.number,
    ],
    [`p99 latency${whose('of requests from')} is ([\\d.]+ m?s)`, formatLatency(signals.now.p99Ms)],
    [`p50 latency${whose('of requests from')} is ([\\d.]+ m?s)`, formatLatency(signals.now.p50Ms)],
    [`([\\d,]+) requests?${whose('from')} (?:are|has been) in flight`, readings('in-flight')[0].number],
    [
      `requests?${whose('from')} (?:are in flight, the oldest|has been in flight) for ([\\d.]+ m?s)`,
      formatLatency(signals.now.waitingMs),
    ],
  ];
  if (first[0].title === 'Requests failed')
    charted.push([
      `([\\d,]+) requests?${whose('from')} [a-z ]+ (?:so far|since the first fault)`,
      first[0].readings[0].number,
    ]);
  for (const [pattern, number] of charted) {
    const quoted = new RegExp(pattern).exec(text)?.[1];
    if (quoted === undefined) continue;
    expect(quoted, text).toBe(number);
    quotes++;
  }
}

describe.each(labs)('the charts of $id', async ({ lab, lesson: ownLesson }) => {
  it.each((await freePlays(lab, [2, 5], isLong ? 4 : 1)).map((inputs) => ({ inputs })))(
    'stay calm and agree after $inputs',
    ({ inputs }) => {
      const session = sessionOf(lab, { inputs, knobs: ownLesson?.opening });
      for (const us of [4_000_000, 8_650_000]) {
        session.advance(us);
        const { row, scope, effect } = rowAt(session, lab, subjectOf(lab, ownLesson, null));
        expectQuotedFromCharts(row, session, scope);
        expectCalm(row);
        expectOneFigureAName(row, lab, standardChartOf(effect, lab));
      }
    },
  );

  it('keep a total flat once nothing runs', () => {
    const ids = lab.scenario.nodes.filter(({ present }) => present !== false).map(({ id }) => id);
    const session = sessionOf(lab, {
      inputs: ids.map((id) => `2.05s crash ${id}`),
      knobs: ownLesson?.opening,
    });
    session.advance(9_000_000);
    const failed = rowAt(session, lab, subjectOf(lab, null, null)).data.lesson;
    const points = pointsFromPairs(failed?.points ?? expect.fail('no total'));
    expect(valueAt(points, 2_100_000)).toBe(failed?.value);
  });

  it.runIf(ownLesson).each([0, 1, 2])('end step %i at the number of the narration', (index) => {
    if (!ownLesson) return;
    const ask = { lesson: ownLesson, index, press: { seed: lab.scenario.seed, atSec: 5.13 } };
    const shown = sessionOf(lab);
    const staged = stageLessonStep(shown, ask, () => undefined);
    const subject = subjectOf(lab, ownLesson, staged);
    const runs = createStepRunner(shown, ask, () => undefined);
    const { spec, log } = runs('now').session;
    const session = new Session(shown.catalogue, { ...spec, log }, { clockMs: () => 0 });
    for (const us of [(staged.now.atUs + staged.toldUs) / 2 + 1234, staged.toldUs]) {
      session.advance(us);
      const { row, data } = rowAt(
        session,
        lab,
        subject,
        subject.step?.firstRun ? runs('before').session : undefined,
      );
      expectCalm(row);
      expectOneFigureAName(row, lab);
      const [lesson] = row.first;
      if (subject.showsRoles) continue;
      const own = lesson.readings.find(({ ink }) => ink !== 'ink2') ?? expect.fail('no number');
      expect(lesson.series.find(({ id }) => id === 'own')?.points.at(-1)?.value).toBe(own.value);
      const numbers =
        lessonStepSentence(ownLesson, staged, us)?.parts.flatMap(({ mark, text }) =>
          mark ? text.split(' ')[0] : [],
        ) ?? [];
      if (numbers.length > 0) expect(numbers).toContain(own.number);
      // Free play reads the same figure from the metrics.
      if (us === staged.toldUs && !subject.step?.recovery)
        expect(data.lesson?.value).toBeCloseTo(own.value ?? NaN);
    }
  });
});

it.skipIf(process.env.FAULTLINE_LABS)('has compared signals of the narration with the charts', () => {
  expect(quotes).toBeGreaterThan(0);
});

describe('the narration and the lesson chart after a fault', () => {
  async function after(id: string, ...faults: string[]) {
    const [lab, lesson] = [(await loadLab(id)) ?? expect.fail(id), await loadLesson(id)];
    const session = sessionOf(lab, {
      inputs: faults.map((fault) => (/^\d/.test(fault) ? fault : `5s ${fault}`)),
      knobs: lesson?.opening,
    });
    session.advance(10_500_000);
    const { row, scope } = rowAt(session, lab, subjectOf(lab, lesson, null));
    expectQuotedFromCharts(row, session, scope);
    const { parts } = narrate(session, { scope, step: null }) ?? expect.fail(id);
    return { row, session, lesson: row.first[0], text: textOf(parts) };
  }

  it('give the same time without a leader when the leader is isolated', async () => {
    const runs = await Promise.all([1, 2, 3, 4, 5].map((n) => after('raft', `isolate s${n}`)));
    const elections = runs.filter(({ text }) => text.includes(' after '));
    expect(elections).toHaveLength(1);
    for (const { lesson, text } of elections) expect(text).toContain(`after ${lesson.readings[0].number}`);
    expect(runs.filter(({ lesson }) => lesson.notes?.some(({ text }) => text === 'isolated'))).toEqual(
      elections,
    );
  });

  it('count only the victims, although clients that are not drawn fail too', async () => {
    const { row, lesson, text } = await after('api-gateway', 'crash gateway');
    expect(row.signals.whose).toEqual(['users']);
    expect(text).toContain(`succeeds: ${lesson.readings[0].number} requests timed out`);
  });

  it('speak of no other clients where the charts count none', async () => {
    expect((await after('retries', 'crash clients')).text).toMatch(
      /from clients were lost in flight so far, and no more are sent/,
    );
  });

  it.each([
    ['rate-limiting', 'crash clients', 'isolate api'],
    ['cascading-failure', 'kill buyers', 'kill shop'],
  ])('count all the clients on screen after an outage in %s', async (id, ...faults) => {
    const { row, lesson, text } = await after(id, ...faults);
    expect(row.signals.now.errorRate).toBe(1);
    expect(lesson.title).toBe('Requests failed');
    expect(text).toContain(`${lesson.readings[0].number} requests`);
  });

  it('count only the victims while a limit rejects the requests of others', async () => {
    const { row } = await after('rate-limiting', 'set gateways.limiter true', 'spike bot 10x 9s');
    expect(row.signals.whose).toEqual(['clients']);
  });

  it('move the figure of the lab to the other charts, where it says whose errors it counts', async () => {
    const { row } = await after('observability', 'crash pay');
    expect(row.more.find(({ id }) => id === 'key-metric')?.title).toContain('from front');
  });

  it('show no maximum latency of successes beside a p99 with timeouts', async () => {
    expect((await after('event-sourcing', 'crash service-1')).lesson.title).toBe('Requests failed');
  });

  it('begin with the latency where only the age of the oldest request is told', async () => {
    const { lesson, text } = await after('replication', '9s isolate db2', '9s isolate db3');
    const pending = lesson.hiddenReadings?.find(({ id }) => id === 'pending') ?? expect.fail(lesson.id);
    expect(text).toContain(`oldest request has been in flight for ${pending.number}`);
  });

  it('show the requests in flight where those pile up and none fails', async () => {
    const { row, lesson } = await after(
      'load-balancing',
      '0s set clients.timeoutMs 0',
      '0s set lb.serverTimeoutMs 0',
      'crash s1',
    );
    expect(lesson.title).toBe('Requests in flight');
    expect(lesson.readings[0].value).toBe(row.signals.now.inFlight);
  });

  it.each([
    ['api-gateway', 'crash auth', 'gateway'],
    ['database-choice', 'crash shard2', 'relational'],
  ])('count the errors with which a server in %s reports its own timeout', async (id, fault, server) => {
    const { row, session } = await after(id, fault);
    const { now } = row.signals;
    expect([now.errorsBy.timedOut, now.slowErrors > 0]).toEqual([0, true]);
    expect(now.p99Ms).toBeGreaterThan(Number(knobReaderOf(session)(`${server}.timeoutMs`)));
    expect([...row.first, ...row.more].find((chart) => chart.id === 'latency')?.subtitle).toContain(
      'slow errors',
    );
  });

  it('draw a dot of another colour for each request that timed out', async () => {
    const { row, lesson } = await after('rate-limiting', 'isolate clients');
    const dots = row.first.at(-1)?.series.find(({ ink }) => ink === 'bad')?.points ?? [];
    // A dot has three points.
    expect(dots.length / 3).toBe(lesson.readings[0].value);
    expect(dots.length).toBeGreaterThan(0);
  });

  it('end the pending line at the wait of now, also once the first requests time out', async () => {
    const lab = (await loadLab('multi-level-cache')) ?? expect.fail('no lab');
    const lesson = await loadLesson('multi-level-cache');
    const session = sessionOf(lab, { inputs: ['5.8s crash proxy'], knobs: lesson?.opening });
    session.advance(10_900_000);
    const { row } = rowAt(session, lab, subjectOf(lab, lesson, null));
    expect(row.first[0].readings[0].value).toBeGreaterThan(0);
    const end = row.first
      .at(-1)
      ?.series.find(({ id }) => id === 'waiting')
      ?.points.at(-1);
    expect(end).toEqual({ us: row.atUs, value: row.signals.now.waitingMs });
  });

  it('say which requests the count of retries covers', async () => {
    expect((await after('retries', 'isolate api')).text).toMatch(
      /\d retries were sent \(not counting pending requests\)/,
    );
  });

  it('count stale feeds only while feeds load', async () => {
    expect((await after('social-feed', 'crash posts')).lesson.title).toBe('Requests failed');
    expect((await after('social-feed', 'crash w4')).lesson.title).toMatch(/^Feeds .* out of date/);
  });

  it('put the label of p50 on no other line', async () => {
    const { row } = await after('consistency-models', 'isolate s3');
    const chart = row.first.at(-1) ?? expect.fail('no latency');
    const isNamed = (p50: number, p99: number): boolean => {
      const series = Object.entries({ p99, p50 }).map(([id, share]) => {
        const one = chart.series.find((other) => other.id === id) ?? expect.fail(id);
        const flat = (points: readonly Point[] = []) =>
          points.map(({ us }) => ({ us, value: share * chart.top }));
        return {
          ...one,
          points: flat(one.points),
          label: { ...one.label, text: id, anchors: flat(one.label?.anchors) },
        };
      });
      const look = { ...SIZES[0], fontSize: 12, namesFaults: false, ground: 'panel' } as const;
      return layoutChart({ ...chart, series }, row.frame, look).labels.some(({ text }) => text === 'p50');
    };
    expect([isNamed(0.04, 0.15), isNamed(0.04, 0.5), isNamed(0.5, 0.55)]).toEqual([false, true, true]);
  });

  it('keep the labels of the series off the line of the fault', async () => {
    const { row } = await after('chat', 'spike writers 10x 5s');
    const chart = row.first.find(({ id }) => id === 'throughput') ?? expect.fail('no throughput');
    const look = { ...SIZES[0], fontSize: 12, namesFaults: false, ground: 'panel' } as const;
    const { labels, plot } = layoutChart(chart, row.frame, look);
    const faultX = plot.x + pixelOf(row.frame.range, plot.width, 5_000_000);
    const offered = labels.find(({ text }) => text === 'offered') ?? expect.fail('no label');
    const { x, width } = new Labels(12).boxOf(offered);
    expect(faultX < x || faultX > x + width).toBe(true);
  });

  it('count failed requests where the fault leaves the figure of the lab at zero', async () => {
    const { lesson, text } = await after('cache-invalidation', 'isolate clients');
    expect(lesson.title).toBe('Requests failed');
    expect(text).toContain(`${lesson.readings[0].number} requests`);
  });
});

it('a total says "None so far", without a tick, until it has counted something', async () => {
  const lab = (await loadLab('circuit-breaker')) ?? expect.fail();
  const session = sessionOf(lab, { inputs: ['3s crash caller'] });
  const textsAt = (sec: number): string[] => {
    session.advance(sec * 1e6);
    const { first, frame } = rowAt(session, lab, subjectOf(lab, null, null)).row;
    const style = { ...SIZES[0], fontSize: 12, namesFaults: false, ground: 'panel' } as const;
    return layoutChart(first[0], frame, style).labels.map(({ text }) => text);
  };
  expect(textsAt(2)).toEqual(['0 s', '4 s', 'None so far']);
  expect(textsAt(9)).toEqual([expect.stringMatching(/^\d+\/s$/), '0 s', 'now']);
});

describe('after a change of settings', () => {
  it('the hit ratio of all seconds since then stands beside that of the previous setting', async () => {
    const lab = (await loadLab('cache-eviction')) ?? expect.fail();
    const session = sessionOf(lab, { inputs: ['5.5s slow db 2', '10.5s set readers.keys 4'] });
    const comparisonAt = (sec: number) => {
      session.advance(sec * 1e6);
      const { row } = rowAt(session, lab, subjectOf(lab, null, null));
      return row.first.find(({ id }) => id === 'hit-ratio')?.comparison;
    };
    const ratioOf = (fromSec: number, toSec: number) => {
      const [hits, misses] = ['hits', 'missedAgain'].map((name) =>
        runViewOf(session).count(`cache.${name}`, fromSec, toSec),
      );
      return formatRatio(hits / (hits + misses));
    };
    expect(comparisonAt(10)).toBeUndefined();
    expect(comparisonAt(20.5)).toBe(`${ratioOf(11, 20)} since 11 s; before: ${ratioOf(6, 10)}`);
  });
});
