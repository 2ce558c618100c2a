/**
 * Computes the positions of cards, ports and links in the builder. Cards are arranged in lanes, which are columns, or
 * rows on a phone. The layout is computed with x along the request path and y across it, and is transposed for a phone.
 */
import { widthOf } from '../../../drawing/text/text-width';
import { cardOf, type DrawnCard } from '../../../scenario/cards/cards';
import { noteOf } from '../../../builder/edits';
import { specOf, type Kinds } from '../../../builder/kinds';
import { lanesOf, type Spot } from '../../../builder/lanes';
import { drawnLinks, portsOf, type DrawnLink, type DrawnPort } from '../../../builder/links';
import { zonesOf } from '../../../builder/members';
import { COUNT, type Scenario } from '../../../scenario/system/types';
import { counted } from '../../../scenario/text/wording';
import type { Box, Point } from '../../../drawing/geometry';
import { nameWidth } from '../../../drawing/layout/sizes';
import { headlineOf } from './headline';
import { labelSize, labelsOf, linesOf } from './link-labels';
import { formatPath, neededWidthOf, pathOf, placesInGap } from './link-paths';
import { breadthOf, extentOf, planRoutes, type Connection } from './routing';

export interface PlacedPort extends Point, DrawnPort {
  /** A link is attached to the port. */
  isUsed: boolean;
}

export interface PlacedCard extends Box {
  card: DrawnCard;
  lane: number;
  /** Where links end. Clients have none. */
  inlet: PlacedPort | null;
  ports: readonly PlacedPort[];
  /** Its partitions, zones, operations and note. */
  remarks: readonly string[];
}

export interface Layout {
  cards: readonly PlacedCard[];
  links: readonly { link: DrawnLink; path: string; middle: Point }[];
  width: number;
  height: number;
  /** Lanes are rows instead of columns, as on a phone. */
  isTurned: boolean;
  /** Cards are narrow and show less. This is tried before the diagram is scaled down. */
  isSlim: boolean;
  /** The former positions of cards that were merged into another card, each with a note. */
  vacated?: readonly (Box & { says: string })[];
}

type PlacedCards = Omit<Layout, 'links' | 'width' | 'height'>;

const [MARGIN, CARD_GAP, FIRST_PORT_Y, PORT_STEP, REMARK_HEIGHT] = [28, 32, 84, 28, 20];
/** Scaling down to this factor is not noticeable, so it is preferred to slim cards. */
const UNNOTICEABLE_SCALE = 0.92;
/** The smallest scale. A diagram that still does not fit scrolls. */
export const MIN_READABLE_SCALE = 0.72;
/** The gap between lanes: its minimum, its maximum, and its size on a phone. Its links can need more. */
const LANE_GAP = { least: 44, most: 112, turned: 56 };
const MIN_CARD_SIZE = { width: 156, slim: 108, height: 112 };
/** The extra height of a slim card, whose − and + buttons have a row of their own. */
const STEPPER_HEIGHT = 14;

/** Swaps the axes if `isTurned`. It is its own inverse. */
function transposeIf<T extends Point>(isTurned: boolean, one: T & Partial<Box>): T {
  return isTurned ? { ...one, x: one.y, y: one.x, width: one.height, height: one.width } : one;
}

