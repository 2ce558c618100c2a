/** The first chart in free play, over random faults in the variants. The oracle reads the narration's facts. */
import { describe, expect, it } from 'vitest';
import { describeRun } from '../../frames/opened';
import { US_PER_S } from '../../kernel/shared/time';
import { everyNth, isLong } from '../../kernel/testing/effort';
import { loadLab } from '../../labs/index';
import { sessionOf } from '../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { Effect } from '../../protocol/messages';
import { advanceForecast, beginForecast } from '../../run/metrics/forecast';
import { chartRowData } from '../../run/metrics/row';
import type { Fact, Remainder } from '../../run/narration/facts';
import { narrateWithFacts } from '../../run/narration/index';
import { KINDS } from '../../run/narration/ranking';
import type { Session } from '../../run/session';
import { hasOutage } from '../../scenario/lab/signals';
import { loadAllParts } from '../../scenario/model/parts';
import { formatLatency, formatRate, STUCK_MS } from '../../scenario/text/signal-format';
import { formatLessonNumber } from '../text/lesson-narration';
import { effectFor } from './effect';
import { forecastRange, rangeAt } from './ranges';
import { chartScope, rowRequestOf, type RowConfig } from './request';
import { rowOf, type Row } from './row';
import { SteadyCharts } from './steady';
import { subjectOf } from './subject';
import { rowInputAt } from './testing/playback';

await loadAllParts();

/** The number that a fact tells; undefined if it has none that changes over time. */
function numberOf(fact: Fact | Remainder): string | undefined {
  const count = (value?: number): string | undefined =>
    value === undefined ? undefined : formatLessonNumber(value);
  if ('amount' in fact) return count(fact.amount.count);
  if ('losses' in fact) return count(fact.losses.at(0)?.count);
  if (fact.kind === 'unfinished') return numberOf(fact.remainder);
  if (fact.kind === 'protocolEvent' || (fact.kind === 'backlog' && fact.at)) return count(fact.count);
  if (!('requests' in fact) || fact.kind === 'usualErrors') return undefined;
  const { now, errors } = fact.requests;
  if (fact.kind === 'latency') return formatLatency(now[fact.key]);
  if (fact.kind === 'throughput') return formatRate(now.throughput);
  if (fact.kind === 'fallbacks') return now.fallback > 0 ? formatRate(now.fallback) : count(fact.total.count);
  const isWaiting = fact.kind === 'stalled' || (fact.kind === 'pending' && errors?.isUsual !== false);
  if (isWaiting && now.waitingMs < STUCK_MS) return formatLatency(now.waitingMs);
  return count(isWaiting ? now.inFlight : errors?.count);
}

function screenOf(
  session: Session,
  { lab, lesson, variant, scope }: VariantRun,
): { row: Row; facts: Fact[] } {
  const { model, playheadUs, branch, marks } = session;
  const base: RowConfig = {
    lab,
    opened: describeRun(model, []),
    subject: subjectOf(lab, lesson, null, 0, variant),
    shown: scope.shown ?? null,
    isAfterOutage: hasOutage(branch.inputs.filter(({ atUs }) => atUs <= playheadUs)),
    charts: 'row',
  };
  const told = narrateWithFacts(session, {
    scope: { ...chartScope(base), unused: scope.unused },
    step: null,
  });
  const effect = effectFor(base.subject, told?.narration);
  // The narration's totals leave out earlier faults that are over.
  const config: RowConfig = { ...base, effect: effect && { ...effect, ignoresEarlierFaults: true } };
  const range = rangeAt(config.subject, playheadUs);
  const data = chartRowData(session, rowRequestOf(config, range, playheadUs));
  const row = rowOf({ ...config, range, marks, data, clips: [], absent: new Set() });
  return {
    row,
    facts: (told?.facts ?? []).toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind)),
  };
}

/** @returns whether the narration has a number to compare */
function expectToldNumber({ first }: Row, facts: readonly Fact[], place: string): boolean {
  const [{ readings, hiddenReadings = [], notes }] = first;
  const titles = first.map(({ title }) => title);
  expect([...new Set(titles)], place).toEqual(titles);
  const index = facts.findIndex((fact) => numberOf(fact) !== undefined);
  // These have a figure that their sentence does not quote.
  const hasOwnFigure = ({ kind, metrics = [] }: Fact): boolean => metrics.length > 0 || kind === 'spikeLoad';
  if (index < 0 || facts.slice(0, index).some(hasOwnFigure)) return false;
  // Only the chart of roles has notes.
  if (notes) return false;
  // The chart of latency has the age of the oldest request beside its p99.
  const isWaiting = ['pending', 'stalled'].includes(facts[index].kind);
  const reading =
    [...readings, ...hiddenReadings].find(({ id }) => isWaiting && id === 'pending') ?? readings[0];
  expect(reading.number, `${place}: ${facts[index].kind}, ${titles[0]}`).toBe(numberOf(facts[index]));
  return true;
}

