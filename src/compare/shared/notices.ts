/** Says when a column cannot be trusted. */
import type { SituationFigure } from '../../scenario/lab/situations';
import {
  runPlanOf,
  YOUR_FAULTS,
  type CellRun,
  type ComparedSituation,
  type Comparison,
  type RunPlan,
} from './comparison';
import { mostRequestsFail, valueOf } from './figures';
import { formatNumber } from './numbers';
import type { ComparisonResults } from './results';
import type { ColumnSample } from './samples';

export interface Notice {
  says: string;
  /** The marks that it takes from all cells. */
  removes?: 'best' | 'all';
}

/** A run that is needed to judge a column. */
export interface WantedRun {
  plan: RunPlan;
  row: string;
  seed: number;
}

export function inSeeds(count: number, of: number): string {
  return count < of ? ` in ${count} of ${of} seeds` : '';
}

/**
 * Compares the runs with baselines that lack their inputs. One difference is enough, so the first baseline is that of the
 * run with the worst figure, and the others are wanted only if that is equal.
 */
export function checkEffect(
  results: ComparisonResults,
  situation: RunPlan,
  figure: SituationFigure,
  { rows }: ColumnSample,
): { hasNone: boolean; wanted: WantedRun[] } {
  const plan: RunPlan = { ...runPlanOf(situation), isBaseline: true };
  const [baselines, sign] = [results.of(plan), figure.better === 'lower' ? 1 : -1];
  const harmOf = (run: CellRun): number => sign * valueOf(figure, run) || 0;
  const pairs = rows
    .flatMap(({ counted, variant: { id: row } }) =>
      counted.map((run) => ({ run, row, baseline: baselines.get(row, run.seed) })),
    )
    // With one row, that the faults do no harm is a result like any other.
    .filter(({ run }) => run.inputs.length > 0 && rows.length > 1)
    .sort((a, b) => harmOf(b.run) - harmOf(a.run));
  const differs = pairs.some(
    ({ run, baseline }) =>
      baseline && ('problem' in baseline || !Object.is(valueOf(figure, run), valueOf(figure, baseline))),
  );
  const missing = differs ? [] : pairs.filter(({ baseline }) => !baseline);
  return {
    hasNone: !differs && pairs.length > 0 && missing.length === 0,
    wanted: missing
      .slice(0, missing.length === pairs.length ? 1 : undefined)
      .map(({ row, run }) => ({ plan, row, seed: run.seed })),
  };
}

function rejectionNotices(
  { seeds }: Comparison,
  { id }: ComparedSituation,
  { rows, rejections }: ColumnSample,
): Notice[] {
  const what = id === YOUR_FAULTS ? 'One of your actions is rejected' : 'The situation does not occur';
  const titles = rows.flatMap(({ variant, rejection }) => (rejection === undefined ? [] : variant.title));
  return [
    rejections.length > 0 && `${what}${inSeeds(rejections.length, seeds.length)}: ${rejections[0]}`,
    titles.length > 0 &&
      `A fault is rejected in the ${titles.length > 1 ? 'rows' : 'row'} ${titles.join(', ')}.`,
  ].flatMap((says) => (says === false ? [] : { says }));
}

/** @param hasNoEffect the result of `checkEffect` */
export function noticesOf(
  comparison: Comparison,
  situation: ComparedSituation,
  sample: ColumnSample,
  hasNoEffect: boolean,
): Notice[] {
  const [{ toSec, neededSec }, isYours] = [situation, situation.id === YOUR_FAULTS];
  const time = (sec: number): string => formatNumber('ms', 1000 * sec);
  const tooEarly: Notice[] =
    neededSec === undefined
      ? []
      : [
          {
            says: `The measurement ends too early: after ${time(toSec)}, where these timers need ${time(neededSec)}.`,
            removes: 'all',
          },
        ];
  if (!sample.isComplete) return tooEarly;
  const measured = sample.rows.filter(({ counted }) => counted.length > 0);
  const allFail =
    sample.rows.length > 1 &&
    measured.length > 0 &&
    measured.every(({ counted }) => 2 * counted.filter(mostRequestsFail).length > counted.length);
  // A timeout from production may be shorter than a slowed round trip.
  const mayBeTooShort =
    comparison.lab.network !== undefined &&
    situation.distances === 'slowed' &&
    situation.numbers.some(
      ({ id, value, labValue }) => value < labValue && ['timeout', 'deadline'].includes(id),
    );
  const others: (Notice | false)[] = [
    allFail &&
      !situation.isTotalOutage && {
        says: `Most requests fail in every row.${mayBeTooShort ? ' The demo network adds to every time; Settings has real distances.' : ''}`,
        removes: 'best',
      },
    hasNoEffect && {
      says: `${isYours ? 'Your faults have' : 'The fault has'} no effect: every row has the same figure without ${isYours ? 'them' : 'it'}.`,
      removes: 'all',
    },
  ];
  return [
    ...rejectionNotices(comparison, situation, sample),
    ...tooEarly,
    ...others.filter((one) => one !== false),
  ];
}
