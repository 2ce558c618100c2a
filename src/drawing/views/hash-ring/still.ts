/** Draws the hash ring for a still image, with the nodes of interest highlighted. Pure. */
import type { HashRing, RingPicture } from '../../../nodes/placement/view';
import { formatNumber } from '../../text/format';
import { disc, flattenMarks, line, ORIGIN, outline, text, type Ink, type Mark } from '../../widgets/marks';
import { wrapText } from '../../widgets/text';
import { arcSegments } from '../../pens/marks-pen';
import { legendMarks, sentenceMarks, polyline, type LegendEntry, type ViewStill } from '../../stills/part';
import { activeClips } from '../../diagram/active-clips';
import { unreachableNodes } from '../../diagram/reachability';
import { FORMULA_SIZE, formulaMarks } from './formula';
import {
  angleOf,
  arcsOf,
  INNER_RADIUS,
  keyCoordinates,
  OUTER_RADIUS,
  coordinatesAt,
  type Point,
} from './geometry';
import { movedFrom, ownerOf, describeFormula, describeScheme, pickHighlight, type Highlight } from './model';

/** The radius of the whole drawing in the units of its geometry. */
const DRAWING_RADIUS = 234;
/** Up to this many points (virtual nodes) are drawn as discs with the number of their node. */
const MAX_NUMBERED_POINTS = 12;
const DISC_RADIUS = 9;
const BOLD = { size: 15, isBold: true };

function arcMarks({ points, pointOwners, ids }: RingPicture, highlight: Highlight, scale: number): Mark[] {
  if (!points || !pointOwners) return [];
  return arcsOf(points, pointOwners).map(({ owner, from, to }) => {
    const [start, end] = [angleOf(from) - Math.PI / 2, angleOf(to) - Math.PI / 2];
    const legs = [
      ...arcSegments(0, 0, OUTER_RADIUS * scale, start, end),
      ...arcSegments(0, 0, INNER_RADIUS * scale, end, start),
    ];
    const isHighlighted = highlight.nodes.includes(ids[owner] ?? '');
    return outline(
      legs,
      isHighlighted ? { fill: highlight.tone } : { fill: 'ink2', tint: 0.22 + ((owner * 3) % 7) * 0.07 },
    );
  });
}

function dotMarks(picture: RingPicture, highlight: Highlight, scale: number): Mark[] {
  const inkOf = (key: number): Ink =>
    movedFrom(picture, key) !== ''
      ? 'bad'
      : highlight.nodes.includes(ownerOf(picture, key))
        ? highlight.tone
        : 'acc';
  const keys = keyCoordinates(picture.positions).map((place, key) => ({ ...place, ink: inkOf(key) }));
  return [...new Set(keys.map(({ ink }) => ink))].map((fill) => ({
    is: 'dots',
    places: keys.flatMap(({ x, y, ink }) => (ink === fill ? [x * scale, y * scale] : [])),
    radius: 4.2 * scale,
    fill,
  }));
}

const numberOf = (id = ''): string => id.replace(/^\D+(?=\d)/, '');

function numberedDisc(at: Point, id?: string): Mark[] {
  const textStyle = { size: 12, ink: 'ground', isBold: true, align: 'middle' } as const;
  return [disc(at, DISC_RADIUS, { fill: 'ink' }), text(numberOf(id), at, textStyle)];
}

/** A tick across the ring for each point. A disc that would cover another moves further inside. */
function pointMarks({ points, pointOwners, ids }: RingPicture, scale: number): Mark[] {
  const placedDiscs: Point[] = [];
  const isFree = ({ x, y }: Point): boolean =>
    placedDiscs.every((one) => Math.hypot(one.x - x, one.y - y) > 2 * DISC_RADIUS);
  return [...(points ?? [])].flatMap((position, i, all) => {
    const [inner, outer] = [
      coordinatesAt(position, INNER_RADIUS * scale - 4),
      coordinatesAt(position, OUTER_RADIUS * scale),
    ];
    const stroke = polyline([inner.x, inner.y, outer.x, outer.y], {
      stroke: 'ink',
      thick: all.length > MAX_NUMBERED_POINTS ? 1 : 2,
    });
    const at = [1, 3]
      .map((step) => coordinatesAt(position, INNER_RADIUS * scale - step * DISC_RADIUS - 2))
      .find(isFree);
    if (all.length > MAX_NUMBERED_POINTS || !at) return [stroke];
    placedDiscs.push(at);
    return [stroke, ...numberedDisc(at, ids[pointOwners?.[i] ?? -1])];
  });
}

