/**
 * The picture of every lab, in every room it may get. `PICTURES=FOLDER npx vitest run src/drawing/layout` draws them all
 * as SVG, to be looked at.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../labs/index';
import { loadKinds, nodeKinds } from '../../nodes/index';
import type { Lab } from '../../scenario/lab/types';
import type { Scenario } from '../../scenario/system/types';
import { placeDiagram } from './place';
import { drawSheet, type SheetEntry } from './testing/draw';
import { flawsOf } from './testing/flaws';
import { SPACES } from './testing/spaces';
import type { Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

const rooms = Object.entries(SPACES);

const labs = new Map<string, Lab>();
const scenarios = new Map<string, Scenario>();
for (const { id } of labEntries) {
  const lab = await loadLab(id);
  if (!lab) continue;
  labs.set(id, lab);
  scenarios.set(id, lab.scenario);
}
await loadKinds([...scenarios.values()].flatMap(({ nodes }) => nodes.map(({ kind }) => kind)));

const nodesOf = (scenario: Scenario, isPresent: (id: string) => boolean): DiagramNode[] =>
  scenario.nodes.map(({ id, kind, group, at }) => ({
    id,
    group,
    at,
    isSource: nodeKinds.get(kind)?.isSource === true,
    present: isPresent(id),
  }));

/** Both ways of each link, as a running lab has them. */
const linksOf = ({ links }: Scenario): DiagramLink[] =>
  links.flatMap(({ between: [from, to] }) => [
    { from, to },
    { from: to, to: from },
  ]);

type Case = [name: string, isPresent: (id: string) => boolean];

/** With the members that it opens with, and with every number of them that a group may have. */
function casesOf({ nodes }: Scenario): [Case, ...Case[]] {
  const joining = new Set(nodes.filter(({ present }) => present === false).map(({ id }) => id));
  const growing = new Set(nodes.flatMap(({ id, group }) => (joining.has(id) && group ? [group] : [])));
  const counts = [...growing].flatMap((group) => {
    const members = nodes.filter((node) => node.group === group).map(({ id }) => id);
    return members.map((_, i): Case => {
      const there = new Set(members.slice(0, i + 1));
      const isPresent = (id: string): boolean => (members.includes(id) ? there.has(id) : !joining.has(id));
      return [`${i + 1} ${group}`, isPresent];
    });
  });
  return [['as it opens', (id) => !joining.has(id)], ...counts];
}

const membersOf = ({ nodes }: Scenario): Map<string, string[]> => {
  const members = new Map<string, string[]>();
  for (const { id, group } of nodes) if (group) members.set(group, [...(members.get(group) ?? []), id]);
  return members;
};

function show(id: string, room: string, isPresent?: (id: string) => boolean): Diagram {
  const scenario = scenarios.get(id);
  if (!scenario) throw new Error(`There is no lab called ${id}.`);
  const [[, opening]] = casesOf(scenario);
  return placeDiagram(nodesOf(scenario, isPresent ?? opening), linksOf(scenario), SPACES[room], labs.get(id));
}

describe('every lab', () => {
  it.each(rooms)('fits at %s, and no line runs over a card', (name, room) => {
    const pans: string[] = [];
    const flaws: string[] = [];
    const drawn: SheetEntry[] = [];
    for (const [id, scenario] of scenarios) {
      for (const [members, isPresent] of casesOf(scenario)) {
        const nodes = nodesOf(scenario, isPresent);
        const picture = placeDiagram(nodes, linksOf(scenario), room, labs.get(id));
        const title = `${id}, ${members}`;
        if (picture.pans) pans.push(title);
        flaws.push(...flawsOf(picture, room, membersOf(scenario)).map((flaw) => `${title}: ${flaw}`));
        drawn.push({ title, nodes, room, picture });
      }
    }
    const folder = process.env.PICTURES;
    if (folder !== undefined) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(
        join(folder, `${name.replaceAll(/\W+/g, '-')}.svg`),
        drawSheet(drawn, room.isPhone ? 11 : 4),
      );
    }
    expect(flaws).toEqual([]);
    expect(pans).toEqual([]);
  });
});

