/** Exports the current run as files: images of the views, the trace as a log, the metrics as a table. */
import type { ChartData, ShivizLog } from '../../../protocol/messages';
import { fileStem } from '../../../scenario/formats/file-names';
import { availableSignals } from '../../charts/live/signal-figures';
import { csvOf } from '../../charts/csv';
import { pointsFromPairs } from '../../../drawing/charts/shapes';
import { COUNTED_US } from '../../../scenario/lab/signals';
import { readTokens } from '../../../drawing/pens/colours';
import { useOverlay } from '../../diagram/canvas/overlay';
import { shownTopology } from '../../diagram/canvas/shown-topology';
import { formatMoment, formatNumber, formatSince } from '../../../drawing/text/format';
import { useDetails } from '../../diagram/detail/feed';
import { compareSegmentsOf } from '../../state/compare-tab';
import { controller } from '../../state/run/controller';
import { faultLabelOf } from '../../../drawing/diagram/active-clips';
import { playsFast } from '../../state/run/plays-fast';
import { notify, useLab } from '../../state/run/store';
import { drawSpaceTime } from '../../views/space-time/draw';
import { visibleRange } from '../../views/space-time/geometry';
import { currentViewport, currentScene, useSpaceTime } from '../../views/space-time/store';
import type { Box } from '../../../drawing/geometry';
import { captureElement, fontRulesFor } from '../film/capture-element';
import { drawDetails } from './cards';
import { drawMarks } from '../../../drawing/widgets/paint';
import { fileName, joinFileName, type NameParts } from './names';
import { saveBlob } from '../../../ui/save-file';
import { SvgPen } from '../../../drawing/pens/svg-pen';
import { escapeXml } from '../../../drawing/text/escape-xml';
import { paddedBoundsOf } from './topology';
import { traceCard } from './trace-card';

/** The source text of an SVG image, and its size. */
export interface Picture {
  text: string;
  width: number;
  height: number;
  fileName: (extension: string) => string;
}

function exportFileName(
  contentName: string,
  extension: string,
  span: Pick<NameParts, 'atUs' | 'toUs'>,
): string {
  const { labId, lab, spec } = useLab.getState();
  return fileName({
    labId: fileStem(labId, lab?.scenario),
    seed: spec?.seed ?? 0,
    what: contentName,
    extension,
    ...span,
  });
}

function nowUs(): number {
  return (controller.frames.latest?.position ?? useLab.getState().position).us;
}

/** Measures texts in the fonts of the browser. */
function createTextMeasurer(): ((font: string, text: string) => number) | null {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return null;
  return (font, text) => {
    context.font = font;
    return context.measureText(text).width;
  };
}

const TITLE_HEIGHT = 44;

const labTitle = (): string => useLab.getState().lab?.scenario.title ?? '';

/** Puts a title above a drawing, and the page's fonts into its file. */
async function finish(
  pen: SvgPen,
  drawn: Box,
  name: Picture['fileName'],
  title = `${labTitle()} at ${formatSince(nowUs())}`,
): Promise<Picture> {
  const frame = { ...drawn, y: drawn.y - TITLE_HEIGHT, height: drawn.height + TITLE_HEIGHT };
  const token = readTokens();
  [pen.globalAlpha, pen.fillStyle] = [1, token('ground')];
  pen.fillRect(frame.x, frame.y, frame.width, TITLE_HEIGHT);
  pen.font = `650 20px ${getComputedStyle(document.body).fontFamily}`;
  [pen.textAlign, pen.textBaseline, pen.fillStyle] = ['center', 'middle', token('ink')];
  pen.fillText(title, frame.x + frame.width / 2, drawn.y - TITLE_HEIGHT / 2);
  // Offline, the picture has the reader's fonts.
  const fonts = await fontRulesFor(pen.file(frame, title)).catch(() => '');
  pen.insert(`<style>${escapeXml(fonts)}</style>`);
  return { ...frame, text: pen.file(frame, title), fileName: name };
}

/** Pixels for each unit of a picture of the screen. */
const SCREEN_SCALE = 2;
const SCREEN_MARGIN = 16;

/** The pixels of a part of an element, with a margin. */
async function drawPixels(element: HTMLElement, part: Box): Promise<[SvgPen, Box] | null> {
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d');
  if (!context) return null;
  [canvas.width, canvas.height] = [part.width * SCREEN_SCALE, part.height * SCREEN_SCALE];
  context.scale(SCREEN_SCALE, SCREEN_SCALE);
  context.translate(-part.x, -part.y);
  const height = Math.max(innerHeight, part.height);
  await captureElement(element, context, { width: innerWidth, height, isAsOnScreen: true });
  const pen = new SvgPen();
  pen.fillStyle = readTokens()('ground');
  const padded = paddedBoundsOf([{ ...part, x: 0, y: 0 }], SCREEN_MARGIN);
  pen.fillRect(padded.x, padded.y, padded.width, padded.height);
  pen.insert(`<image width="${part.width}" height="${part.height}" href="${canvas.toDataURL()}"/>`);
  return [pen, padded];
}

/** Views that only the browser can draw, such as Raft's ring, as pixels; null until they are on screen. */
export async function drawScreen(views: readonly Element[]): Promise<Picture | null> {
  const page = document.getElementById('root');
  if (!page || views.length === 0) return null;
  const boxes = views.map((view) => view.getBoundingClientRect());
  const drawn = await drawPixels(page, paddedBoundsOf(boxes, 0));
  return drawn && finish(...drawn, (extension) => exportFileName('diagram', extension, { atUs: nowUs() }));
}

