/** Draws the links, the messages in flight and the short animations (flashes) of one frame on a 2D canvas. */
import { MESSAGE_STYLE, MESSAGE_STRIDE, type Flash, type Traffic } from '../../protocol/messages';
import type { Pen } from '../pens/pen';
import { formatNumber } from '../text/format';
import { curvePoint, headingOnTrack, pointOnTrack, type Curve, type Point, type Track } from '../geometry';
import { flightKey, type ChainHighlights } from './highlights';
import type { Palette } from '../pens/colours';
import { drawLabels, type Label } from './link-labels';
import { isControlOnly, labelOf, linkStateOf, type LinkState } from './link-state';
import { middleCurveOf, type Cable, type Scene } from './scene';

/** What drawing needs in addition to the frame. */
export interface DrawOptions {
  palette: Palette;
  /** Messages per second, in the order of `sentCounters`. */
  rates: Float64Array;
  paused: boolean;
  /** The selected message, or null. */
  chosen: { link: number; number: number } | null;
  /** Nodes that are down: their links are dotted. */
  down: ReadonlySet<string>;
  zoom: number;
  /** The elements that a chain of causes highlights, or null. */
  lit: ChainHighlights | null;
  /**
   * Links that the arrows of a traced request replace; see `replaced.ts`. They are faint during playback. While paused
   * they are drawn only to show a fault or a chain of causes.
   */
  replaced?: ReadonlyMap<number, boolean>;
  /** A lesson step has paused at its outcome. Beside expanded cards, messages would distract from it. */
  isAtOutcome?: boolean;
}

/** A short animation for a dropped message, a rejection or a timeout. Its age runs from 0 to 1. */
export interface FlashView {
  kind: 'drop' | 'refuse' | 'timeout';
  at: Point;
  age: number;
}

const TAU = 2 * Math.PI;
/** A link is one pixel wider each time its traffic doubles from this number of requests per second. */
const RATE_UNIT = 10;
const MAX_EXTRA_WIDTH = 5;
const BOUNCE_LENGTH = 40;
const FAINT_OPACITY = 0.22;

/** The line width of a link for its message rate. The legend shows the same scale. */
export function widthOfRate(ratePerSec: number): number {
  return 1.25 + Math.min(MAX_EXTRA_WIDTH, Math.log2(1 + ratePerSec / RATE_UNIT));
}

/** The opacity of an idle link in a mesh, and the messages per second at which it is fully opaque. */
const MESH = { idle: 0.3, busyRate: 16 };

/** Links of a mesh are faint unless they carry traffic, a fault or a label. */
function meshOpacity({ isInMesh }: Cable, state: LinkState, { detail }: Traffic): number {
  const { rate, cutThere, cutBack } = state;
  if (!isInMesh || cutThere || cutBack || labelOf(state, detail === 'flow') !== '') return 1;
  return MESH.idle + (1 - MESH.idle) * Math.min(1, rate / MESH.busyRate);
}

function opacityBesideArrows(link: number, { replaced, paused, lit }: DrawOptions): number {
  if (!replaced?.has(link) || lit) return 1;
  return paused ? 0 : FAINT_OPACITY;
}

