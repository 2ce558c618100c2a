/** Builds the row of charts for one point in time. Pure: the page, exported videos and story pages all use it. */
import { isSentRequest } from '../../kernel/shared/sent-request';
import type { Clip, Mark, ChartRowData, SignalData } from '../../protocol/messages';
import { currentChartId, victimOf, type SignalScope } from '../../scenario/lab/signals';
import { hasCard } from '../../scenario/text/input-label';
import { bandsFor, briefLabelOf } from './bands';
import { isMoment } from './slider-range';
import type { Range } from './time-axis';
import { addedClients, chartScope, hasRequests, labSpecs, nodeSpecs, type RowConfig } from './request';
import type { FixedAxes } from './axes';
import type { Chart, EarlierChart, Fault, Frame } from './chart';
import { FAILED_REQUESTS, forecastEffect, forecastsFailures, plottedOf, standardChartOf } from './effect';
import { labChart } from './lab-chart';
import { latencyChart } from './latency-chart';
import { lessonChart, type LessonInput } from './lesson-chart';
import { rangeAt } from './ranges';
import { rolesChart } from './roles-chart';
import { hitRatioChart, inFlightChart, throughputChart, type SignalInput } from './signal-charts';
import { stepAt, type ChartedStep } from './subject';

export interface RowInput extends RowConfig {
  range: Range;
  data: ChartRowData;
  clips: readonly Clip[];
  marks: readonly Mark[];
  /** Nodes that are not part of the system now. */
  absent: ReadonlySet<string>;
  /** The comparison run: the one that a lesson step refers to (`isFirstRun`), or another that the user compares. */
  other?: { name: string; data: ChartRowData; isFirstRun: boolean };
  /** The run could have real distances, and does not. */
  hasSlowedLinks?: boolean;
  /** The previewed outcome of an action. `words` is its label. */
  forecast?: { words: string; data: ChartRowData };
  /** By id, the charts of the previous row, so that they do not change what they plot back and forth. */
  earlier?: (id: string) => EarlierChart | undefined;
}

export interface Row {
  frame: Frame;
  /** The charts of the main row. `more` holds those that *More charts* adds. */
  first: Chart[];
  more: Chart[];
  /** The ids of `first` in the order in which they are drawn together. `first` begins with the most important one. */
  places?: readonly string[];
  signals: SignalData;
  /** Whose requests the signals count. */
  scope: SignalScope;
  /** The comparison run. */
  other?: SignalInput['other'];
  /** The simulated time up to which there is data. */
  atUs: number;
}

/** A chart that is shown alone has space for more lines. */
const MAX_LINES = { inRow: 3, alone: 6 };
const MAX_NAMED_CLIENTS = 2;

function faultsOf({ clips, subject, data }: RowInput): Fault[] {
  const { step, figure } = subject;
  if (data.acts.length > 0)
    return data.acts.map(({ node, us }) => ({
      fromUs: us,
      toUs: us,
      words: `${node} ${figure?.acts?.says ?? ''}`,
    }));
  const marked = step ? bandsFor(clips) : clips.filter(({ input }) => !isSentRequest(input));
  const startedClips = marked.filter(({ input }) => input.atUs <= data.atUs + 1);
  return startedClips.map((clip, i) => {
    const { atUs, action, target } = clip.input;
    const isReplaced =
      action === 'set' && startedClips.slice(i + 1).some(({ input }) => input.target === target);
    return {
      fromUs: atUs,
      toUs: isMoment(clip) ? atUs : Math.min(data.atUs, clip.endsAtUs ?? Infinity),
      // A lesson step has one label for all its inputs, and a setting is labelled only at its last change.
      words: step?.fault ? (i === 0 ? step.fault : '') : isReplaced ? '' : clip.words,
      brief: step?.fault ? undefined : briefLabelOf(clip),
    };
  });
}

function clientNames(names: readonly string[]): string {
  return names.length <= MAX_NAMED_CLIENTS ? names.join(' + ') : `${names.length} clients`;
}

