/**
 * Draws a failure sketch (the few messages and node tags that explain why user code failed), and partitions as walls.
 * Pure.
 */
import type { Arrow, Sketch } from '../../../nodes/own-code/view';
import { boxesOverlap, type Box, type Point } from '../../../drawing/geometry';
import {
  around,
  box,
  disc,
  line,
  outline,
  text,
  type Ink,
  type PathSegment,
  type Mark,
  type TextStyle,
} from '../../../drawing/widgets/marks';
import { cross } from '../../../drawing/widgets/icons';
import { widthOf } from '../../../drawing/text/text-width';
import { middleOf } from '../../../drawing/layout/curves';
import type { Diagram } from '../../../drawing/layout/types';
import { SketchRouter, directPath, PILL_HEIGHT, type Path } from './router';
import { cheapest, containsPoint } from '../../../drawing/layout/boxes';
import {
  otherSideLabel,
  nodesCutOffBy,
  faultLabel,
  wallsAround,
  type Fault,
} from '../../../drawing/layout/walls';

const LABEL_STYLE: TextStyle = { isBold: true, align: 'middle' };
/** A narrower diagram has no room for the messages that were correct. */
const NARROW_WIDTH = 500;
const NOTE_HEIGHT = 18;
/** With more arrows than this only the first is labelled, and in a grid layout they ignore obstacles. */
const MAX_LABELLED_ARROWS = 12;
const TAG_GAP = 3;

/** The part of a sketch that has happened by an event. */
export function sketchUpTo(sketch: Sketch, event: number): Sketch {
  const isPast = ({ since }: { since: number }): boolean => since <= event;
  return { ...sketch, arrows: sketch.arrows.filter(isPast), tags: sketch.tags.filter(isPast) };
}

const inkOf = ({ isWrong }: { isWrong?: boolean }): Ink => (isWrong ? 'bad' : 'acc');
const segmentsOf = (path: Path): PathSegment[] => path.map(({ x, y }) => [x, y]);

/** Where an undelivered message stops: at the partition wall that dropped it, or else three quarters of the way. */
function endOf({ fate }: Arrow, path: Path, walls: readonly Box[]): Point | undefined {
  const last = path.at(-1);
  if (!fate || !last) return undefined;
  const atWall = path.findLast((point) =>
    walls.some((wall) => containsPoint(wall, point) !== containsPoint(wall, last)),
  );
  return (fate === 'lost' ? atWall : undefined) ?? path[Math.floor(0.75 * path.length)];
}

function arrowhead(path: Path, fill: Ink, size: number): Mark[] {
  const [tip, before] = [path.at(-1), path.at(-3) ?? path[0]];
  if (!tip || !before) return [];
  const heading = Math.atan2(tip.y - before.y, tip.x - before.x);
  const wing = (turn: number): PathSegment => [
    tip.x - size * Math.cos(heading + turn),
    tip.y - size * Math.sin(heading + turn),
  ];
  return [outline([wing(-0.42), [tip.x, tip.y], wing(0.42)], { fill })];
}

function pathMarks(arrow: Arrow, path: Path, end: Point | undefined, thick: number): Mark[] {
  const travelled = end ? path.slice(0, path.indexOf(end) + 1) : path;
  const [stroke, size, rest] = [inkOf(arrow), 5 + 2.5 * thick, path.slice(travelled.length - 1)];
  return [
    ...(end ? [line(segmentsOf(rest), { stroke: 'ink3', dash: [3, 5] })] : []),
    line(segmentsOf(travelled.slice(arrow.isMutual ? 1 : 0, Math.max(1, travelled.length - 1))), {
      stroke,
      thick,
    }),
    ...(arrow.isMutual ? arrowhead(travelled.toReversed(), stroke, size) : []),
    ...(end && arrow.fate === 'lost'
      ? [...arrowhead(rest, 'ink3', 8), disc(end, 11, { fill: 'ground' }), ...cross(end, 8, stroke)]
      : arrowhead(travelled, stroke, size)),
  ];
}