export function drawLinks(context: Pen, scene: Scene, frame: Traffic, options: DrawOptions): void {
  const isFlow = frame.detail === 'flow';
  const labels: Label[] = [];
  for (const bundle of scene.bundles) {
    const [cable] = bundle;
    const state = linkStateOf(bundle, frame, options.rates);
    const isEndDown = bundle.every(({ a, b }) => options.down.has(a) || options.down.has(b));
    const links = options.lit?.links;
    const lit = links ? bundle.some(({ there, back }) => links.has(there) || links.has(back)) : null;
    const isFault = labelOf(state, false) !== '';
    const isCut = (state.cutThere || state.cutBack) && options.replaced?.get(cable.there) !== true;
    const opacity = isFault || isCut ? 1 : opacityBesideArrows(cable.there, options);
    if (opacity === 0) continue;
    context.globalAlpha =
      lit === true ? 1 : Math.min(lit === false ? 0.3 : opacity, meshOpacity(cable, state, frame));
    drawCable(context, cable, state, options.palette, {
      flowing: isFlow,
      lit: lit === true,
      isDead: isEndDown,
    });
    const text = labelOf(state, isFlow);
    if (text === '') continue;
    const at = curvePoint(middleCurveOf(cable), 0.5);
    const next = curvePoint(middleCurveOf(cable), 0.51);
    const heading = Math.atan2(next.y - at.y, next.x - at.x);
    // The card of an isolated member names its fault, so the count of cut links needs no place at any cost.
    const isRequired = labelOf({ ...state, partlyCut: '' }, false) !== '';
    labels.push({
      text,
      at,
      heading,
      isRequired,
      isControl: isControlOnly(state),
      alpha: context.globalAlpha,
    });
  }
  drawLabels(context, labels, scene.covered ?? [], options.palette);
  context.globalAlpha = 1;
}

function drawCable(
  context: Pen,
  cable: Cable,
  state: LinkState,
  palette: Palette,
  { flowing, lit, isDead: isEndDown }: Record<'flowing' | 'lit' | 'isDead', boolean>,
): void {
  const cut = state.cutThere || state.cutBack;
  const middle = middleCurveOf(cable);
  context.lineWidth = widthOfRate(state.rate) + (lit ? 1.5 : 0);
  context.strokeStyle = lit ? palette.you : flowing && state.rate > 0 ? palette.acc : palette.link;
  if (isEndDown && !lit) {
    context.lineWidth = 1.75;
    context.strokeStyle = palette.line;
  }
  if (cut) context.setLineDash([5, 6]);
  else if (isEndDown) context.setLineDash([3, 6]);
  context.beginPath();
  for (const { from, controlA, controlB, to } of cable.curves) {
    context.moveTo(from.x, from.y);
    context.bezierCurveTo(controlA.x, controlA.y, controlB.x, controlB.y, to.x, to.y);
  }
  context.stroke();
  context.setLineDash([]);
  if (state.delayUs > 0) dashMiddle(context, middle, palette);
  if (cut) drawCut(context, middle, state, palette);
}

/** Draws a dashed part in the middle of a slowed link. */
function dashMiddle(context: Pen, curve: Curve, palette: Palette): void {
  context.strokeStyle = palette.you;
  context.lineWidth = 3;
  context.setLineDash([3, 5]);
  context.beginPath();
  for (let i = 0; i <= 20; i++) {
    const { x, y } = curvePoint(curve, 0.3 + (0.4 * i) / 20);
    if (i === 0) context.moveTo(x, y);
    else context.lineTo(x, y);
  }
  context.stroke();
  context.setLineDash([]);
}

/**
 * Draws a gap with a mark. It is in the middle when both directions are cut, and otherwise nearer to the end that
 * receives nothing.
 */
function drawCut(context: Pen, curve: Curve, { cutThere, cutBack }: LinkState, palette: Palette): void {
  const at = curvePoint(curve, cutThere && cutBack ? 0.5 : cutThere ? 0.64 : 0.36);
  context.fillStyle = palette.ground;
  context.beginPath();
  context.arc(at.x, at.y, 11, 0, TAU);
  context.fill();
  drawCross(context, at, 5, palette.you, 2.5);
}

function drawCross(context: Pen, at: Point, size: number, colour: string, width: number): void {
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.lineCap = 'round';
  context.beginPath();
  context.moveTo(at.x - size, at.y - size);
  context.lineTo(at.x + size, at.y + size);
  context.moveTo(at.x + size, at.y - size);
  context.lineTo(at.x - size, at.y + size);
  context.stroke();
  context.lineCap = 'butt';
}