describe('an opened group', () => {
  it.each(['1920×950', '1366×650', '1280×590', 'phone'])(
    'stands in a frame, and the first picture still fits at %s',
    (name) => {
      const room = SPACES[name];
      const flaws: string[] = [];
      for (const [id, lab] of labs) {
        const { scenario, folded = [] } = lab;
        const [[, isThere]] = casesOf(scenario);
        const groups = membersOf(scenario);
        const wanted = lab.opening?.cards?.flatMap((card) => groups.get(card) ?? [card]);
        const isPresent = (node: string): boolean => isThere(node) && (wanted?.includes(node) ?? true);
        for (const group of folded.filter((one) => groups.get(one)?.some(isPresent))) {
          const picture = placeDiagram(nodesOf(scenario, isPresent), linksOf(scenario), room, lab, [group]);
          const members = groups.get(group)?.filter(isPresent);
          expect(picture.frames).toContainEqual(
            expect.objectContaining({ group, shape: 'open', nodes: members }),
          );
          const found = [...flawsOf(picture, room, groups), ...(picture.pans ? ['pans'] : [])];
          flaws.push(...found.map((flaw) => `${id}, ${group}: ${flaw}`));
        }
      }
      expect(flaws).toEqual([]);
    },
  );
});

describe('the first picture of every lab', () => {
  /** A view takes its share of the width and a gap. */
  const beside = (room: LayoutSpace, share: number): LayoutSpace =>
    room.isPhone || share === 0
      ? room
      : { width: (room.width - 40) * (1 - share), height: room.height, isPhone: false };

  it.each(['1920×950', '1366×650', '1280×590', 'phone'])(
    'fits at %s, with a card for each of its nodes as it opens',
    (name) => {
      const flaws: string[] = [];
      for (const [id, lab] of labs) {
        const { scenario, opening } = lab;
        if (!opening || opening.view?.share === 1 || opening.beside || opening.opened) continue;
        const unassigned = [...(opening.cards ?? [])];
        const room = {
          columns: opening.columns?.map((count) => unassigned.splice(0, count)),
          ...beside(SPACES[name], opening.view?.share ?? 0),
          ...(opening.isColumn && { lane: opening.cards }),
        };
        const groups = membersOf(scenario);
        const wanted = opening.cards?.flatMap((card) => groups.get(card) ?? [card]);
        for (const [i, [members, isPresent]] of casesOf(scenario).entries()) {
          const nodes = nodesOf(scenario, (node) => isPresent(node) && (wanted?.includes(node) ?? true));
          const picture = placeDiagram(nodes, linksOf(scenario), room, lab);
          const found = flawsOf(picture, room, groups);
          if (picture.pans) found.push('it pans');
          if (i === 0 && picture.cards.some(({ level }) => level === 'team'))
            found.push('a team is one card');
          flaws.push(...found.map((flaw) => `${id}, ${members}: ${flaw}`));
        }
      }
      expect(flaws).toEqual([]);
    },
  );
});

describe('CAP', () => {
  it.each(rooms)('has titled columns at %s, and one level cut parts north from south', (name) => {
    const { cards, headings } = show('cap', name);
    expect(headings?.map(({ title }) => title)).toEqual(['CP', 'AP', 'CA']);
    const north = cards.filter(({ id }) => /^north|1$/.test(id));
    const cut = Math.max(...north.map(({ y, height }) => y + height));
    expect(cards.filter(({ y }) => y < cut + 30)).toEqual(north);
  });

  it('falls back to lanes when its columns do not hold the nodes that are present', () => {
    const { cards, headings } = show('cap', '1920×950', (id) => id.includes('cp'));
    expect(headings).toBeUndefined();
    expect(cards).toHaveLength(5);
  });
});

describe('tail latency', () => {
  it('has the two servers of a part in one lane', () => {
    const xs = new Map(show('tail-latency', '1920×950').cards.map(({ id, x }) => [id, x]));
    expect(xs.size).toBe(10);
    for (const part of 'abcd') expect(xs.get(`${part}1`)).toBe(xs.get(`${part}2`));
  });
});

describe('load balancing', () => {
  it('is drawn as in the first minute: clients, balancer and four full cards with room for their bars', () => {
    const { cards, lines } = show('load-balancing', '1920×950');
    const [clients, lb, ...servers] = cards;
    expect(cards.map(({ id }) => id)).toEqual(['clients', 'lb', 's1', 's2', 's3', 's4']);
    expect(clients).toMatchObject({ x: 0, width: 296, height: 144, level: 'full' });
    expect(clients.y + clients.height / 2).toBeCloseTo(SPACES['1920×950'].height / 2);
    expect(lb).toMatchObject({ x: 472, width: 272 });
    for (const server of servers) {
      expect(server).toMatchObject({ level: 'full', width: 296, height: 84 });
      expect(server.x + server.width).toBeCloseTo(1216);
    }
    expect(lines).toHaveLength(5);
  });

  it('has cards of one line in a small hall, and keeps the numbers of its clients', () => {
    const { cards } = show('load-balancing', '1280×590');
    expect(cards.map(({ level }) => level)).toEqual(Array(6).fill('line'));
    expect(cards[0]).toMatchObject({ id: 'clients', height: 144 });
  });
});

