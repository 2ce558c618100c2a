/** The ring in a still picture. The parts of the nodes that matter stand out. Pure. */
import type { HashRing, RingPicture } from '../../../nodes/placement/shown';
import { formatNumber } from '../../../ui/format';
import { disc, ORIGIN, outline, text, type Ink, type Mark } from '../../diagram/instruments/marks';
import { arcLegs } from '../../diagram/still/marks-pen';
import { sentenceMarks, type ViewStill } from '../../diagram/still/part';
import { openClips } from '../../state/run/open-clips';
import { outOfReach } from '../cluster/reach';
import { angleOf, arcsOf, INNER, keyPlaces, OUTER } from './geometry';
import { movedFrom, ownerOf, sayFormula, sayScheme, spotOf, type Spot } from './picture';

/** The radius of the whole drawing in the units of its geometry. */
const REACH = 234;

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

function keyMarks(picture: RingPicture, spot: Spot, scale: number): Mark[] {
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

export const hashRingStill: ViewStill = (sight, width) => {
  const [router] = sight.pictures<HashRing>('hash-ring', null);
  if (!router?.picture) return null;
  const { picture } = router;
  const faults = openClips(sight).map(({ input }) => input);
  const spot = spotOf(picture, outOfReach(sight.faces, faults, router.id));
  const [scale, isOff] = [width / 2 / REACH, !picture.points && spot.tone !== 'bad'];
  const lines = isOff ? sayFormula(picture).split('\n') : [formatNumber(spot.count), ...spot.lines];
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
  const [title] = sentenceMarks(
    sayScheme(picture),
    { x: 0, y: -(isOff ? OUTER + 16 : REACH) * scale - 20 },
    width,
    {
      size: 13,
      align: 'middle',
    },
  );
  return {
    marks: [
      ...title,
      ...arcMarks(picture, spot, scale),
      ...(isOff ? [] : keyMarks(picture, spot, scale)),
      ...words,
    ],
    says: [sayScheme(picture), lines.join(' ')],
  };
};