/** The clients whose requests count, unless they are a single group and there are no others. */
function whoseRequests({ data: { signals }, opened, absent, shown }: RowInput): string {
  if (signals.whose.length > 0) return clientNames(signals.whose);
  const clients = opened.nodes.filter(({ id, isSource }) => isSource && !absent.has(id));
  const groups = [...new Set(clients.map(({ group }) => group))];
  if (groups.length <= 1) return '';
  const areDrawn = groups.every((group) => hasCard({ ...opened, shown }, group));
  return areDrawn && groups.length <= MAX_NAMED_CLIENTS ? clientNames(groups) : 'all clients';
}

function signalInput(
  input: RowInput,
  frame: Frame,
  pick: (data: ChartRowData) => SignalData | null,
  prefix = '',
): SignalInput | null {
  const { data, forecast, other, subject } = input;
  const [own, compared] = [pick(forecast?.data ?? data), other && !forecast ? pick(other.data) : null];
  return (
    own && {
      data: own,
      frame,
      atUs: (forecast?.data ?? data).atUs,
      lab: prefix === '' ? input.lab : {},
      whose: prefix === '' ? whoseRequests(input) : '',
      present: forecast && pick(data)?.now,
      other:
        other && compared
          ? { ...other, windows: compared.windows.filter(({ toUs }) => toUs <= other.data.atUs) }
          : undefined,
      hasSlowedLinks: input.hasSlowedLinks,
      isInStep: !forecast && stepAt(subject, data.atUs) !== null,
      earlier: (id) => input.earlier?.(prefix + id),
    }
  );
}

/** The chart of the lab's figure or of the effect; none if its data is missing. */
function curveChart(
  input: RowInput,
  frame: Frame,
  source: 'lesson' | 'effect',
  words: Pick<LessonInput, 'plotted' | 'whose'>,
): Chart[] {
  const { subject, forecast, other } = input;
  const { [source]: data, signals, atUs } = forecast?.data ?? input.data;
  if (!data) return [];
  const compared = other?.isFirstRun === false && !forecast ? other.data[source] : null;
  return [
    lessonChart({
      ...{ ...words, subject, data, frame, atUs, window: signals.now, windows: signals.windows },
      other: other && compared ? { name: other.name, data: compared } : undefined,
    }),
  ];
}

function lessonOf(input: RowInput, frame: Frame): Chart[] {
  const { subject, forecast, opened, marks, clips } = input;
  const { lesson, quorums } = input.data;
  // A forecast does not record role changes.
  if (lesson && subject.showsRoles && !forecast)
    return [rolesChart({ nodes: opened.nodes, marks, clips, quorums, frame, sinceUs: lesson.sinceUs })];
  // The figure's words name its victims, but after an outage it counts other clients too.
  const isWider = victimOf(subject.figure?.metric) !== '' && addedClients(input).length > 0 && !subject.first;
  const figure = isWider ? null : subject.figure;
  return curveChart(input, frame, 'lesson', {
    plotted: figure ?? FAILED_REQUESTS,
    whose: figure ? '' : whoseRequests(input),
  });
}

/** The chart of the effect, unless a standard chart shows it. */
function effectOf(input: RowInput, frame: Frame): Chart[] {
  const { subject, data, forecast, lab } = input;
  const willFail = forecast && forecastsFailures(subject, data, forecast.data);
  const effect = input.effect ?? (willFail ? forecastEffect(data.atUs) : undefined);
  if (!effect || standardChartOf(effect, lab)) return [];
  const others =
    effect.kind === 'requests' && effect.from && (clientNames(effect.from.names) || 'other clients');
  const whose = effect.kind === 'harm' ? (effect.at ?? '') : others || whoseRequests(input);
  return curveChart(input, frame, 'effect', { plotted: plottedOf(effect), whose });
}

function declaredCharts(input: RowInput, frame: Frame): { own: Chart[]; ofNode: Chart[] } {
  const { opened, absent, forecast, other, node } = input;
  const { charts, stepUs, atUs } = forecast?.data ?? input.data;
  const labCharts = labSpecs(input);
  const all = [...labCharts, ...nodeSpecs(input)].flatMap((spec) => {
    const data = charts.find(({ id }) => id === spec.id);
    const compared =
      other?.isFirstRun === false && !forecast
        ? other.data.charts.find(({ id }) => id === spec.id)
        : undefined;
    if (!data) return [];
    return labChart({
      ...{ spec, data, absent, frame, stepUs, nodes: opened.nodes, wholeUs: atUs - (atUs % stepUs) },
      other: other && compared && { name: other.name, data: compared },
      earlier: input.earlier?.(spec.id),
      maxLines: typeof input.charts === 'object' ? MAX_LINES.alone : MAX_LINES.inRow,
    });
  });
  return {
    own: all.slice(0, labCharts.length),
    ofNode: all.slice(labCharts.length).map((chart) => ({ ...chart, node })),
  };
}