/** An arrow that shows the clockwise direction of a lookup. */
function directionMarks(scale: number): Mark[] {
  const [radius, half] = [INNER_RADIUS * scale - 28, 0.4];
  const [x, y] = [radius * Math.sin(half), -radius * Math.cos(half)];
  const paint = { stroke: 'ink2', thick: 2 } as const;
  return [
    line(arcSegments(0, 0, radius, -Math.PI / 2 - half, half - Math.PI / 2), paint),
    polyline([x - 5, y - 7, x, y, x - 9, y + 1], paint),
  ];
}

function legendItems({ points, pointOwners, ids }: RingPicture): LegendEntry[] {
  const first = ids[pointOwners?.[0] ?? -1] ?? '';
  const point =
    (points?.length ?? 0) > MAX_NUMBERED_POINTS
      ? {
          sign: [polyline([0, -7, 0, 7], { stroke: 'ink' })],
          says: 'a virtual node; it owns the arc before it',
        }
      : { sign: numberedDisc(ORIGIN, first), says: `the point of ${first}; it owns the arc before it` };
  return [point, { sign: [disc(ORIGIN, 3.5, { fill: 'acc' })], says: 'a key' }];
}

export const hashRingStill: ViewStill = (snapshot, width) => {
  const [router] = snapshot.pictures<HashRing>('hash-ring', null);
  if (!router?.picture) return null;
  const { picture } = router;
  const faults = activeClips(snapshot).map(({ input }) => input);
  const highlight = pickHighlight(picture, unreachableNodes(snapshot.summaries, faults, router.id));
  const [scale, showsFormula] = [width / 2 / DRAWING_RADIUS, !picture.points && highlight.tone !== 'bad'];
  // With few points, their discs are inside the ring and leave less width for the text.
  const maxWidth = (picture.points?.length ?? 0) > MAX_NUMBERED_POINTS ? width : 110;
  const lines = showsFormula
    ? describeFormula(picture).split('\n')
    : [formatNumber(highlight.count), ...highlight.lines.flatMap((one) => wrapText(one, maxWidth, BOLD))];
  const centreTextMarks = lines.map((one, i) => {
    const [y, isNumber] = [20 * (i - (lines.length - 1) / 2), !showsFormula && i === 0];
    const textStyle = {
      size: isNumber ? 32 : 15,
      ink: showsFormula ? 'ink' : highlight.tone,
      isBold: true,
      align: 'middle',
    } as const;
    return text(one, { x: 0, y: showsFormula ? y : y + (isNumber ? -6 : 4) }, textStyle);
  });
  const scheme = describeScheme(picture);
  const formula = formulaMarks(picture);
  const formulaTop = -10 * lines.length - 16 - (formula.length > 0 ? FORMULA_SIZE.height : 0);
  const [legend] = legendMarks(
    picture.points ? legendItems(picture) : [],
    { x: 6 - width / 2, y: DRAWING_RADIUS * scale },
    width - 6,
  );
  const [title] = sentenceMarks(
    scheme,
    { x: 0, y: picture.points ? -DRAWING_RADIUS * scale - 20 : formulaTop - 28 },
    width,
    {
      size: 13,
      align: 'middle',
    },
  );
  return {
    marks: [
      ...title,
      ...flattenMarks(formula, { x: -FORMULA_SIZE.width / 2, y: formulaTop }),
      ...arcMarks(picture, highlight, scale),
      ...(!picture.points
        ? []
        : [
            ...dotMarks(picture, highlight, scale),
            ...pointMarks(picture, scale),
            ...directionMarks(scale),
            ...legend,
          ]),
      ...centreTextMarks,
    ],
    says: [scheme, lines.join(' ')],
  };
};