/** The fraction of its link that a message has travelled, from 0 to 1. */
export function messageProgress(frame: Traffic, row: number): number {
  const base = row * MESSAGE_STRIDE;
  const sentUs = frame.messages[base + 2] ?? 0;
  const durationUs = (frame.messages[base + 3] ?? 0) - sentUs;
  return durationUs > 0 ? (frame.position.us - sentUs) / durationUs : 1;
}

const STYLE_COUNT = Object.keys(MESSAGE_STYLE).length;
/** The minimum distance between two message marks, and the track length up to which arrowheads are omitted. */
const MIN_MARK_DISTANCE = 10;
const SHORT_TRACK = 110;
/** On a shorter track, messages would cover each other and both cards. */
const MIN_TRACK_LENGTH = 14;
/** Any closer to a card, half of a mark would be hidden under it. */
const CARD_CLEARANCE = 4;

export function drawMessages(context: Pen, scene: Scene, frame: Traffic, options: DrawOptions): void {
  if (options.isAtOutcome && !options.lit && !options.chosen && scene.labelled?.size) return;
  const at = { x: 0, y: 0 };
  const rows = frame.messages.length / MESSAGE_STRIDE;
  const offsetsByKey = new Map<number, number[]>();
  for (let row = 0; row < rows; row++) {
    const base = row * MESSAGE_STRIDE;
    const link = frame.messages[base] ?? 0;
    const track = scene.tracks[link];
    const opacity = opacityBesideArrows(link, options);
    if (!track || opacity === 0 || track.length < MIN_TRACK_LENGTH) continue;
    context.globalAlpha = opacity;
    const progress = messageProgress(frame, row);
    pointOnTrack(track, progress, at);
    const style = frame.messages[base + 4] ?? 0;
    const count = frame.messages[base + 5] ?? 1;
    const isSmall = scene.labelled?.has(link) === true;
    // Marks of the same style that would overlap are drawn once.
    const [key, offset] = [link * STYLE_COUNT + style, progress * track.length];
    const offsets = offsetsByKey.get(key) ?? [];
    const isClear = Math.min(offset, track.length - offset) >= CARD_CLEARANCE;
    if (count > 1 || (isClear && offsets.every((other) => Math.abs(other - offset) >= MIN_MARK_DISTANCE))) {
      offsetsByKey.set(key, [...offsets, offset]);
      drawMark(context, at, style, count, options.palette, isSmall);
      if (
        options.paused &&
        !isSmall &&
        count === 1 &&
        style !== MESSAGE_STYLE.control &&
        track.length > SHORT_TRACK
      )
        drawArrowhead(context, at, headingOnTrack(track, progress), options.palette);
    }
    const { chosen } = options;
    const number = frame.messages[base + 1] ?? 0;
    const isSelected = chosen?.link === link && chosen.number === number;
    if (isSelected || options.lit?.flights.has(flightKey(link, number)) === true)
      drawHighlightRing(context, at, isSelected ? options.palette.selected : options.palette.you);
  }
  context.globalAlpha = 1;
}

/** Draws a message: a filled dot for a request, a hollow one for a response, a diamond for an error or rejection. */
function drawMark(
  context: Pen,
  at: Point,
  style: number,
  count: number,
  palette: Palette,
  isSmall: boolean,
): void {
  const radius = count > 1 ? 6 + Math.min(8, Math.log2(count) * 1.4) : isSmall ? 4 : 4.6;
  context.lineWidth = isSmall ? 1.5 : 2;
  if (style === MESSAGE_STYLE.control) {
    drawDisc(context, at, 2.2, palette.ink3, null);
    return;
  }
  if (style === MESSAGE_STYLE.failure || style === MESSAGE_STYLE.refusal) {
    const colour = style === MESSAGE_STYLE.failure ? palette.bad : palette.warn;
    drawDiamond(context, at, radius + 1, colour, palette.ground);
    if (style === MESSAGE_STYLE.refusal) drawMinus(context, at, colour);
  } else if (style === MESSAGE_STYLE.reply) drawDisc(context, at, radius, palette.ground, palette.acc);
  else drawDisc(context, at, radius, palette.acc, null);
  if (count > 1) {
    context.font = `650 12px ${palette.sans}`;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.fillStyle = palette.ink;
    context.fillText(`×${formatNumber(count)}`, at.x, at.y - radius - 8);
  }
}

