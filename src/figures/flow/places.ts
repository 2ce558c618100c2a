/** Where the nodes of a flow stand, and how they are drawn. */
import type { Box } from '../../drawing/geometry';
import {
  around,
  box,
  flattenMarks,
  text,
  type Ink,
  type Mark,
  type Paint,
} from '../../drawing/widgets/marks';
import { dimmed } from '../../drawing/widgets/dim';
import type { Input } from '../../kernel/shared/input';
import type { SimNode } from '../../kernel/world';
import { dialOf } from '../../run/cards/summaries';
import type { FlowPart, Place } from '../../scenario/lab/story-figure';
import { widthOf } from '../../drawing/text/text-width';
import { wordOfInput, wordOfSlow } from '../faults';
import { inkOf, viewOf } from '../readings';
import type { FigureRun } from '../run';
import { nodeLook } from '../../drawing/node-look';
import { lookMarks, ring, type Point } from './looks';
import { drawnRows, lineRows, naturalWidth, type Row, type Seen } from './rows';
import type { Inside } from './scene';

export interface Room {
  width: number;
  height: number;
  isPhone: boolean;
}

export interface Placed {
  place: Place;
  middle: Point;
  /** Its box or circle. */
  body: Box;
  /** With the rows below or above a circle. */
  outer: Box;
  rows: readonly (Row & Point)[];
}

const PAD = 10;
const GAP = 4;
const LEAST = { width: 96, phoneWidth: 72, height: 48 };
/** Between a node and the frame: room for its ring, and for the tag of a fault above it. */
const MARGIN = { x: 7, y: 11 };
const LABEL = { size: 15, isBold: true, ink: 'ink', align: 'middle' } as const;
const TAG = { size: 13, isBold: true, ink: 'on-acc', align: 'middle' } as const;

const diameterOf = ({ lines = [] }: Place): number => (lines.length > 2 ? 98 : 84);
const heightOf = (rows: readonly Row[]): number => rows.reduce((sum, { height }) => sum + height + GAP, -GAP);

function stack(rows: readonly Row[], x: number, top: number): (Row & Point)[] {
  return rows.map((row, i) => ({ ...row, x, y: top + heightOf(rows.slice(0, i)) + GAP }));
}

const within = (value: number, least: number, most: number): number =>
  Math.round(Math.max(least, Math.min(most, value)));

export function placeNode(part: FlowPart, place: Place, room: Room): Placed {
  const { id, label = id, at, isRound } = place;
  const least = room.isPhone ? LEAST.phoneWidth : LEAST.width;
  const natural = Math.max(least, 2 * PAD + Math.max(widthOf(label, LABEL), naturalWidth(place)));
  const width = (room.isPhone ? place.phoneWidth : undefined) ?? place.width ?? Math.ceil(natural);
  const inner = width - 2 * PAD;
  const head: Row = { height: 16, draw: () => [text(label, { x: inner / 2, y: 8 }, LABEL)] };
  const [texts, drawn] = [[head, ...lineRows(place, inner)], drawnRows(place, inner)];
  const [inBody, below] = isRound ? [texts, drawn] : [[...texts, ...drawn], []];
  const height = isRound ? diameterOf(place) : Math.max(LEAST.height, heightOf(inBody) + 2 * PAD + 2);
  const hanging = below.length > 0 ? heightOf(below) + PAD : 0;
  const above = place.hasRowsAbove ? hanging : 0;
  const outerWidth = isRound && hanging === 0 ? diameterOf(place) : width;
  const [x, y] = room.isPhone ? (place.phoneAt ?? (part.turnsOnPhone ? [at[1], at[0]] : at)) : at;
  const [halfX, halfY] = [outerWidth / 2 + MARGIN.x, height / 2 + MARGIN.y];
  const middle = {
    x: within(x * room.width, halfX, room.width - halfX),
    y: within(y * room.height, halfY + above, room.height - halfY - hanging + above),
  };
  const left = middle.x - inner / 2;
  return {
    place,
    middle,
    body: around(middle, isRound ? diameterOf(place) : width, height),
    outer: {
      ...around(middle, outerWidth, height),
      y: middle.y - height / 2 - above,
      height: height + hanging,
    },
    rows: [
      ...stack(inBody, left, middle.y - heightOf(inBody) / 2),
      ...stack(below, left, above > 0 ? middle.y - height / 2 - above : middle.y + height / 2 + PAD),
    ],
  };
}

