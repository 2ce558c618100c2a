/** Draws on the streams of the `shares` form what the choice of each callee depends on. */
import type { Box, Point } from '../../geometry';
import { box, disc, line, text, type Ink, type Mark, type PathSegment, type TextStyle } from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

type Criterion = NonNullable<
  Extract<WidgetData<'attempts'>, { form: 'shares' }>['rows'][number]['criterion']
>;
type Of<N extends Criterion['is']> = Extract<Criterion, { is: N }>;

/** A criterion, and the part of its stream that it may cover. */
export interface Track extends Box {
  criterion: Criterion;
  ink: Ink;
}

export const TRACK_HEIGHT = 34;
const SMALL: TextStyle = { size: 12, ink: 'ink' };
const PAD = 6;
const MIN_TURN_PITCH = 14;
const MIN_CLIENT_WIDTH = 62;
const MAX_WEIGHT_BLOCKS = 6;

const duration = (ms: number): string =>
  ms < 999.5 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;

/** The value that `duration` shows, so that a reader can check a product. */
const roundedMs = (ms: number): number =>
  ms < 999.5 ? Math.round(ms) : 1000 * Number((ms / 1000).toFixed(1));

/** A criterion in words, from the longest wording to the shortest. */
export function criterionWords(criterion: Criterion, isFast = false): string[] {
  switch (criterion.is) {
    case 'turns':
      return criterion.weight === undefined ? [] : [`weight ${criterion.weight}`];
    case 'clients':
      return criterion.clients.length > 0
        ? [criterion.clients.map(({ client }) => `client ${client}`).join(', ')]
        : [];
    case 'load': {
      const { load, limit, isDrawn } = criterion;
      // The pair changes with each request. While the run plays fast, only the outline marks it.
      if (isDrawn && !isFast) return [`drawn: ${load} in flight`, `drawn: ${load}`];
      if (limit === undefined) return [`${load} in flight`];
      // The bound falls with the mean load, so the load can exceed it.
      return [`${load} in flight, bound ${limit}`, `load ${load}/${limit}`, `${load}/${limit}`];
    }
    case 'latency': {
      const { latencyMs, requests } = criterion;
      if (latencyMs === null) return ['no response yet', 'unknown'];
      const product = `${duration(latencyMs)} × ${requests}`;
      return [`${product} ≈ ${duration(roundedMs(latencyMs) * requests)}`, product];
    }
  }
}

/** Numbers consecutive requests, and joins them across the streams. */
function turnMarks(tracks: readonly Track[]): Mark[] {
  const all = tracks
    .flatMap((track) =>
      track.criterion.is === 'turns' ? track.criterion.turns.map((turn) => ({ turn, track })) : [],
    )
    .sort((a, b) => a.turn - b.turn);
  const width = Math.min(...tracks.map((track) => track.width));
  const pitch = Math.max(MIN_TURN_PITCH, width / Math.max(10, all.length));
  const shown = all
    .filter(({ turn }) => (turn + 1) * pitch <= width + 1)
    .map(({ turn, track: { x, y, height, ink } }) => ({
      turn,
      ink,
      x: x + (turn + 0.5) * pitch,
      y: y + height / 2,
    }));
  if (shown.length === 0) return [];
  return [
    line(
      shown.map(({ x, y }): PathSegment => [x, y]),
      { stroke: 'line2' },
    ),
    ...shown.map((one) => disc(one, 9, { fill: one.ink })),
    ...shown.map((one) =>
      text(String(one.turn + 1), one, { size: 12, ink: 'on-acc', isBold: true, align: 'middle' }),
    ),
  ];
}

/** A block for each unit of weight, and the weight in words, to the left of a point. */
export function weightMarks(weight: number, { x, y }: Point): Mark[] {
  const blocks = weight <= MAX_WEIGHT_BLOCKS ? weight : 0;
  return [
    ...Array.from({ length: blocks }, (_, i) =>
      box({ x: x - 12 * (i + 1), y: y - 5, width: 10, height: 10 }, 2, { fill: 'ink' }),
    ),
    text(`weight ${weight}`, { x: x - 12 * blocks - 4, y }, { ...SMALL, isBold: true, align: 'end' }),
  ];
}

