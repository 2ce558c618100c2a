/** Builds the row of charts for one point in time. Pure: the page, exported videos and story pages all use it. */
import type { Clip, Mark, ChartRowData, SignalData } from '../../../protocol/messages';
import { currentChartId } from '../../../scenario/signals';
import { bandsFor } from '../bands';
import { isMoment } from '../slider/range';
import type { Range } from '../time-axis';
import { hasRequests, labSpecs, nodeSpecs, type RowConfig } from './request';
import type { Chart, Fault, Frame } from './chart';
import { labChart } from './lab-chart';
import { latencyChart } from './latency-chart';
import { lessonChart } from './lesson-chart';
import { rolesChart } from './roles-chart';
import { highest, pointsFromPairs } from './shapes';
import { hitRatioChart, inFlightChart, throughputChart, type SignalInput } from './signal-charts';
import { stepAt } from './subject';

export interface RowInput extends RowConfig {
  range: Range;
  data: ChartRowData;
  clips: readonly Clip[];
  marks: readonly Mark[];
  /** Nodes that are not part of the system now. */
  absent: ReadonlySet<string>;
  /** The comparison run: the one that a lesson step refers to (`isFirstRun`), or another that the user compares. */
  other?: { name: string; data: ChartRowData; isFirstRun: boolean };
  /** The previewed outcome of an action. `words` is its label. */
  forecast?: { words: string; data: ChartRowData };
  /** The previous charts of the same lesson step. Their y axes are kept from shrinking. */
  earlier?: readonly Chart[];
}

export interface Row {
  frame: Frame;
  /** The charts of the main row. `more` holds those that *More charts* adds. */
  first: Chart[];
  more: Chart[];
  signals: SignalData;
  /** The comparison run. */
  other?: SignalInput['other'];
  /** The simulated time up to which there is data. */
  atUs: number;
}

/** A chart that is shown alone has space for more lines. */
const MAX_LINES = { inRow: 3, alone: 6 };

function faultsOf({ clips, subject, data }: RowInput): Fault[] {
  const { step, figure } = subject;
  if (data.acts.length > 0)
    return data.acts.map(({ node, us }) => ({
      fromUs: us,
      toUs: us,
      words: `${node} ${figure?.acts?.says ?? ''}`,
    }));
  const startedClips = bandsFor(clips).filter(({ input }) => input.atUs <= data.atUs + 1);
  return startedClips.map((clip, i) => {
    const { atUs, action, target } = clip.input;
    const isReplaced =
      action === 'set' && startedClips.slice(i + 1).some(({ input }) => input.target === target);
    return {
      fromUs: atUs,
      toUs: isMoment(clip) ? atUs : Math.min(data.atUs, clip.endsAtUs ?? Infinity),
      // A lesson step has one label for all its inputs, and a setting is labelled only at its last change.
      words: step?.fault ? (i === 0 ? step.fault : '') : isReplaced ? '' : clip.words,
    };
  });
}

function signalInput(
  input: RowInput,
  frame: Frame,
  pick: (data: ChartRowData) => SignalData | null,
  prefix = '',
): SignalInput | null {
  const { data, forecast, other, subject, earlier } = input;
  const [own, compared] = [pick(forecast?.data ?? data), other && !forecast ? pick(other.data) : null];
  return (
    own && {
      data: own,
      frame,
      atUs: (forecast?.data ?? data).atUs,
      lab: prefix === '' ? input.lab : {},
      present: forecast && pick(data)?.now,
      other:
        other && compared
          ? { ...other, windows: compared.windows.filter(({ toUs }) => toUs <= other.data.atUs) }
          : undefined,
      isInStep: !forecast && stepAt(subject, data.atUs) !== null,
      leastTop: (id) => earlier?.find((chart) => chart.id === prefix + id)?.top ?? 0,
    }
  );
}

function lessonOf(input: RowInput, frame: Frame): Chart[] {
  const { subject, forecast, other, opened, marks, earlier } = input;
  const { lesson, failed, atUs } = forecast?.data ?? input.data;
  if (!lesson) return [];
  // A forecast does not record role changes.
  if (subject.showsRoles && !forecast)
    return [rolesChart({ nodes: opened.nodes, marks, frame, sinceUs: lesson.sinceUs })];
  // A fault that the lab does not anticipate may leave its main metric at zero. Plot failed requests instead.
  const isUnaffected =
    !subject.step && lesson.sinceUs > 0 && !(highest(pointsFromPairs(lesson.points)) > 0 || lesson.value > 0);
  const showsFailed = isUnaffected && failed !== null && failed.value > 0;
  const compared =
    other?.isFirstRun === false && !forecast ? other.data[showsFailed ? 'failed' : 'lesson'] : null;
  return [
    lessonChart({
      subject: showsFailed ? { ...subject, figure: null } : subject,
      data: showsFailed ? failed : lesson,
      frame,
      atUs,
      other: other && compared ? { name: other.name, data: compared } : undefined,
      leastTop: earlier?.find(({ isLesson }) => isLesson)?.top ?? 0,
    }),
  ];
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
      maxLines: typeof input.charts === 'object' ? MAX_LINES.alone : MAX_LINES.inRow,
    });
  });
  return {
    own: all.slice(0, labCharts.length),
    ofNode: all.slice(labCharts.length).map((chart) => ({ ...chart, node })),
  };
}

function nodeSignals(input: RowInput, frame: Frame): Chart[] {
  const signals = signalInput(input, frame, ({ node }) => node && { ...node, whose: [] }, 'node-');
  if (!signals) return [];
  const { hasCache, hasLatency } = signals.data;
  return [
    throughputChart(signals),
    ...(hasLatency ? [latencyChart(signals)] : []),
    ...(hasCache ? [hitRatioChart(signals)] : []),
  ].map((chart) => ({ ...chart, id: `node-${chart.id}`, node: input.node }));
}

export function rowOf(input: RowInput): Row {
  const { range, data, forecast, charts, opened, lab } = input;
  const frame = { range, playheadUs: data.atUs, faults: faultsOf(input), forecast: forecast?.words };
  const { signals, atUs } = forecast?.data ?? data;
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
      atUs,
      first: [...labCharts, ...standardCharts, ...inFlight].filter((chart) => chart.id === id),
      more: [],
    };
  }
  const first = signalsInput
    ? [...lessonOf(input, frame), ...standardCharts]
    : labCharts.splice(0, MAX_LINES.inRow);
  // The selected node's charts come before the lab's other charts, so that they are visible without scrolling.
  return {
    frame,
    signals,
    other: signalsInput?.other,
    atUs,
    first,
    more: [...inFlight, ...nodeSignals(input, frame), ...ofNode, ...labCharts],
  };
}