/** Computes the size and the ports of a card, placed at the origin. */
function measureCard(
  kinds: Kinds,
  scenario: Scenario,
  card: DrawnCard,
  isTurned: boolean,
  isSlim: boolean,
): Omit<PlacedCard, 'lane'> {
  const links = drawnLinks(kinds, scenario);
  const [incoming, outPorts] = [links.filter(({ to }) => to === card.name), portsOf(kinds, scenario, card)];
  const { takes, isSource } = specOf(kinds, card.front);
  const isEventFed = incoming.length > 0 ? incoming.every(({ reversed }) => reversed) : card.part?.isFed;
  const type = isEventFed ? 'events' : (takes ?? 'own');
  const hasInlet = incoming.length > 0 || takes !== undefined || (!card.part && !isSource);
  const zones = zonesOf(card);
  const partitions = Number(card.front.params?.partitions ?? 0);
  const remarks = [
    partitions > 0 ? counted(partitions, 'partition') : '',
    zones.length > 0 ? `${zones.length > 1 ? 'zones' : 'zone'} ${zones.join(', ')}` : '',
    Object.keys(card.front.operations ?? {}).join(', '),
    noteOf(card),
  ].filter((text) => text !== '');
  const labels = outPorts.map(({ title }) => widthOf(title, { size: 12, isBold: true }));
  const portsWidth = isTurned
    ? (Math.max(0, ...labels) + 4) * outPorts.length
    : Math.max(0, (labels[0] ?? 0) + (takes && !isSlim ? 56 : 0), ...labels) + 40;
  const { number, unit, param } = headlineOf(kinds, card);
  // Beside the count stand its − and + buttons, except on a slim card.
  const headlineWidth =
    widthOf(number, { size: 23, isBold: true }) +
    widthOf(` ${unit}`) +
    (param === COUNT && !isSlim ? 70 : 28);
  const width = Math.ceil(
    Math.max(
      isSlim ? MIN_CARD_SIZE.slim : MIN_CARD_SIZE.width,
      nameWidth(card.name) + 48,
      portsWidth,
      headlineWidth,
    ),
  );
  const height =
    (isTurned
      ? MIN_CARD_SIZE.height - 8
      : MIN_CARD_SIZE.height + Math.max(0, outPorts.length - 1) * PORT_STEP) +
    (isSlim && !isTurned ? STEPPER_HEIGHT : 0) +
    remarks.length * REMARK_HEIGHT;
  const ports = outPorts.map((port, i) => ({
    ...port,
    ...(isTurned
      ? { x: (width * (i + 0.5)) / outPorts.length, y: height }
      : { x: width, y: FIRST_PORT_Y + i * PORT_STEP }),
    isUsed: links.some((link) => link.from === card.name && link.port === port.id),
  }));
  const inletPoint = isTurned ? { x: width / 2, y: 0 } : { x: 0, y: FIRST_PORT_Y };
  const inlet: PlacedPort = {
    ...inletPoint,
    id: '',
    type,
    title: type === 'own' ? '' : type,
    required: false,
    isUsed: incoming.length > 0,
  };
  return { card, x: 0, y: 0, width, height, ports, remarks, inlet: hasInlet ? inlet : null };
}

export const pointOf = (card: Box, port: Point | null | undefined): Point => ({
  x: card.x + (port?.x ?? 0),
  y: card.y + (port?.y ?? 0),
});

function lanesIn({ cards, isTurned }: Pick<Layout, 'cards' | 'isTurned'>): Box[][] {
  const lanes: Box[][] = [];
  for (const card of cards) (lanes[card.lane] ??= []).push(transposeIf(isTurned, card));
  return lanes;
}

/** The routes of the links, before transposing. They depend on the heights of the cards, but not on the gaps. */
function routesOf(kinds: Kinds, scenario: Scenario, { cards, isTurned }: PlacedCards) {
  const byName = new Map(cards.map((one) => [one.card.name, one]));
  const connections = drawnLinks(kinds, scenario).flatMap((link): (Connection & { link: DrawnLink })[] => {
    const [from, to] = [byName.get(link.from), byName.get(link.to)];
    if (!from || !to) return [];
    const port = from.ports.find(({ id }) => id === link.port);
    const label = { x: 0, y: 0, ...labelSize(linesOf(labelsOf(kinds, scenario, link))) };
    return [
      {
        link,
        start: { ...transposeIf(isTurned, pointOf(from, port)), lane: from.lane },
        end: { ...transposeIf(isTurned, pointOf(to, to.inlet)), lane: to.lane },
        label: transposeIf(isTurned, label),
      },
    ];
  });
  return { connections, ...planRoutes(connections, lanesIn({ cards, isTurned }), isTurned) };
}

/**
 * Moves the lanes apart until each gap has its width, and draws the links.
 * @param widths of the gap before each lane, and of that after the last
 */