function pill(words: string, at: Point, fill: Ink, size = 13): Mark[] {
  const textStyle: TextStyle = { ...LABEL_STYLE, size, ink: 'on-acc' };
  return [
    box(around(at, widthOf(words, textStyle) + 18, size + 11), PILL_HEIGHT, { fill }),
    text(words, at, textStyle),
  ];
}

/** Text on an opaque background, so that no line runs through it. */
function textOnBackground(words: string, at: Point, ink: Ink): Mark[] {
  return [
    box(around(at, widthOf(words, LABEL_STYLE) + 4, NOTE_HEIGHT), 4, { fill: 'ground' }),
    text(words, at, { ...LABEL_STYLE, ink }),
  ];
}

const sizeOf = ({ label, note = '' }: Arrow) => ({
  width: Math.max(widthOf(label, LABEL_STYLE) + 18, widthOf(note, LABEL_STYLE) + 4),
  height: PILL_HEIGHT + (note ? NOTE_HEIGHT : 0),
});

function labelMarks(arrow: Arrow, at: Box): Mark[] {
  const { x } = middleOf(at);
  return [
    ...pill(arrow.label, { x, y: at.y + PILL_HEIGHT / 2 }, inkOf(arrow)),
    ...(arrow.note && at.height > PILL_HEIGHT
      ? textOnBackground(arrow.note, { x, y: at.y + PILL_HEIGHT + NOTE_HEIGHT / 2 }, inkOf(arrow))
      : []),
  ];
}

function drawArrows(
  arrows: readonly Arrow[],
  { cards, isSparse }: Diagram,
  router: SketchRouter,
  walls: readonly Box[],
) {
  const drawn = { lines: [] as Mark[], words: [] as Mark[], heads: [] as Box[], cost: 0 };
  for (const [i, arrow] of arrows.entries()) {
    const [a, b] = [arrow.from, arrow.to].map((id) => cards.find(({ nodes }) => nodes.includes(id)));
    if (!a || !b || a === b) continue;
    const isUnlabelled = arrows.length > MAX_LABELLED_ARROWS && i > 0;
    const route = (one: Arrow) =>
      router.route(a, b, one.label && !isUnlabelled ? sizeOf(one) : null, (path) =>
        endOf(arrow, path, walls),
      );
    const withNote = isSparse && arrows.length > MAX_LABELLED_ARROWS ? undefined : route(arrow);
    const routed = withNote && !withNote.box && arrow.note ? route({ ...arrow, note: '' }) : withNote;
    const path = routed?.path ?? directPath(a, b);
    const end = endOf(arrow, path, walls);
    const label =
      routed?.box ?? (routed || isUnlabelled ? undefined : router.placeOnPath(path, sizeOf(arrow), end)?.box);
    if (routed) router.reserve(label, path);
    if (end) router.reserve(around(end, 20));
    drawn.heads.push(...path.slice(-2, -1).map((tip) => around(tip, 16)));
    drawn.cost += (withNote?.cost ?? 0) * (arrow.isWrong ? 2 : 1);
    drawn.lines.push(
      ...pathMarks(arrow, path, end, (arrow.isWrong ? 3 : 2) / (isUnlabelled || !arrow.label ? 2 : 1)),
    );
    if (label) drawn.words.push(...labelMarks(arrow, label));
  }
  return drawn;
}

/** The tags of one node stand below each other, in their order. Where that does not fit, the last ones get the room. */
function placeTags(tags: Sketch['tags'], cards: readonly Box[], router: SketchRouter, size: number) {
  const height = size + 11;
  const widths = tags.map(({ says }) => widthOf(says, { ...LABEL_STYLE, size }) + 18);
  const stack = router.placeBeside(cards, {
    width: Math.max(...widths),
    height: tags.length * (height + TAG_GAP) - TAG_GAP,
  });
  const boxes = stack
    ? tags.map((_, i) => ({ ...stack, y: stack.y + i * (height + TAG_GAP), height }))
    : tags
        .flatMap(() => router.placeBeside(cards, { width: Math.max(...widths), height }) ?? [])
        .sort((a, b) => a.y - b.y);
  return tags.map((tag, i) => {
    const at = boxes.at(i - tags.length);
    return { at, marks: at ? pill(tag.says, middleOf(at), inkOf(tag), size) : [] };
  });
}

