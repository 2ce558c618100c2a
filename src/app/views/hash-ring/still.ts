/** Draws the hash ring for a still image, with the nodes of interest highlighted. Pure. */
import type { HashRing, RingPicture } from '../../../nodes/placement/view';
import { formatNumber } from '../../../ui/format';
import { disc, line, ORIGIN, outline, text, type Ink, type Mark } from '../../diagram/widgets/marks';
import { broken } from '../../diagram/widgets/type';
import { arcLegs } from '../../diagram/still/marks-pen';
import { keyMarks, sentenceMarks, through, type Key, type ViewStill } from '../../diagram/still/part';
import { activeClips } from '../../state/run/active-faults';
import { outOfReach } from '../cluster/reach';
import { angleOf, arcsOf, INNER, keyPlaces, OUTER, placeAt, type Place } from './geometry';
import { movedFrom, ownerOf, sayFormula, sayScheme, spotOf, type Spot } from './picture';

/** The radius of the whole drawing in the units of its geometry. */
const REACH = 234;
/** Up to this many points (virtual nodes) are drawn as discs with the number of their node. */
const FEW = 12;
const DISC = 9;
const BOLD = { size: 15, isBold: true };
const RULE = 'A key belongs to the next point clockwise';

function arcMarks({ points, pointOwners, ids }: RingPicture, spot: Spot, scale: number): Mark[] {
  if (!points || !pointOwners)
    return [INNER, OUTER].map((radius) => disc(ORIGIN, radius * scale, { stroke: 'you', dash: [5, 5] }));
  return arcsOf(points, pointOwners).map(({ owner, from, to }) => {
    const [start, end] = [angleOf(from) - Math.PI / 2, angleOf(to) - Math.PI / 2];
    const legs = [...arcLegs(0, 0, OUTER * scale, start, end), ...arcLegs(0, 0, INNER * scale, end, start)];
    const isSpotted = spot.nodes.includes(ids[owner] ?? '');
    return outline(
      legs,
      isSpotted ? { fill: spot.tone } : { fill: 'ink2', tint: 0.22 + ((owner * 3) % 7) * 0.07 },
    );
  });
}

function dotMarks(picture: RingPicture, spot: Spot, scale: number): Mark[] {
  const inkOf = (key: number): Ink =>
    movedFrom(picture, key) !== '' ? 'bad' : spot.nodes.includes(ownerOf(picture, key)) ? spot.tone : 'acc';
  const keys = keyPlaces(picture.positions).map((place, key) => ({ ...place, ink: inkOf(key) }));
  return [...new Set(keys.map(({ ink }) => ink))].map((fill) => ({
    is: 'dots',
    places: keys.flatMap(({ x, y, ink }) => (ink === fill ? [x * scale, y * scale] : [])),
    radius: 4.2 * scale,
    fill,
  }));
}

const numberOf = (id = ''): string => id.replace(/^\D+(?=\d)/, '');

function numbered(at: Place, id?: string): Mark[] {
  const type = { size: 12, ink: 'ground', isBold: true, align: 'middle' } as const;
  return [disc(at, DISC, { fill: 'ink' }), text(numberOf(id), at, type)];
}

/** A tick across the ring for each point. A disc that would cover another moves further inside. */
function pointMarks({ points, pointOwners, ids }: RingPicture, scale: number): Mark[] {
  const taken: Place[] = [];
  const isFree = ({ x, y }: Place): boolean =>
    taken.every((one) => Math.hypot(one.x - x, one.y - y) > 2 * DISC);
  return [...(points ?? [])].flatMap((position, i, all) => {
    const [inner, outer] = [placeAt(position, INNER * scale - 4), placeAt(position, OUTER * scale)];
    const stroke = through([inner.x, inner.y, outer.x, outer.y], {
      stroke: 'ink',
      thick: all.length > FEW ? 1 : 2,
    });
    const at = [1, 3].map((step) => placeAt(position, INNER * scale - step * DISC - 2)).find(isFree);
    if (all.length > FEW || !at) return [stroke];
    taken.push(at);
    return [stroke, ...numbered(at, ids[pointOwners?.[i] ?? -1])];
  });
}

/** An arrow that shows the clockwise direction of a lookup. */
function wayMarks(scale: number): Mark[] {
  const [radius, half] = [INNER * scale - 28, 0.4];
  const [x, y] = [radius * Math.sin(half), -radius * Math.cos(half)];
  const paint = { stroke: 'ink2', thick: 2 } as const;
  return [
    line(arcLegs(0, 0, radius, -Math.PI / 2 - half, half - Math.PI / 2), paint),
    through([x - 5, y - 7, x, y, x - 9, y + 1], paint),
  ];
}

function keysOf({ points, pointOwners, ids }: RingPicture): Key[] {
  const first = ids[pointOwners?.[0] ?? -1] ?? '';
  const point =
    (points?.length ?? 0) > FEW
      ? {
          sign: [through([0, -7, 0, 7], { stroke: 'ink' })],
          says: 'a point of a node; it owns the part before it',
        }
      : { sign: numbered(ORIGIN, first), says: `the point of ${first}; it owns the part before it` };
  return [point, { sign: [disc(ORIGIN, 3.5, { fill: 'acc' })], says: 'a key' }];
}

export const hashRingStill: ViewStill = (sight, width) => {
  const [router] = sight.pictures<HashRing>('hash-ring', null);
  if (!router?.picture) return null;
  const { picture } = router;
  const faults = activeClips(sight).map(({ input }) => input);
  const spot = spotOf(picture, outOfReach(sight.summaries, faults, router.id));
  const [scale, isOff] = [width / 2 / REACH, !picture.points && spot.tone !== 'bad'];
  // With few points, their discs are inside the ring and leave less width for the text.
  const room = (picture.points?.length ?? 0) > FEW ? width : 110;
  const lines = isOff
    ? sayFormula(picture).split('\n')
    : [formatNumber(spot.count), ...spot.lines.flatMap((one) => broken(one, room, BOLD))];
  const words = lines.map((one, i) => {
    const [y, isNumber] = [20 * (i - (lines.length - 1) / 2), !isOff && i === 0];
    const type = {
      size: isNumber ? 32 : 15,
      ink: isOff ? 'you' : spot.tone,
      isBold: true,
      align: 'middle',
    } as const;
    return text(one, { x: 0, y: isOff ? y : y + (isNumber ? -6 : 4) }, type);
  });
  const scheme = picture.points ? RULE : sayScheme(picture);
  const [key] = keyMarks(
    picture.points ? keysOf(picture) : [],
    { x: 6 - width / 2, y: REACH * scale },
    width - 6,
  );
  const [title] = sentenceMarks(scheme, { x: 0, y: -(isOff ? OUTER + 16 : REACH) * scale - 20 }, width, {
    size: 13,
    align: 'middle',
  });
  return {
    marks: [
      ...title,
      ...arcMarks(picture, spot, scale),
      ...(isOff
        ? []
        : [...dotMarks(picture, spot, scale), ...pointMarks(picture, scale), ...wayMarks(scale), ...key]),
      ...words,
    ],
    says: [scheme, lines.join(' ')],
  };
};