function withLinks(kinds: Kinds, scenario: Scenario, placed: PlacedCards, widths: readonly number[]): Layout {
  const { isTurned } = placed;
  const before = lanesIn(placed).map(extentOf);
  const lacks = before.map(({ begin }, i) =>
    Math.max(0, (widths[i] ?? 0) - begin + (before[i - 1]?.end ?? 0)),
  );
  const shifted = <T extends Box>(box: T): T => {
    const along = transposeIf(isTurned, box);
    const shift = before.reduce((sum, { begin }, i) => sum + (begin <= along.x ? (lacks[i] ?? 0) : 0), 0);
    return transposeIf(isTurned, { ...along, x: along.x + shift });
  };
  const moved = { ...placed, cards: placed.cards.map(shifted), vacated: placed.vacated?.map(shifted) };
  const { connections, routes, gaps } = routesOf(kinds, scenario, moved);
  const edges = lanesIn(moved).map(extentOf);
  const boxes = [...moved.cards, ...(moved.vacated ?? [])].map((box) => transposeIf(isTurned, box));
  const ends = routes.flat().flatMap(({ from, to }) => [from, to]);
  const length =
    Math.max(0, ...boxes.map(({ x, width }) => x + width)) + Math.max(MARGIN, widths.at(-1) ?? 0);
  const breadth = Math.max(
    MARGIN,
    ...boxes.map(({ y, height }) => y + height + MARGIN),
    ...ends.map((end) => Math.ceil(end.y + breadthOf(end))),
  );
  const places = gaps.map((hops, i) => placesInGap(hops, edges[i - 1]?.end ?? 0, edges[i]?.begin ?? length));
  const links = connections.map(({ link, end }, i) => {
    const route = routes[i] ?? [];
    const path = pathOf(route, places).map((points) => points.map((point) => transposeIf(isTurned, point)));
    const middle = { x: places[end.lane]?.labelX ?? end.x, y: route.at(-1)?.to.y ?? end.y };
    return { link, path: formatPath(path), middle: transposeIf(isTurned, middle) };
  });
  const [width, height] = isTurned ? [breadth, length] : [length, breadth];
  return { ...moved, links, width, height };
}

/** Gives all gaps one width, as far as their links allow, such that the lanes fill `availableWidth`. */
function spreadLanes(kinds: Kinds, scenario: Scenario, placed: PlacedCards, availableWidth: number): Layout {
  const needed = routesOf(kinds, scenario, placed).gaps.map(neededWidthOf);
  const widthsWith = (gap: number): number[] =>
    needed.map((need, i) => Math.max(need, i === 0 || i === needed.length - 1 ? MARGIN : gap));
  const cardsWidth = lanesIn(placed).reduce(
    (sum, lane) => sum + extentOf(lane).end - extentOf(lane).begin,
    0,
  );
  let gap = LANE_GAP.most;
  while (gap > LANE_GAP.least && widthsWith(gap).reduce((a, b) => a + b, cardsWidth) > availableWidth) gap--;
  return withLinks(kinds, scenario, placed, widthsWith(placed.isTurned ? LANE_GAP.turned : gap));
}

/** Spreads the lanes over `width`. A diagram that is scaled down to fit `height` gains width accordingly. */
export function layOut(
  kinds: Kinds,
  scenario: Scenario,
  width: number,
  isTurned: boolean,
  height = Infinity,
): Layout {
  const wide = placeCards(kinds, scenario, isTurned, false);
  const tightLayout = spreadLanes(kinds, scenario, wide, 0);
  const availableWidth = isTurned
    ? width
    : width / Math.max(MIN_READABLE_SCALE, Math.min(1, height / tightLayout.height));
  const isSlim = tightLayout.width * UNNOTICEABLE_SCALE > availableWidth;
  return spreadLanes(
    kinds,
    scenario,
    isSlim ? placeCards(kinds, scenario, isTurned, true) : wide,
    availableWidth,
  );
}

/**
 * The layout after an edit, with every card where it was, so that cards do not jump away before the next drag. Only a
 * gap that has no room for its links grows.
 * @returns null if a card was added, deleted, moved or resized
 */
