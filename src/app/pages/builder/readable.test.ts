/** Rules for what the builder and the run show of random drawings, whose cards were moved at random. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { connect } from '../../../builder/connect';
import { remove } from '../../../builder/edits';
import { joined } from '../../../builder/joining';
import { arranged, lanesOf, placed } from '../../../builder/lanes';
import { callFacts, setCall } from '../../../builder/link-settings';
import { drawnLinks } from '../../../builder/links';
import { setCount } from '../../../builder/members';
import type { Edit } from '../../../builder/settle';
import { draw } from '../../../builder/testing/draw';
import { OFFERED, pick, sketch } from '../../../builder/testing/random';
import { cardOf, cardsOf, type DrawnCard } from '../../../scenario/cards/cards';
import { ownLab } from '../../../scenario/lab/own-lab';
import { builtIn as kinds } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { boxesOverlap, type Box, type Point } from '../../../drawing/geometry';
import { drawnPositionsAfterDrop } from '../../../drawing/layout/drawn';
import { diagramNodes, layOutDiagram } from '../../../drawing/layout/lay-out-diagram';
import { flawsOf } from '../../../drawing/layout/testing/flaws';
import type { Diagram, DiagramNode, LayoutSpace } from '../../../drawing/layout/types';
import { arrangeInLanes, drawingOfFile } from './arrange';
import { layOut, pointOf, type Layout } from './layout';
import { labelSize, labelsOf, linesOf } from './link-labels';

const number = fc.noBias(fc.nat(9999));
const step = fc.tuple(number, number, number);

function edited(scenario: Scenario, [what = 0, a = 0, b = 0]: number[]): Scenario {
  const [names, links] = [cardsOf(scenario).map(({ name }) => name), drawnLinks(kinds, scenario)];
  const [name, link, lanes] = [pick(names, a), links.at(a % links.length), lanesOf(scenario)];
  const spot = { lane: b % (lanes.length + 1), row: b % 5 === 0 ? undefined : b % 3 };
  const services = names.filter((one) => cardOf(scenario, one)?.front.kind === 'service');
  const linked = (): Edit => connect(kinds, scenario, name, null, pick(names, b));
  const edits: (() => Edit | null | undefined)[] = [
    ...Array<typeof linked>(3).fill(linked),
    ...Array<typeof linked>(3).fill(() => connect(kinds, scenario, pick(services, a), null, pick(names, b))),
    () => setCount(kinds, scenario, name, pick([1, 2, 2, 3, 3, 4, 6, 12], b)),
    () => ({ ok: true, value: arranged(scenario, placed(lanes, name, spot)) }),
    () => link && callFacts(kinds, scenario, link) && setCall(kinds, scenario, link, { timeoutMs: b + 1 }),
  ];
  const edit = pick(edits, what)();
  return edit?.ok ? edit.value : scenario;
}

const drawings = (
  await fc.sample(
    fc.tuple(
      fc.array(number, { minLength: 1, maxLength: 8, size: 'max' }),
      fc.array(step, { minLength: 15, maxLength: 50, size: 'max' }),
    ),
    { seed: 1, numRuns: isLong ? 400 : 40 },
  )
).map(([parts, steps]) =>
  steps.reduce(edited, draw(['clients service service', ...parts.map((n) => pick(OFFERED, n).id)].join(' '))),
);

const pairsOf = <T>(all: readonly T[]): [T, T][] =>
  all.flatMap((a) => all.filter((b) => b !== a).map((b): [T, T] => [a, b]));
const around = ({ x, y }: Point, { width, height }: Pick<Box, 'width' | 'height'>): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});
const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

describe('links', () => {
  const SAMPLE_PX = 3;

  /** Points along a path, a few pixels apart. */
  function pointsOn(path: string): Point[] {
    const points: Point[] = [];
    let at: Point | undefined;
    for (const command of path.split(/[MLC]/).slice(1)) {
      const given = command
        .split(' ')
        .map((pair) => ({ x: parseFloat(pair), y: Number(pair.split(',')[1]) }));
      const hull = at ? [at, ...given] : given;
      const steps = Math.ceil(
        distance(hull[0] ?? { x: 0, y: 0 }, (at = given.at(-1) ?? { x: 0, y: 0 })) / SAMPLE_PX,
      );
      for (let i = 1; i <= steps; i++) {
        let level = hull;
        while (level.length > 1)
          level = level.slice(1).map(({ x, y }, k, _all, from = level[k] ?? { x, y }) => ({
            x: from.x + ((x - from.x) * i) / steps,
            y: from.y + ((y - from.y) * i) / steps,
          }));
        points.push(...level);
      }
    }
    return points;
  }

  function flawsOfLinks(scenario: Scenario, layout: Layout): string[] {
    const ports = layout.cards.flatMap((card) =>
      [...card.ports, ...(card.inlet ? [card.inlet] : [])].map((port) => pointOf(card, port)),
    );
    const taken = [...layout.cards, ...ports.map((port) => around(port, { width: 26, height: 26 }))];
    const links = layout.links.map(({ link, path, middle }) => ({
      name: `${link.from}>${link.to}`,
      label: around(middle, labelSize(linesOf(labelsOf(kinds, scenario, link)))),
      points: pointsOn(path),
    }));
    const isOn = (box: Box, points: Point[], inset: number): boolean =>
      points.some(
        ({ x, y }) =>
          x > box.x + inset &&
          x < box.x + box.width - inset &&
          y > box.y + inset &&
          y < box.y + box.height - inset,
      );
    const isInside = ({ x, y }: Point): boolean =>
      x >= 0 && y >= 0 && x <= layout.width && y <= layout.height;
    // Links of one port meet in it. Elsewhere two may cross, a few times, but not run along each other.
    const sharedLength = (a: Point[], b: Point[]): number => {
      let [run, longest] = [0, 0];
      for (const point of a) {
        const isShared =
          b.some(({ x, y }) => Math.abs(x - point.x) < 2.5 && Math.abs(y - point.y) < 2.5) &&
          ports.every((port) => distance(port, point) > 14);
        longest = Math.max(longest, (run = isShared ? run + SAMPLE_PX : 0));
      }
      return longest;
    };
    return [
      ...links.flatMap(({ name, label, points }) => [
        taken.some((box) => boxesOverlap(box, label)) && `the label of ${name} is on a card or a port`,
        layout.cards.some((card) => isOn(card, points, 1)) && `${name} runs over a card`,
        !points.every(isInside) && `${name} leaves the canvas`,
        !isOn(label, points, 0) && `the label of ${name} is not on it`,
      ]),
      ...pairsOf(links).flatMap(([a, b]) => [
        boxesOverlap(a.label, b.label) && `the labels of ${a.name} and ${b.name} meet`,
        isOn(a.label, b.points, 0) && `the label of ${a.name} is on ${b.name}`,
        a.name < b.name && sharedLength(a.points, b.points) > 15 && `${a.name} runs along ${b.name}`,
      ]),
    ].filter((flaw) => flaw !== false);
  }

  it.each([
    [880, false],
    [375, true],
  ])('at %i px run beside each other and around cards, and their labels stand free', (width, isTurned) => {
    const flaws = drawings.flatMap((scenario) =>
      flawsOfLinks(scenario, layOut(kinds, scenario, width, isTurned)).map(
        (flaw) => `${flaw}: ${sketch(scenario)}`,
      ),
    );
    expect(flaws).toEqual([]);
    expect(drawings.flatMap((one) => drawnLinks(kinds, one)).length).toBeGreaterThan(6 * drawings.length);
  });
});

