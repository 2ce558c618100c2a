/** The values of the *Run until* form, and their conversion to a stop condition. Pure. */
import type { AwaitedEvent, StopCondition } from '../../../protocol/messages';
import { readAmount, withCause } from '../../../scenario/text/number';
import type { ChartSpec } from '../../../scenario/lab/chart-spec';
import type { SignalsView } from '../../charts/live/signal-figures';
import { linesOf } from '../../../drawing/charts/lab-chart';
import { displayUnit, unitOfFigure } from '../../../drawing/charts/units';
import { decimalSign } from '../../../ui/decimal-sign';
import { formatMoment } from '../../../drawing/text/format';

/** Labels for the kinds of events that the run can stop at. */
export const EVENT_LABELS: Readonly<Record<AwaitedEvent, string>> = {
  mode: 'the next state transition',
  loss: 'a message is lost',
  refusal: 'a request is rejected',
  timeout: 'a call times out',
  life: 'a node stops or starts',
  input: 'your next fault or change',
};

export type UntilKind = Exclude<StopCondition['kind'], 'meaningful' | 'gauge' | 'signal'>;

/** The values of all fields, including hidden ones. */
export interface UntilFormValues {
  kind: UntilKind;
  seconds: string;
  /** The type of event to stop at. */
  what: AwaitedEvent;
  node: string;
  /** The state machine, its state and that state's label, as encoded by `machineStateKey`. */
  mode: string;
  invariant: string;
  /** The `key` of a `WatchedSeries`. */
  line: string;
  /** Stop when the series is above `value`; otherwise when it is below. */
  above: boolean;
  value: string;
}

/** A chart series whose value can stop the run. */
export interface WatchedSeries {
  key: string;
  title: string;
  unit: string;
  /** Builds the stop condition for a threshold. */
  until: (above: boolean, value: number) => StopCondition;
  /** The factor between the values of the worker and the displayed values. */
  factor: number;
}

export function watchedSignals({ scope, figures: metrics }: SignalsView): WatchedSeries[] {
  return metrics.map((figure) => ({
    key: figure.signal,
    title: `${figure.chart}: ${figure.label}`,
    ...unitOfFigure(figure, []),
    until: (above, value) => ({ kind: 'signal', figure, scope, above, value }),
  }));
}

export function watchedLines(
  charts: readonly ChartSpec[],
  nodes: readonly { id: string; group: string }[],
): WatchedSeries[] {
  return charts.flatMap((chart) =>
    linesOf(chart, nodes).map(({ label, series }): WatchedSeries => {
      const unit = displayUnit(chart);
      const isRatio = series.stat === 'share' || series.stat === 'ratio';
      return {
        key: `${chart.id}/${label}`,
        title: `${chart.title}: ${label}`,
        unit,
        until: (above, value) => ({
          kind: 'metric',
          chart: { ...chart, series: [series] },
          line: label,
          above,
          value,
        }),
        factor: isRatio && unit === '%' ? 100 : 1,
      };
    }),
  );
}

const SEPARATOR = '\u001f';

/** @param label the name of the state on screen */
export function machineStateKey(machine: string, mode: string, label: string): string {
  return [machine, mode, label].join(SEPARATOR);
}

/** The condition and its description, or a sentence that names the missing value. */
export function toStopCondition(
  values: UntilFormValues,
  lines: readonly WatchedSeries[],
): { until: StopCondition; words: string } | string {
  const { kind, node } = values;
  switch (kind) {
    case 'time': {
      const seconds = readAmount(values.seconds, { unit: 's' }, decimalSign());
      const us = Math.round(seconds.value * 1_000_000);
      return us >= 0
        ? { until: { kind, us }, words: formatMoment(us) }
        : withCause('Give a time in seconds.', seconds);
    }
    case 'event':
      return { until: { kind, what: values.what }, words: EVENT_LABELS[values.what] };
    case 'message':
      return node === '' ? 'Choose a node.' : { until: { kind, node }, words: `${node} receives a message` };
    case 'mode': {
      const [machine = '', mode = '', label = ''] = values.mode.split(SEPARATOR);
      if (node === '' || mode === '') return 'Choose a node and one of its states.';
      return { until: { kind, node, machine, mode }, words: `${node} enters the state “${label}”` };
    }
    case 'broken': {
      const invariant = values.invariant === '' ? null : values.invariant;
      return { until: { kind, invariant }, words: 'an invariant is violated' };
    }
    case 'metric':
      return metricCondition(values, lines);
  }
}

function metricCondition(
  { line: key, above, value: text }: UntilFormValues,
  lines: readonly WatchedSeries[],
): { until: StopCondition; words: string } | string {
  const line = lines.find((one) => one.key === key) ?? lines[0];
  if (!line) return 'This lab has no charts.';
  const amount = readAmount(text, { unit: line.unit }, decimalSign());
  const { value } = amount;
  if (Number.isNaN(value)) return withCause('Give a value.', amount);
  const { until, factor, title, unit } = line;
  return {
    until: until(above, value / factor),
    words: `${title} ${above ? 'above' : 'below'} ${value} ${unit}`.trim(),
  };
}