export function updateLayoutInPlace(kinds: Kinds, scenario: Scenario, before: Layout): Layout | null {
  const { isTurned, isSlim } = before;
  const removedCards = before.cards.filter(({ card }) => cardOf(scenario, card.name)?.name !== card.name);
  const remainingCards = before.cards.filter((one) => !removedCards.includes(one));
  const lanes = [...new Set(remainingCards.map(({ lane }) => lane))];
  const names = lanes.map((lane) =>
    remainingCards.filter((one) => one.lane === lane).map(({ card }) => card.name),
  );
  if (names.join(' ') !== lanesOf(scenario).join(' ')) return null;
  const cards = remainingCards.flatMap(({ card, x, y, width, height, lane }) => {
    const measured = measureCard(kinds, scenario, cardOf(scenario, card.name) ?? card, isTurned, isSlim);
    return measured.width === width && measured.height === height
      ? { ...measured, x, y, lane: lanes.indexOf(lane) }
      : [];
  });
  const vacatedBoxes = removedCards.flatMap(({ card: merged, ...box }) => {
    const host = remainingCards.find(
      ({ card }) =>
        card.part === merged.part && cardOf(scenario, card.name)?.count === card.count + merged.count,
    );
    return host ? { ...box, says: `${merged.name} has joined ${host.card.name}` } : [];
  });
  if (cards.length + vacatedBoxes.length < before.cards.length) return null;
  const placed = { cards, isTurned, isSlim, vacated: [...(before.vacated ?? []), ...vacatedBoxes] };
  return withLinks(kinds, scenario, placed, routesOf(kinds, scenario, placed).gaps.map(neededWidthOf));
}

/** Centres the cards of each lane. The lanes have no gaps yet. */
function placeCards(kinds: Kinds, scenario: Scenario, isTurned: boolean, isSlim: boolean): PlacedCards {
  const lanes = lanesOf(scenario).map((names) =>
    names
      .flatMap((name) => cardOf(scenario, name) ?? [])
      .map((card) => transposeIf(isTurned, measureCard(kinds, scenario, card, isTurned, isSlim))),
  );
  // The last card of a column counts with the minimum height, so that the ports of single cards line up.
  const spanOf = (lane: readonly Box[]): number =>
    lane.reduce(
      (sum, { height }, i) =>
        sum + CARD_GAP + (isTurned || i < lane.length - 1 ? height : MIN_CARD_SIZE.height),
      0,
    );
  const widest = Math.max(...lanes.map(spanOf));
  const cards: PlacedCard[] = [];
  let x = 0;
  for (const [index, lane] of lanes.entries()) {
    let y = MARGIN + Math.round((widest - spanOf(lane)) / 2);
    for (const card of lane) {
      cards.push(transposeIf(isTurned, { ...card, x, y, lane: index }));
      y += card.height + CARD_GAP;
    }
    x += extentOf(lane).end;
  }
  return { cards, isTurned, isSlim };
}

/**
 * Where a card that is dropped at `point` goes: into a lane or between two. `mark` is the box of the drop indicator.
 */
export function spotAt(layout: Layout, point: Point): { spot: Spot; mark: Box | null } {
  const { isTurned } = layout;
  const [lanes, { x, y }] = [lanesIn(layout), transposeIf(isTurned, point)];
  const lane = lanes.filter((boxes) => extentOf(boxes).end < x).length;
  const boxes = lanes[lane] ?? lanes.at(-1);
  if (!boxes) return { spot: { lane }, mark: null };
  const { begin, end } = extentOf(boxes);
  if (x < begin || x > end) {
    const height = (isTurned ? layout.width : layout.height) - 2 * MARGIN;
    return {
      spot: { lane },
      mark: transposeIf(isTurned, { x: x < begin ? begin - 24 : end + 20, y: MARGIN, width: 4, height }),
    };
  }
  const row = boxes.filter((box) => box.y + box.height / 2 < y).length;
  const below = boxes[row]?.y ?? Math.max(...boxes.map((box) => box.y + box.height)) + CARD_GAP;
  return {
    spot: { lane, row },
    mark: transposeIf(isTurned, { x: begin, y: below - CARD_GAP / 2 - 2, width: end - begin, height: 4 }),
  };
}
