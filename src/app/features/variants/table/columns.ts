/** The numeric columns of the table of variants, and the rule for the best value of a column. */
import type { VariantResult } from '../../../../protocol/messages';
import { sampleRange } from '../../../../run/shared/sweep/statistics';
import { formatRate, formatRatio } from '../../../../scenario/text/signal-format';
import { labFigureOf } from '../../../../scenario/lab/variants';
import { formatNumber } from '../../../../drawing/text/format';
import { latencyFormat } from '../../../../drawing/charts/latency-chart';
import { hasRequests } from '../../../../drawing/charts/request';
import type { OpenLab } from './user-run';

export interface Column {
  title: string;
  better: 'less' | 'more';
  read: (result: VariantResult) => number;
  format: (value: number) => string;
  /** Whether a run's value can be the best. A system that serves nobody has few stale reads, and no slow response. */
  qualifies: (result: VariantResult) => boolean;
}

export function columnsOf({ lab, lesson, opened }: OpenLab, results: readonly VariantResult[]): Column[] {
  const qualifies = ({ signals }: VariantResult): boolean => !hasRequests(opened) || signals.throughput > 0;
  const { says, stat } = labFigureOf(lesson);
  // The label is written to follow a number, as in "12 of 200 keys moved".
  const label = says.replace(/^(of \d+|ms|%) (.*)/, '$2 ($1)') + (stat === 'last' ? ', at the end' : '');
  const figure: Column = {
    title: label.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase()),
    // A protocol's own figure is its progress.
    better: 'impact' in lesson || lesson.variants?.figure ? 'less' : 'more',
    read: (result) => result.figure,
    format: formatNumber,
    qualifies,
  };
  if (!hasRequests(opened)) return [figure];
  const hitRatio: Column = {
    title: lab.hits?.of ? `Hit ratio of ${lab.hits.of}` : 'Hit ratio',
    better: 'more',
    read: ({ signals }) => signals.hitRatio,
    format: formatRatio,
    qualifies,
  };
  return [
    figure,
    {
      title: `p99 ${lab.waits?.title ?? 'latency'}`,
      better: 'less',
      read: ({ signals }) => signals.p99Ms,
      format: latencyFormat(lab),
      // Rejections have no latency, and even in a full outage a few requests in flight still succeed.
      qualifies: ({ signals }) => signals.throughput > signals.errors,
    },
    {
      title: 'Error rate',
      better: 'less',
      read: ({ signals }) => signals.errorRate,
      format: formatRatio,
      qualifies,
    },
    {
      title: 'Throughput',
      better: 'more',
      read: ({ signals }) => signals.throughput,
      format: (perSec) => `${formatRate(perSec)} req/s`,
      qualifies,
    },
    ...(results.some((result) => !Number.isNaN(hitRatio.read(result))) ? [hitRatio] : []),
  ];
}

/** Whether a row's worst seed beats the best seed of each rival, by enough to show in the rounded numbers. */
export function isBest(
  { better, read, format, qualifies }: Column,
  own: readonly VariantResult[],
  rivals: readonly VariantResult[],
): boolean {
  if (!own.every((result) => qualifies(result) && !Number.isNaN(read(result)))) return false;
  const [ours, theirs] = [sampleRange(own.map(read)), sampleRange(rivals.map(read))];
  const [low, high] = better === 'less' ? [ours.max, theirs.min] : [theirs.max, ours.min];
  return low < high && format(low) !== format(high);
}