function faultOf({ present, up, pauses, slow }: SimNode): 'down' | 'paused' | 'slow' | '' {
  if (!up) return present ? 'down' : '';
  if (pauses > 0) return 'paused';
  return slow > 1 ? 'slow' : '';
}

function hasRestarted({ session, fromUs }: FigureRun, { id, up, sinceUs }: SimNode): boolean {
  const isItsCrash = (input: Input): boolean => wordOfInput(input) === 'down' && input.target === id;
  return up && sinceUs > fromUs && session.branch.inputs.some(isItsCrash);
}

/** That of a fault which is over is hollow. */
function tagMarks(words: string, at: Point, isOver: boolean, ink: Ink = 'you'): Mark[] {
  const paint: Paint = isOver ? { fill: 'panel', stroke: ink, thick: 1 } : { fill: ink };
  return [
    box(around(at, widthOf(words, TAG) + 14, 16), 8, paint),
    text(words, at, isOver ? { ...TAG, ink } : TAG),
  ];
}

function gaugeOf({ session }: FigureRun, { gauge }: Place, seen: Omit<Seen, 'gauge'>): number | null {
  const dial = gauge === 'timer' ? dialOf(session.sim, seen.inside.nodes[0]) : null;
  const timer = dial && (dial.dueUs - session.playheadUs) / dial.spanUs;
  const share = typeof gauge === 'function' ? gauge(seen.node, seen.view) : timer;
  return share === null || Number.isNaN(share) ? null : Math.max(0, Math.min(1, share));
}

export function drawNode(run: FigureRun, { place, middle, body, rows }: Placed, inside: Inside): Mark[] {
  const view = viewOf(run);
  const known = { view, inside, node: view.node(place.id) };
  const seen = { ...known, gauge: gaugeOf(run, place, known) };
  const { isUp } = seen.node;
  const fault = faultOf(inside.nodes[0]);
  const colour = isUp ? place.colour?.(seen.node, view) : undefined;
  const ink = colour === undefined ? undefined : inkOf(colour);
  const radius = place.isRound ? diameterOf(place) / 2 : 12;
  const look = nodeLook(fault);
  const usual: Paint = isUp ? { stroke: 'link', thick: 1.25 } : { stroke: 'link', dash: [5, 5] };
  const border = ink ? { stroke: ink, thick: 2 } : (look.body ?? usual);
  const content = rows.flatMap((row) => {
    const drawn = flattenMarks(row.draw(seen), row);
    return (fault ? look.isDimmed : !isUp) && !row.isDurable ? dimmed(drawn) : drawn;
  });
  const marks: Mark[] = [box(body, radius, { fill: isUp ? 'raised' : 'panel', ...border })];
  if (ink) marks.push(box(body, radius, { fill: ink, tint: 0.12 }));
  if (place.isRound && seen.gauge) marks.push(ring(middle, radius + 4, seen.gauge, ink ?? 'ink3', 4));
  marks.push(...content);
  const top = { x: middle.x, y: body.y - 3 };
  const word = fault === 'slow' ? wordOfSlow(inside.nodes[0].slow) : fault;
  if (fault) marks.push(...tagMarks(word, top, false, look.label));
  else if (hasRestarted(run, inside.nodes[0])) marks.push(...tagMarks('restarted', top, true));
  const inset = place.isRound ? 12 : 3;
  const corner = { x: body.x + body.width - inset, y: body.y + inset };
  if (inside.timeout) marks.push(...lookMarks('timeout', corner, 9 * Math.min(1, 4 * inside.timeout.left)));
  return marks;
}