function nodeSignals(input: RowInput, frame: Frame): Chart[] {
  const signals = signalInput(input, frame, ({ node }) => node, 'node-');
  if (!signals) return [];
  const { hasCache, hasLatency } = signals.data;
  return [
    throughputChart(signals),
    ...(hasLatency ? [latencyChart(signals)] : []),
    ...(hasCache ? [hitRatioChart(signals)] : []),
  ].map((chart) => ({ ...chart, id: `node-${chart.id}`, node: input.node, exemplars: undefined }));
}

export function rowOf(input: RowInput): Row {
  const { range, data, forecast, charts, opened, lab } = input;
  const frame: Frame = {
    range,
    playheadUs: data.atUs,
    faults: faultsOf(input),
    cause: data.signals.fault,
    forecast: forecast?.words,
  };
  const { signals, atUs } = forecast?.data ?? data;
  const scope = chartScope(input);
  const { own: labCharts, ofNode } = declaredCharts(input, frame);
  const signalsInput = hasRequests(opened) ? signalInput(input, frame, (one) => one.signals) : null;
  const standardCharts = signalsInput
    ? [
        ...(signals.hasCache ? [hitRatioChart(signalsInput)] : []),
        throughputChart(signalsInput),
        latencyChart(signalsInput),
      ]
    : [];
  const inFlight = signalsInput && charts !== 'row' ? [inFlightChart(signalsInput)] : [];
  if (typeof charts === 'object') {
    const id = currentChartId(charts.id, lab.charts);
    return {
      frame,
      signals,
      scope,
      atUs,
      first: [...labCharts, ...standardCharts, ...inFlight].filter((chart) => chart.id === id),
      more: [],
    };
  }
  const [effect, lesson] = [effectOf(input, frame), signalsInput ? lessonOf(input, frame) : []];
  const usual = signalsInput
    ? [...(effect.length > 0 ? effect : lesson), ...standardCharts]
    : [...effect, ...labCharts.splice(0, MAX_LINES.inRow - effect.length)];
  const leadingWith = (firstId?: string): Chart[] =>
    usual.toSorted((a, b) => Number(b.id === firstId) - Number(a.id === firstId));
  const first = leadingWith(input.subject.first?.id ?? standardChartOf(input.effect, lab));
  const displaced =
    charts === 'all' ? lesson.filter(({ title }) => first.every((one) => one.title !== title)) : [];
  // The selected node's charts come before the lab's other charts, so that they are visible without scrolling.
  return {
    frame,
    signals,
    scope,
    other: signalsInput?.other,
    atUs,
    first,
    places: leadingWith(input.subject.first?.id).map(({ id }) => id),
    more: [
      ...inFlight,
      ...nodeSignals(input, frame),
      ...ofNode,
      ...displaced.map((chart) => ({ ...chart, id: 'key-metric' })),
      ...labCharts,
    ],
  };
}

/** Charts that are drawn together keep their places, whichever of them shows the effect of a fault. */
export function inTheirPlaces({ first, places = [] }: Row, charts = first): Chart[] {
  return charts.toSorted((a, b) => places.indexOf(a.id) - places.indexOf(b.id));
}

/**
 * The axes of a lesson step, which hold from its first frame to its outcome.
 * @param data the precomputed run of the step, for `outcomeRequestOf`
 */
export function stepAxesOf(input: RowInput, step: ChartedStep, data: ChartRowData): FixedAxes {
  // A recovery metric replaces the lesson's total only at the outcome.
  const subject = { ...input.subject, step: { ...step, recovery: undefined } };
  const { first, more } = rowOf({ ...input, subject, data, range: rangeAt(subject, step.staged.toldUs) });
  return [...first, ...more].map(({ id, title, top }) => ({ id, title, top }));
}