/** The length of a criterion's bar, in requests or in milliseconds. */
function lengthOf(criterion: Criterion): number {
  if (criterion.is === 'load') return Math.max(criterion.load, criterion.limit ?? 12);
  return criterion.is === 'latency' ? (criterion.latencyMs ?? 0) * criterion.requests : 0;
}

/** A bar with a segment for each request. With a latency, that is the length of a segment. */
function barMarks(track: Track, criterion: Of<'load' | 'latency'>, longest: number, isFast: boolean): Mark[] {
  const [x, y, width] = [track.x + PAD, track.y + track.height - 13, track.width - 2 * PAD];
  const [count, unit, limit] =
    criterion.is === 'load'
      ? [criterion.load, 1, criterion.limit]
      : [criterion.requests, criterion.latencyMs ?? 0];
  const pitch = (unit * width) / (longest || 1);
  const accent = criterion.isBest ? 'ok' : count >= (limit ?? Infinity) ? 'warn' : undefined;
  const isDrawn = criterion.is === 'load' && criterion.isDrawn;
  const [segments, segmentWidth] = pitch >= 4 ? [count, pitch - 1.5] : [1, count * pitch];
  return [
    box(track, 6, { fill: 'panel', stroke: accent ?? (isDrawn ? 'ink' : 'line2') }),
    ...Array.from({ length: segments }, (_, i) =>
      box({ x: x + i * pitch, y, width: segmentWidth, height: 9 }, criterion.is === 'load' ? 4 : 0, {
        fill: track.ink,
      }),
    ),
    ...(limit === undefined
      ? []
      : [box({ x: x + limit * pitch, y: y - 2, width: 2, height: 13 }, 0, { fill: 'ink' })]),
    ...(track.height < TRACK_HEIGHT
      ? []
      : fitText(criterionWords(criterion, isFast), { x, y: track.y + 11 }, width + 3, {
          ...SMALL,
          ink: accent ?? 'ink',
        })),
  ];
}

function clientMarks({ x: left, y, width, height, ink }: Track, { clients }: Of<'clients'>): Mark[] {
  const count = Math.max(1, Math.floor(width / MIN_CLIENT_WIDTH));
  const pitch = Math.min(1.5 * MIN_CLIENT_WIDTH, width / count);
  return clients.slice(0, count).flatMap(({ client, requests, from }, i): Mark[] => {
    const [x, room] = [left + i * pitch + PAD, pitch - 2 * PAD];
    const places = Array.from({ length: Math.min(requests, Math.floor(room / 8)) }, (_, n) => [
      x + 3 + 8 * n,
      y + 25,
    ]).flat();
    const below: Mark[] =
      from === undefined
        ? [{ is: 'dots', places, radius: 3, fill: ink }]
        : fitText([`from ${from}`, 'moved'], { x, y: y + 24 }, room, { ...SMALL, ink: 'warn' });
    return [
      box({ x: x - PAD, y, width: pitch - 3, height }, 6, {
        fill: 'panel',
        stroke: from === undefined ? ink : 'warn',
      }),
      ...fitText([`client ${client}`, `#${client}`], { x, y: y + 11 }, room, SMALL),
      ...(height < TRACK_HEIGHT ? [] : below),
    ];
  });
}

export function criteriaMarks(tracks: readonly Track[], isFast: boolean): Mark[] {
  const longest = Math.max(...tracks.map(({ criterion }) => lengthOf(criterion)));
  return [
    ...turnMarks(tracks),
    ...tracks.flatMap((track) => {
      const { criterion } = track;
      if (criterion.is === 'turns') return [];
      return criterion.is === 'clients'
        ? clientMarks(track, criterion)
        : barMarks(track, criterion, longest, isFast);
    }),
  ];
}