function drawDisc(context: Pen, at: Point, radius: number, fill: string, stroke: string | null): void {
  context.beginPath();
  context.arc(at.x, at.y, stroke === null ? radius : radius - 1, 0, TAU);
  context.fillStyle = fill;
  context.fill();
  if (stroke === null) return;
  context.strokeStyle = stroke;
  context.stroke();
}

function drawDiamond(context: Pen, at: Point, size: number, stroke: string, fill: string): void {
  context.beginPath();
  context.moveTo(at.x, at.y - size);
  context.lineTo(at.x + size, at.y);
  context.lineTo(at.x, at.y + size);
  context.lineTo(at.x - size, at.y);
  context.closePath();
  context.fillStyle = fill;
  context.fill();
  context.strokeStyle = stroke;
  context.stroke();
}

function drawMinus(context: Pen, at: Point, colour: string): void {
  context.fillStyle = colour;
  context.fillRect(at.x - 2.5, at.y - 1, 5, 2);
}

/** Shows a message's direction while the run is paused. */
function drawArrowhead(context: Pen, at: Point, heading: number, palette: Palette): void {
  const [cos, sin] = [Math.cos(heading), Math.sin(heading)];
  const tip = { x: at.x + cos * 12, y: at.y + sin * 12 };
  context.strokeStyle = palette.ink2;
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(tip.x - cos * 4 + sin * 3.5, tip.y - sin * 4 - cos * 3.5);
  context.lineTo(tip.x, tip.y);
  context.lineTo(tip.x - cos * 4 - sin * 3.5, tip.y - sin * 4 + cos * 3.5);
  context.stroke();
}

function drawHighlightRing(context: Pen, at: Point, colour: string): void {
  context.beginPath();
  context.arc(at.x, at.y, 10, 0, TAU);
  context.strokeStyle = colour;
  context.lineWidth = 2;
  context.stroke();
}

/** A rejection bounces back along its own link, so that it does not land on that of another sender. */
export function flashPoint(track: Track, { kind, along }: Pick<Flash, 'kind' | 'along'>, age: number): Point {
  const bounce = kind === 'refuse' ? Math.min(0.5, BOUNCE_LENGTH / track.length) * Math.sqrt(age) : 0;
  return pointOnTrack(track, along + bounce, { x: 0, y: 0 });
}

/** A dropped message is a fading cross, a rejected one a fading diamond, and a timeout is a shrinking pie. */
export function drawFlash(context: Pen, flash: FlashView, palette: Palette): void {
  const { kind, at, age } = flash;
  context.globalAlpha = 1 - age;
  if (kind === 'drop') drawCross(context, { x: at.x, y: at.y + age * 14 }, 5, palette.bad, 2.5);
  else if (kind === 'refuse') {
    drawDiamond(context, at, 5.5, palette.warn, palette.ground);
    drawMinus(context, at, palette.warn);
  } else {
    context.beginPath();
    context.moveTo(at.x, at.y);
    context.arc(at.x, at.y, 5, -TAU / 4, -TAU / 4 + TAU * (1 - age));
    context.closePath();
    context.fillStyle = palette.warn;
    context.fill();
  }
  context.globalAlpha = 1;
}

/** Draws the badge on which a node's timeout animations play, with its label to the left of them. */
export function drawTimeoutLabel(context: CanvasRenderingContext2D, at: Point, palette: Palette): void {
  context.beginPath();
  context.roundRect(at.x - 60, at.y - 7, 69, 14, 7);
  context.fillStyle = palette.ground;
  context.fill();
  context.font = `550 12px ${palette.sans}`;
  context.fillStyle = palette.warn;
  context.textAlign = 'right';
  context.textBaseline = 'middle';
  context.fillText('timeout', at.x - 9, at.y);
}
