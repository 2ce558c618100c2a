/** Turns a layout into what the message layer draws: a cable for each linked pair of nodes, a track for each link. */
import type { RunDescription } from '../../protocol/messages';
import type { Diagram } from '../layout/types';
import { trackOf, type Box, type Curve, type Track } from '../geometry';

/** A drawn link with both of its directions. */
export interface Cable {
  /** The ids of the nodes at its ends. */
  a: string;
  b: string;
  /** Curves that follow one another from `a` to `b`. */
  curves: readonly Curve[];
  /** The indices of the links from `a` to `b` and from `b` to `a`; −1 when there is none. */
  there: number;
  back: number;
  /** Both of its ends have many links. */
  isInMesh?: boolean;
}

export type Bundle = readonly [Cable, ...Cable[]];

export interface Scene {
  cables: Cable[];
  /** Cables that are drawn as one line, because they lead to members of one group. */
  bundles: Bundle[];
  /** The places where cards lie over the canvas. */
  covered?: readonly Box[];
  /** The links of expanded cards. Labelled items are drawn beside them, so their message dots are smaller. */
  labelled?: ReadonlySet<number>;
  /** The track of the messages of each link, by index, starting at the sender. */
  tracks: (Track | null)[];
}

/** The offset of each direction's messages from the middle of the cable. */
export const TRACK_OFFSET = 4;
/** A link is part of a mesh when one of its ends has this many links, and the other has more. */
const MESH_LINKS = 3;

/**
 * @param paths the curves of each link, starting at its sender; null for a link that is not drawn
 * @param groupOf the group of each node whose links end at its group
 */
export function makeScene(
  links: RunDescription['links'],
  paths: Diagram['ways'],
  groupOf: ReadonlyMap<string, string> = new Map(),
): Scene {
  const cables = new Map<string, Cable>();
  const sharedTracks = new Map<readonly Curve[], Track>();
  const tracks = links.map(({ from, to }, index) => {
    const curves = paths[index];
    if (!curves || curves.length === 0) return null;
    const existing = cables.get(`${to} ${from}`);
    if (existing) existing.back = index;
    else cables.set(`${from} ${to}`, { a: from, b: to, curves, there: index, back: -1 });
    const track = sharedTracks.get(curves) ?? trackOf(curves, TRACK_OFFSET);
    sharedTracks.set(curves, track);
    return track;
  });
  const allCables = [...cables.values()];
  const endsOf = ({ a, b }: Cable): string[] => [a, b].map((id) => groupOf.get(id) ?? id);
  const byEnds = new Map<string, [Cable, ...Cable[]]>();
  for (const cable of allCables) {
    const key = endsOf(cable).sort().join(' ');
    const existing = byEnds.get(key);
    if (existing) existing.push(cable);
    else byEnds.set(key, [cable]);
  }
  const bundles = [...byEnds.values()];
  const ends = bundles.flatMap(([cable]) => endsOf(cable));
  for (const [cable] of bundles) {
    const counts = endsOf(cable).map((end) => ends.filter((other) => other === end).length);
    if (Math.min(...counts) >= MESH_LINKS && Math.max(...counts) > MESH_LINKS) cable.isInMesh = true;
  }
  return { cables: allCables, bundles, tracks };
}

/** The room for the tag above a card that is not one of the user's servers. */
const TAG = { width: 120, height: 15 };

/**
 * The scene of a computed layout.
 * @param taggedIds the cards with a tag above them, which labels avoid
 */
export function sceneOf(
  links: RunDescription['links'],
  { ways: paths, cards, frames, lines, isSparse }: Diagram,
  taggedIds: readonly string[] = [],
): Scene {
  const grids = frames.filter(({ shape }) => shape !== 'ring');
  const covered = [...cards, ...grids.map((frame) => ({ ...frame, id: frame.group }))];
  const groups = covered.flatMap(({ id, nodes }) => nodes.map((node) => [node, id] as const));
  const expandedIds = cards.filter(({ level }) => level === 'opened').map(({ id }) => id);
  const labelled = links.flatMap(({ from, to }, i) =>
    expandedIds.includes(from) || expandedIds.includes(to) ? [i] : [],
  );
  const tags = cards
    .filter(({ id }) => taggedIds.includes(id))
    .map(({ x, y, width }) => ({ x: x + (width - TAG.width) / 2, y: y - TAG.height, ...TAG }));
  const scene = {
    ...makeScene(links, paths, new Map(groups)),
    covered: [...covered, ...tags],
    labelled: new Set(labelled),
  };
  if (!isSparse) return scene;
  const cables = scene.cables.filter(({ a, b }) =>
    lines.some(({ ends }) => ends.includes(a) && ends.includes(b)),
  );
  return { ...scene, cables, bundles: cables.map((cable) => [cable]) };
}

/**
 * One cable for each two cards, since those of a collapsed group lie on top of each other.
 * @param rank the first cable with the highest rank stands for the others
 */
export function pickCablesByCards(
  cables: readonly Cable[],
  cardOf: ReadonlyMap<string, string>,
  rank: (cable: Cable) => number,
): { cable: Cable; links: number[] }[] {
  const picked = new Map<string, { cable: Cable; rank: number; links: number[] }>();
  for (const cable of cables) {
    const [a, b] = [cardOf.get(cable.a), cardOf.get(cable.b)];
    if (a === undefined || b === undefined) continue;
    const [key, own] = [a < b ? `${a} ${b}` : `${b} ${a}`, rank(cable)];
    const known = picked.get(key) ?? { cable, rank: own, links: [] };
    known.links.push(cable.there, cable.back);
    picked.set(key, own > known.rank ? { ...known, cable, rank: own } : known);
  }
  return [...picked.values()];
}

/** The middle curve of a cable, which carries its label and fault marks. */
export function middleCurveOf({ curves }: Cable): Curve {
  const [first] = curves;
  if (!first) throw new Error('A cable has at least one curve.');
  return curves[curves.length >> 1] ?? first;
}