describe('a run', () => {
  const DESKTOP: LayoutSpace = { width: 1216, height: 504, isPhone: false };

  function runOf(
    scenario: Scenario,
    room: LayoutSpace,
    lab = ownLab(scenario),
    grown = '',
  ): [Diagram, DiagramNode[]] {
    const described = scenario.nodes.map(({ id, kind, group = id }) => ({
      id,
      group,
      hasDetail: true,
      isSource: kinds.kind(kind)?.isSource === true,
    })) as Parameters<typeof diagramNodes>[1];
    const absent = scenario.nodes.filter(({ present }) => present === false).map(({ id }) => id);
    const nodes = diagramNodes(lab, described, {
      cards: null,
      opening: null,
      opened: [{ id: grown }],
      absent,
    });
    const links = scenario.links.flatMap(({ between: [from, to] }) => [
      { from, to },
      { from: to, to: from },
    ]);
    return [layOutDiagram(lab, nodes, links, room, null), nodes];
  }

  /** The box around the cards of some nodes. */
  function boxOf({ cards }: Diagram, nodes: DrawnCard['nodes']): Box {
    const boxes = cards.filter((card) => nodes.some(({ id }) => card.nodes.includes(id)));
    const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
    const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
    return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
  }

  /** How the run differs from the builder. A phone has no room to keep cards of different rows in line. */
  function differences(
    scenario: Scenario,
    diagram: Diagram,
    isPhone: boolean,
    keepsRows = !isPhone,
  ): string[] {
    const turned = (box: Box): Box =>
      isPhone ? { x: box.y, y: box.x, width: box.height, height: box.width } : box;
    const cards = layOut(kinds, scenario, 880, isPhone).cards.map(({ card, lane, ...box }) => ({
      name: card.name,
      lane,
      drawn: turned(box),
      whole: turned(boxOf(diagram, card.nodes)),
      members: turned(boxOf(diagram, card.members)),
      front: turned(
        boxOf(
          diagram,
          card.nodes.filter(({ kind }) => kind === card.front.kind),
        ),
      ),
    }));
    const middleOf = ({ y, height }: Box): number => y + height / 2;
    return pairsOf(cards)
      .flatMap(([a, b]) => {
        const isAbove = a.drawn.y + a.drawn.height <= b.drawn.y;
        const isKeptAbove =
          a.lane === b.lane
            ? a.front.y + a.front.height <= b.front.y
            : !keepsRows || middleOf(a.front) < middleOf(b.front);
        return [
          a.lane < b.lane && a.whole.x + a.whole.width > b.whole.x && `${a.name} is not before ${b.name}`,
          isAbove && !isKeptAbove && `${a.name} is not above ${b.name}`,
          [b.front, b.members].some((box) => boxesOverlap(a.members, box)) && `${b.name} is among ${a.name}`,
        ];
      })
      .filter((flaw) => flaw !== false);
  }

  it.each<LayoutSpace>([
    DESKTOP,
    { width: 968, height: 382, isPhone: false },
    { width: 700, height: 382, isPhone: false },
    { width: 343, height: 320, isPhone: true },
  ])('in $width × $height keeps what was drawn left, right, above and below', (room) => {
    // A phone breaks rows of more than three cards.
    const possible = drawings.filter(
      (one) => !room.isPhone || lanesOf(one).every(({ length }) => length <= 3),
    );
    const flaws = possible.flatMap((scenario) => {
      const [diagram] = runOf(scenario, room);
      const members = new Map(
        scenario.nodes.map(({ id, group = id }) => [
          group,
          scenario.nodes.filter((node) => node.group === group).map((node) => node.id),
        ]),
      );
      const covering = flawsOf(diagram, room, members).filter((flaw) => /covers|outside/.test(flaw));
      return [...differences(scenario, diagram, room.isPhone), ...covering].map(
        (flaw) => `${flaw}: ${lanesOf(scenario).join(' ')}: ${sketch(scenario)}`,
      );
    });
    expect(flaws).toEqual([]);
    expect(possible.length).toBeGreaterThan(drawings.length / 2);
  });

  it('keeps the order of the lanes, and within each, while a card is expanded', () => {
    const flaws = drawings.flatMap((scenario, i) => {
      const [diagram] = runOf(
        scenario,
        DESKTOP,
        ownLab(scenario),
        pick(
          scenario.nodes.filter(({ present }) => present !== false),
          i,
        ).id,
      );
      expect(diagram.cards.filter(({ level }) => level === 'opened')).toHaveLength(1);
      return differences(scenario, diagram, false, false).map((flaw) => `${flaw}: ${sketch(scenario)}`);
    });
    expect(flaws).toEqual([]);
  });

  it('that goes on after an edit has the new arrangement', () => {
    let joins = 0;
    for (const [i, before] of drawings.entries()) {
      const grown = edited(draw('cache', before), [7, i, 3 * i + 1]);
      const edit = remove(kinds, grown, [pick(cardsOf(before), i).name]);
      const after = edit.ok ? edit.value : grown;
      const result = joined(kinds, { running: before, before, after });
      if (!result.ok) continue;
      joins++;
      const running = result.value.scenario;
      const nodes = running.nodes.map(
        (node) => after.nodes.find(({ id }) => id === node.id) ?? { ...node, present: false },
      );
      const [diagram] = runOf({ ...running, nodes }, DESKTOP, ownLab(running));
      expect(differences(after, diagram, false), sketch(after)).toEqual([]);
    }
    expect(joins).toBeGreaterThan(drawings.length / 2);
  });

  const shop = draw(
    'clients cdn balancer service*40 cache replica partner queue worker partner clients>cdn cdn>lb lb>api api>cache api>db api>partner api>jobs jobs>worker worker>partner-b',
  );

  it('of ten cards and 40 instances fits a laptop', () => {
    expect(runOf(shop, DESKTOP)[0].pans).toBe(false);
  });

  it('of a file has the arrangement that the builder shows for it', () => {
    const file = { ...shop, nodes: shop.nodes.map((node, i) => ({ ...node, at: [7 * i, 13 * i] as const })) };
    expect(ownLab(file).drawing).toBeUndefined();
    const [diagram] = runOf(file, DESKTOP, { ...ownLab(file), drawing: drawingOfFile(kinds, file) });
    expect(differences(arrangeInLanes(kinds, file), diagram, false)).toEqual([]);
  });

  it('moves the whole card of a dragged node, and the builder shows it there', () => {
    const [diagram, nodes] = runOf(shop, DESKTOP);
    const { x, y } = boxOf(diagram, cardOf(shop, 'worker')?.nodes ?? []);
    const positions = drawnPositionsAfterDrop('db', { x, y: y + 100 }, diagram.cards, nodes);
    const moved = {
      ...shop,
      nodes: shop.nodes.map((node) => ({
        ...node,
        at: [positions[node.id].x, positions[node.id].y] as const,
      })),
    };
    expect(lanesOf(moved).join(' ')).toBe('clients cdn lb api cache,partner,jobs worker,db partner-b');
    expect(arranged(moved, lanesOf(moved))).toEqual(moved);
  });
});