/** The matrix or the curve of the tab *Compare*, whose style sheets say what a picture leaves out. */
export async function drawCompare(tab: HTMLElement): Promise<Picture | null> {
  const copy = tab.cloneNode(true) as HTMLElement;
  copy.dataset.picture = '';
  Object.assign(copy.style, { width: `${tab.offsetWidth}px`, padding: getComputedStyle(tab).padding });
  document.body.append(copy);
  const part = { x: 0, y: 0, width: copy.offsetWidth, height: copy.offsetHeight };
  copy.remove();
  const { labId, lab } = useLab.getState();
  const name = [fileStem(labId, lab?.scenario), ...compareSegmentsOf(location.hash)];
  const drawn = await drawPixels(copy, part);
  return drawn && finish(...drawn, (extension) => joinFileName(name, extension), labTitle());
}

/** The topology as it is now; null until it is on screen. */
export async function drawTopology(): Promise<Picture | null> {
  const topology = shownTopology();
  if (!topology?.placed || topology.boxes.size === 0) return null;
  const state = useLab.getState();
  const frame = paddedBoundsOf(topology.boxes.values());
  const pen = new SvgPen(createTextMeasurer());
  pen.fillStyle = topology.palette.ground;
  pen.fillRect(frame.x, frame.y, frame.width, frame.height);
  topology.drawInto(pen);
  for (const card of topology.cardElements()) {
    const cardBox = topology.placed.picture.cards.find(({ id }) => id === card.getAttribute('data-id'));
    if (cardBox) traceCard(pen, card, cardBox);
  }
  const { details } = useDetails.getState();
  if (details) {
    const content = {
      summaries: Object.values(state.summaries),
      details,
      faultOn: (id: string) => faultLabelOf(state, id),
      isFast: playsFast(state),
      isFlow: controller.frames.drawn?.detail === 'flow',
    };
    drawDetails(pen, { ...topology.placed, links: state.opened?.links ?? [] }, content, readTokens());
  }
  drawMarks(pen, useOverlay.getState().marks, readTokens());
  return finish(pen, frame, (extension) => exportFileName('topology', extension, { atUs: nowUs() }));
}

/** The visible part of the sequence diagram; null until it has its data. */
export async function drawSequence(): Promise<Picture | null> {
  const { width, height } = useSpaceTime.getState();
  const viewport = currentViewport();
  if (width === 0 || !useSpaceTime.getState().data) return null;
  const pen = new SvgPen(createTextMeasurer());
  drawSpaceTime(pen, viewport, currentScene());
  const { fromUs, toUs } = visibleRange(viewport);
  const span = { atUs: Math.max(0, fromUs), toUs: Math.min(toUs, nowUs()) };
  return finish(pen, { x: 0, y: 0, width, height }, (extension) =>
    exportFileName('space-time', extension, span),
  );
}

/** Exports the trace for ShiViz: the range of the space-time view, or otherwise the whole run so far. */
export async function exportShiviz(): Promise<void> {
  const { width, data } = useSpaceTime.getState();
  const range = width > 0 && data ? visibleRange(currentViewport()) : { fromUs: 0, toUs: Infinity };
  const span = { fromUs: Math.max(0, range.fromUs), toUs: Math.min(range.toUs, nowUs()) };
  const log = await controller.request('shiviz', span);
  if (!log) return;
  if (log.events === 0) {
    notify('There are no events in the visible range.');
    return;
  }
  saveBlob(
    new Blob([log.text], { type: 'text/plain' }),
    exportFileName('shiviz', 'log', { atUs: log.fromUs, toUs: log.toUs }),
  );
  notify(describeSavedLog(log));
}

/** Describes what a saved log contains and, if it was truncated, how to export the rest. */
function describeSavedLog({ events, isCut, fromUs, toUs }: ShivizLog): string {
  const saved = `Saved ${formatNumber(events)} events, from ${formatMoment(fromUs)} to ${formatMoment(toUs)}.`;
  if (!isCut) return saved;
  return `${saved} Later events were left out, because ShiViz cannot show more. Choose another range in the sequence diagram.`;
}

/** Exports the standard metrics (`signals`) and all charts of the lab as one CSV table, from the start until now. */
export async function exportMetrics(): Promise<void> {
  const specs = useLab.getState().lab?.charts ?? [];
  const range = { fromUs: 0, toUs: nowUs() };
  const { scope, figures: metrics } = availableSignals();
  const [windows, data] = await Promise.all([
    controller.request('signals', { scope, per: 'window' }),
    controller.request('charts', { specs, ...range, stepUs: COUNTED_US }),
  ]);
  if (!windows || !data) return;
  const signals = metrics.map(({ chart, label, unit, signal }) => ({
    title: columnTitle(chart, label, unit),
    points: windows.map((window) => ({ us: window.toUs, value: window[signal] })),
  }));
  const lines = specs.flatMap(({ title, unit }, i) => linesOf(title, unit, data[i]));
  const text = csvOf('', [...signals, ...lines], range);
  saveBlob(
    new Blob([text], { type: 'text/csv;charset=utf-8' }),
    exportFileName('metrics', 'csv', { atUs: 0, toUs: range.toUs }),
  );
}

function columnTitle(chart: string, label: string, unit: string): string {
  return `${chart}: ${label}${unit === '' ? '' : ` (${unit})`}`;
}

function linesOf(chart: string, unit: string, data: ChartData | undefined) {
  return (data?.lines ?? []).map((line) => ({
    title: columnTitle(chart, line.label, unit),
    points: pointsFromPairs(line.points, 1e6),
  }));
}