let comparisons = 0;

const runs = await variantRuns();

it.each(everyNth(runs, 14, 3))(
  'the first chart of $name has the number of the most important effect',
  { timeout: 600_000 },
  (run) => {
    for (const seed of isLong ? [1, 2] : [1]) {
      const { knobs, inputs, moments } = randomTrial(run, seed);
      const session = sessionOf(run.lab, { knobs, inputs });
      const rows = moments.map((sec) => {
        session.advance(Math.round(sec * US_PER_S));
        const { row, facts } = screenOf(session, run);
        if (expectToldNumber(row, facts, `seed ${seed}, ${inputs.join('; ')}, at ${sec} s`)) comparisons++;
        return row;
      });
      session.seek(rows[1].atUs);
      expect(screenOf(session, run).row.first[0].readings).toEqual(rows[1].first[0].readings);
    }
  },
);

it.skipIf(process.env.FAULTLINE_LABS)('has compared the first chart with the narration', () => {
  expect(comparisons).toBeGreaterThan(10);
});

it.each(runs.filter(({ name }) => name === 'idempotency/no-keys'))(
  'a forecast in $name begins with the failed requests only if some fail',
  ({ lab, lesson, variant, knobs }) => {
    const titles = [[], ['6s isolate clients']].map((inputs) => {
      const session = sessionOf(lab, { knobs, inputs });
      session.advance(5 * US_PER_S);
      const input = {
        ...rowInputAt(session, lab, subjectOf(lab, lesson, null, 0, variant)),
        range: forecastRange(session.playheadUs),
      };
      const request = rowRequestOf(input, input.range, session.playheadUs, true);
      const ahead = beginForecast(session, []);
      advanceForecast(ahead, input.range.toUs, () => true);
      const forecast = { words: 'forecast', data: chartRowData(ahead, request) };
      return rowOf({ ...input, data: chartRowData(session, request), forecast }).first[0].title;
    });
    expect(titles.map((title) => title === 'Requests failed')).toEqual([false, true]);
  },
);

describe('while the run plays', () => {
  const EFFECTS: Record<string, Effect> = {
    w: { kind: 'signal', signal: 'inFlight', sinceUs: 0 },
    f: { kind: 'requests', outcome: 'failed', sinceUs: 0 },
  };

  /** One letter for each half second. */
  function plotted(told: string): string {
    const charts = new SteadyCharts();
    return told.replace(/./g, (letter, i: number) => {
      const effect = charts.nextEffect(EFFECTS[letter], 1, i * 500_000, i * 500);
      return Object.keys(EFFECTS).find((key) => EFFECTS[key] === effect) ?? '-';
    });
  }

  it('an effect is plotted once it has been told for a second', () => {
    expect(plotted('--wwffwwwwfff')).toBe('--------wwwwf');
  });

  it('an earlier effect returns only after ten seconds', () => {
    expect(plotted('wfffwwwwwffwwwww')).toBe('wwwfffffffffffff');
    expect(plotted(`wfff${'w'.repeat(21)}`)).toBe(`www${'f'.repeat(21)}w`);
  });
});

it.each([
  ['crash s2', 'restart s2', 'Restart s2'],
  ['crash s2', 'heal *', 'Heal everything'],
  ['slow s2 5', 'heal s2', 'Heal s2'],
  ['pause s2', 'resume s2', 'Resume s2'],
])('marks the end of “%s” by “%s”', async (fault, heal, label) => {
  const lab = (await loadLab('load-balancing')) ?? expect.fail('no lab');
  const session = sessionOf(lab, { inputs: [`2s ${fault}`, `4s ${heal}`] });
  session.advance(6 * US_PER_S);
  const { faults } = rowOf(rowInputAt(session, lab, subjectOf(lab, null, null))).frame;
  expect(faults.map(({ fromUs, toUs }) => [fromUs / US_PER_S, toUs / US_PER_S])).toEqual([
    [2, 4],
    [4, 4],
  ]);
  expect(faults[1].words.replace(/\s/g, ' ')).toBe(label);
});
