/**
 * The picture of every lab, in every room it may get. `PICTURES=FOLDER npx vitest run src/app/picture` draws them all
 * as SVG, to be looked at.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../labs/index';
import { loadKinds, nodeKinds } from '../../nodes/index';
import type { Scenario } from '../../scenario/types';
import { placePicture } from './place';
import { drawSheet, type Drawn } from './testing/draw';
import { flawsOf } from './testing/flaws';
import type { Picture, PictureLink, PictureNode, Room } from './types';

const corner = { width: 340, height: 46 };
const ROOMS: Readonly<Record<string, Room>> = {
  '1440×900': { width: 1216, height: 504, isPhone: false, corner },
  '1440×900 beside a tool': { width: 1040, height: 504, isPhone: false, corner },
  '1280×720': { width: 1152, height: 380, isPhone: false, corner },
  '1280×720 beside a tool': { width: 880, height: 380, isPhone: false, corner },
  phone: { width: 343, height: 340, isPhone: true },
};
const rooms = Object.entries(ROOMS);

const scenarios = new Map<string, Scenario>();
for (const { id } of labEntries) {
  const lab = await loadLab(id);
  if (lab) scenarios.set(id, lab.scenario);
}
await loadKinds([...scenarios.values()].flatMap(({ nodes }) => nodes.map(({ kind }) => kind)));

const nodesOf = (scenario: Scenario, isPresent: (id: string) => boolean): PictureNode[] =>
  scenario.nodes.map(({ id, kind, group, at }) => ({
    id,
    group,
    at,
    isSource: nodeKinds.get(kind)?.isSource === true,
    present: isPresent(id),
  }));

/** Both ways of each link, as a running lab has them. */
const linksOf = ({ links }: Scenario): PictureLink[] =>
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
      return [`${String(i + 1)} ${group}`, isPresent];
    });
  });
  return [['as it opens', (id) => !joining.has(id)], ...counts];
}

const membersOf = ({ nodes }: Scenario): Map<string, string[]> => {
  const members = new Map<string, string[]>();
  for (const { id, group } of nodes) if (group) members.set(group, [...(members.get(group) ?? []), id]);
  return members;
};

function show(id: string, room: string, isPresent?: (id: string) => boolean): Picture {
  const scenario = scenarios.get(id);
  if (!scenario) throw new Error(`There is no lab called ${id}.`);
  const [[, opening]] = casesOf(scenario);
  return placePicture(nodesOf(scenario, isPresent ?? opening), linksOf(scenario), ROOMS[room]);
}

describe('every lab', () => {
  it.each(rooms)('fits at %s, and no line runs over a card', (name, room) => {
    const pans: string[] = [];
    const flaws: string[] = [];
    const drawn: Drawn[] = [];
    for (const [id, scenario] of scenarios) {
      for (const [members, isPresent] of casesOf(scenario)) {
        const nodes = nodesOf(scenario, isPresent);
        const picture = placePicture(nodes, linksOf(scenario), room);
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

describe('load balancing', () => {
  it('is drawn as in the first minute: clients, balancer and four full cards with room for their bars', () => {
    const { cards, lines } = show('load-balancing', '1440×900');
    const [clients, lb, ...servers] = cards;
    expect(cards.map(({ id }) => id)).toEqual(['clients', 'lb', 's1', 's2', 's3', 's4']);
    expect(clients).toMatchObject({ x: 0, width: 296, height: 144, level: 'full' });
    expect(clients.y + clients.height / 2).toBeCloseTo(252);
    expect(lb).toMatchObject({ x: 472, width: 272 });
    for (const server of servers) {
      expect(server).toMatchObject({ level: 'full', width: 296, height: 84 });
      expect(server.x + server.width).toBeCloseTo(1216);
    }
    expect(cards.every(({ bar }) => bar !== null)).toBe(true);
    expect(lines).toHaveLength(5);
  });

  it('has cards of one line in a small hall, and keeps the numbers of its clients', () => {
    const { cards } = show('load-balancing', '1280×720');
    expect(cards.map(({ level }) => level)).toEqual(Array(6).fill('line'));
    expect(cards[0]).toMatchObject({ id: 'clients', width: 296, height: 144 });
    expect(cards.every(({ bar }) => bar !== null)).toBe(true);
  });
});

describe('where the user has put cards', () => {
  const moved = (places: Readonly<Record<string, [number, number]>>): Picture => {
    const scenario = scenarios.get('load-balancing');
    if (!scenario) throw new Error('Load balancing is gone.');
    const nodes = scenario.nodes.map((node) => ({ ...node, at: places[node.id] ?? node.at }));
    const [[, opening]] = casesOf(scenario);
    return placePicture(nodesOf({ ...scenario, nodes }, opening), linksOf(scenario), ROOMS['1440×900']);
  };
  const idsFrom = ({ cards }: Picture, axis: 'x' | 'y'): string[] =>
    [...cards].sort((a, b) => a[axis] - b[axis]).map(({ id }) => id);

  it('their order within a lane stays, not their pixels', () => {
    const picture = moved({ s3: [655, -40] });
    expect(idsFrom(picture, 'y').filter((id) => id.startsWith('s'))).toEqual(['s3', 's1', 's2', 's4']);
    const xs = new Set(picture.cards.filter(({ id }) => id.startsWith('s')).map(({ x }) => x));
    expect(xs.size).toBe(1);
  });

  it('the order of lanes stays when all members of a team are moved', () => {
    const servers = Array.from({ length: 10 }, (_, i): [string, [number, number]] => [
      `s${String(i + 1)}`,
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

  it.each(rooms)('has no two cards over one another at %s', (_name, room) => {
    fc.assert(
      fc.property(systems, ({ places, groups, ends }) => {
        const nodes = places.map((at, i): PictureNode => ({
          id: `n${String(i)}`,
          group: groups[i],
          at,
          isSource: i % 5 === 0,
          present: true,
        }));
        const links = ends.flatMap(([a, b]) =>
          a === b ? [] : [{ from: `n${String(a)}`, to: `n${String(b)}` }],
        );
        const picture = placePicture(nodes, links, room);
        const flaws = flawsOf(picture, room, new Map());
        expect(flaws.filter((flaw) => flaw.includes(' covers ') || flaw.includes('torn'))).toEqual([]);
        expect(picture.cards.flatMap((card) => card.nodes).sort()).toEqual(nodes.map(({ id }) => id).sort());
      }),
      { numRuns: 60 },
    );
  });
});