describe('where the user has put cards', () => {
  const moved = (places: Readonly<Record<string, [number, number]>>): Diagram => {
    const scenario = scenarios.get('load-balancing');
    if (!scenario) throw new Error('Load balancing is gone.');
    const nodes = scenario.nodes.map((node) => ({ ...node, at: places[node.id] ?? node.at }));
    const [[, opening]] = casesOf(scenario);
    return placeDiagram(nodesOf({ ...scenario, nodes }, opening), linksOf(scenario), SPACES['1920×950']);
  };
  const idsFrom = ({ cards }: Diagram, axis: 'x' | 'y'): string[] =>
    [...cards].sort((a, b) => a[axis] - b[axis]).map(({ id }) => id);

  it('their order within a lane stays, not their pixels', () => {
    const picture = moved({ s3: [655, -40] });
    expect(idsFrom(picture, 'y').filter((id) => id.startsWith('s'))).toEqual(['s3', 's1', 's2', 's4']);
    const xs = new Set(picture.cards.filter(({ id }) => id.startsWith('s')).map(({ x }) => x));
    expect(xs.size).toBe(1);
  });

  it('the order of lanes stays when all members of a team are moved', () => {
    const servers = Array.from({ length: 10 }, (_, i): [string, [number, number]] => [
      `s${i + 1}`,
      [0, i * 90],
    ]);
    const picture = moved({ clients: [900, 234], lb: [400, 234], ...Object.fromEntries(servers) });
    expect(idsFrom(picture, 'x')).toEqual(['s1', 's2', 's3', 's4', 'lb', 'clients']);
  });
});

describe('any system', () => {
  const systems = fc.integer({ min: 1, max: 14 }).chain((count) =>
    fc.record({
      places: fc.array(fc.tuple(fc.integer({ min: 0, max: 1200 }), fc.integer({ min: 0, max: 900 })), {
        minLength: count,
        maxLength: count,
      }),
      groups: fc.array(fc.constantFrom(undefined, 'a', 'b'), { minLength: count, maxLength: count }),
      ends: fc.array(fc.tuple(fc.nat(count - 1), fc.nat(count - 1)), { maxLength: 24 }),
    }),
  );

  it.each(rooms)('has no two cards over one another at %s', async (_name, room) => {
    await fc.assert(
      fc.property(systems, ({ places, groups, ends }) => {
        const nodes = places.map((at, i): DiagramNode => ({
          id: `n${i}`,
          group: groups[i],
          at,
          isSource: i % 5 === 0,
          present: true,
        }));
        const links = ends.flatMap(([a, b]) => (a === b ? [] : [{ from: `n${a}`, to: `n${b}` }]));
        const picture = placeDiagram(nodes, links, room);
        const flaws = flawsOf(picture, room, new Map());
        expect(flaws.filter((flaw) => flaw.includes(' covers ') || flaw.includes('torn'))).toEqual([]);
        expect(picture.cards.flatMap((card) => card.nodes).sort()).toEqual(nodes.map(({ id }) => id).sort());
      }),
      { numRuns: 60 },
    );
  });
});

it.each([
  ['saga', ['web', 'orchestrator', 'app']],
  ['two-phase-commit', ['trips', 'coordinator', 'guests']],
])('in a room of one lane the cards of %s stand below one another, in its order', (id, lane) => {
  const scenario = scenarios.get(id);
  if (!scenario) throw new Error(`There is no lab called ${id}.`);
  const nodes = nodesOf(scenario, (node) => lane.includes(node));
  const { cards, pans } = placeDiagram(nodes, linksOf(scenario), {
    width: 246,
    height: 336,
    isPhone: false,
    lane,
  });
  expect(cards.toSorted((a, b) => a.y - b.y).map((card) => card.id)).toEqual(lane);
  expect([new Set(cards.map(({ x }) => x)).size, pans]).toEqual([1, false]);
});
