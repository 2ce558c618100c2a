/** Builds the request that the row of charts sends to the worker for its data. */
import type { RunDescription, ChartRowRequest, Effect } from '../../protocol/messages';
import {
  currentChartId,
  gridAt,
  otherClients,
  PLAIN_GRID,
  scopeOf,
  type SignalScope,
} from '../../scenario/lab/signals';
import type { Lab } from '../../scenario/lab/types';
import type { ChartSpec } from '../../scenario/lab/chart-spec';
import type { Range } from './time-axis';
import { forecastEffect } from './effect';
import { rangeAt } from './ranges';
import type { ChartedStep, Subject } from './subject';

/** What the charts depend on besides the data of the run. */
export interface RowConfig {
  lab: Lab;
  /** The description of the current run. */
  opened: Pick<RunDescription, 'nodes' | 'metrics' | 'params'>;
  /** What the lesson chart plots. */
  subject: Subject;
  /** What the first chart plots instead. */
  effect?: Effect;
  /** The ids of the visible nodes and groups; null if all are visible. */
  shown: readonly string[] | null;
  /** See `hasOutage`. */
  isAfterOutage?: boolean;
  /** Which charts to build: the main row, the row plus *More charts*, or only the chart with this id. */
  charts: 'row' | 'all' | { id: string };
  /** The selected node. *More charts* shows its metrics. */
  node?: string;
}

/** For a system without requests, the row shows this many of the lab's own charts. */
const LAB_CHARTS_IN_ROW = 3;

export function hasRequests({ nodes }: Pick<RunDescription, 'nodes'>): boolean {
  return nodes.some(({ isSource }) => isSource);
}

type ScopeConfig = Omit<RowConfig, 'charts'>;

/** The groups of clients that count besides the lab's victims, after an outage outside the lesson. */
export function addedClients({ lab, opened, subject, shown, isAfterOutage }: ScopeConfig): string[] {
  if (!isAfterOutage || subject.step) return [];
  return otherClients(scopeOf(lab, shown, subject.figure?.metric), opened.nodes);
}

/** Whose requests the charts count. */
export function chartScope(config: ScopeConfig): SignalScope {
  const scope = scopeOf(config.lab, config.shown, config.subject.figure?.metric);
  return { ...scope, victims: scope.victims && [...scope.victims, ...addedClients(config)] };
}

/** The chart of the successes and rejections that a lesson counts in addition to its main metric (`figure`). */
function outcomeSpecs({ subject: { figure } }: RowConfig): ChartSpec[] {
  const { opposite, beside } = figure ?? {};
  if (!opposite) return [];
  const series: ChartSpec['series'] = [
    { label: opposite.says, metric: opposite.metric, less: opposite.less, stat: 'rate', colour: 'calm' },
    ...(beside ? [{ label: beside.says, metric: beside.metric, stat: 'rate', colour: 'warn' } as const] : []),
  ];
  const title = opposite.says.charAt(0).toUpperCase() + opposite.says.slice(1);
  return [
    {
      id: 'lesson-outcomes',
      title,
      unit: '/s',
      help: 'What succeeded, beside the key metric of the lesson.',
      series,
    },
  ];
}

const NODE_GAUGES = [
  { metric: 'busyWorkers', title: 'Utilisation', unit: 'busy workers' },
  { metric: 'queueLength', title: 'Queue depth', unit: 'queued' },
];

export function nodeSpecs({ node, opened, charts }: RowConfig): ChartSpec[] {
  return NODE_GAUGES.flatMap(({ metric, title, unit }) => {
    const gauge = charts === 'all' && opened.metrics.find(({ name }) => name === `${node ?? ''}.${metric}`);
    if (!gauge) return [];
    return {
      id: `node-${metric}`,
      title,
      unit,
      help: gauge.help,
      series: [{ label: title, metric: gauge.name, stat: 'last' }],
    };
  });
}

export function labSpecs(config: RowConfig): ChartSpec[] {
  const { lab, charts, opened } = config;
  if (charts === 'all') return [...outcomeSpecs(config), ...lab.charts];
  if (charts === 'row') return hasRequests(opened) ? [] : lab.charts.slice(0, LAB_CHARTS_IN_ROW);
  return lab.charts.filter(({ id }) => id === currentChartId(charts.id, lab.charts));
}

export function rowRequestOf(
  config: RowConfig,
  range: Range,
  playheadUs: number,
  isForecast = false,
): ChartRowRequest {
  const { subject, charts } = config;
  const { figure, step } = subject;
  return {
    range: { fromUs: range.fromUs, toUs: range.toUs },
    grid: isForecast ? PLAIN_GRID : gridAt(step?.grid, playheadUs),
    scope: chartScope(config),
    lesson: {
      figure: figure && {
        metric: figure.metric,
        stat: figure.stat,
        ...(figure.per && { per: figure.per, factor: figure.says === '%' ? 100 : 1 }),
      },
      pressUs: step?.staged.now.atUs ?? subject.first?.sinceUs,
      acts: step ? figure?.acts?.metric : undefined,
    },
    effect: config.effect ?? (isForecast ? forecastEffect(playheadUs) : undefined),
    specs: [...labSpecs(config), ...nodeSpecs(config)],
    node: charts === 'all' ? config.node : undefined,
  };
}

/** The request for the charts of a lesson step at its outcome. */
export function outcomeRequestOf(config: RowConfig, { staged: { toldUs } }: ChartedStep): ChartRowRequest {
  return rowRequestOf(config, rangeAt(config.subject, toldUs), toldUs);
}

/** The request for the run that a lesson step is compared with: only its signals, over the whole step. */
export function comparisonRequestOf(
  request: ChartRowRequest,
  { staged: { now, endUs } }: ChartedStep,
): ChartRowRequest {
  return { ...request, range: { fromUs: now.atUs, toUs: endUs }, lesson: null, specs: [], node: undefined };
}