export function drawSketch(diagram: Diagram, sketch: Sketch | null, faults: readonly Fault[]) {
  const { cards } = diagram;
  const { arrows: allArrows = [], tags = [] } = sketch ?? {};
  const isNarrow = diagram.width < NARROW_WIDTH;
  const isCramped = isNarrow && !diagram.isSparse && allArrows.length > 3;
  const arrows = allArrows.filter(({ isWrong, note }) => !isCramped || isWrong === true || note);
  const cardsOf = (id: string) => cards.filter(({ nodes }) => nodes.includes(id));
  const walls = faults
    .filter(
      ({ input }, i) =>
        i ===
        faults.findLastIndex((one) => one.input.target === input.target && one.input.action === input.action),
    )
    .map((fault) => ({ fault, boxes: wallsAround(nodesCutOffBy(fault.input), diagram) }));
  const wallBoxes = walls.flatMap(({ boxes }) => boxes);
  const attempt = (order: readonly Arrow[], arrowsFirst = false) => {
    const router = new SketchRouter(diagram, cards, wallBoxes);
    const earlyArrows = arrowsFirst ? drawArrows(order, diagram, router, wallBoxes) : null;
    for (const head of earlyArrows?.heads ?? []) router.reserve(head);
    const faultLabels = walls.map(({ fault, boxes }) => {
      const words = faultLabel(fault, otherSideLabel(fault.input, diagram));
      const at = router.placeBeside(boxes.length > 0 ? boxes : cardsOf(fault.input.target), {
        width: widthOf(words, LABEL_STYLE) + 4,
        height: NOTE_HEIGHT,
      });
      return at ? textOnBackground(words, middleOf(at), 'you') : [];
    });
    const placedTags = [...new Set(tags.map(({ node }) => node))].flatMap((id) =>
      placeTags(
        tags.filter(({ node }) => node === id),
        cardsOf(id),
        router,
        isNarrow ? 13 : 16,
      ),
    );
    const tagMarks = placedTags.map(({ marks }) => marks);
    const { lines, words, heads, cost } = earlyArrows ?? drawArrows(order, diagram, router, wallBoxes);
    const hiddenHeads = heads.filter((head) => placedTags.some(({ at }) => at && boxesOverlap(at, head)));
    return {
      marks: [...lines, ...faultLabels.flat(), ...tagMarks.flat(), ...words],
      cost:
        cost +
        (earlyArrows ? 50 : 0) +
        2_000 * hiddenHeads.length +
        5_000 * [...faultLabels, ...tagMarks].filter((one) => one.length === 0).length,
    };
  };
  // The first arrow gets the best route, so with few arrows each is tried first.
  const rotations =
    arrows.length > MAX_LABELLED_ARROWS / 3
      ? []
      : arrows.map((_, i) => [...arrows.slice(i), ...arrows.slice(0, i)]);
  const best = cheapest([
    ...[arrows, ...rotations.slice(1)].map((order) => attempt(order)),
    ...rotations.map((order) => attempt(order, true)),
  ]);
  const lines = wallBoxes.map((wall) => box(wall, 22, { stroke: 'you', thick: 2.5, dash: [9, 7] }));
  return { walls, marks: [...lines, ...(best?.marks ?? [])] };
}

/** The text alternative of a sketch, for screen readers. */
export function describeSketch({ arrows, tags }: Sketch, faults: readonly Fault[]): string {
  return [
    'What led to the failure',
    ...faults.map((fault) => `${fault.input.target}: ${faultLabel(fault)}`),
    ...tags.map(({ node, says }) => `${node}: ${says}`),
    ...arrows
      .filter(({ label }) => label)
      .slice(0, MAX_LABELLED_ARROWS)
      .map(({ from, to, label, note, fate }) =>
        [`${from} to ${to}: ${label}`, note ?? fate ?? []].flat().join(', '),
      ),
  ].join('. ');
}
