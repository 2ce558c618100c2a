import { describe, expect, it } from 'vitest';
import { pointOnTrack } from '../../../drawing/geometry';
import { linkAt, ringScene, styleLinksByRole } from './scene';

const centres = new Map([
  ['s1', { x: 0, y: 0 }],
  ['s2', { x: 400, y: 0 }],
]);
const links = [
  { from: 's1', to: 's2' },
  { from: 'c1', to: 's1' },
  { from: 's2', to: 's1' },
];

describe('the links of a ring', () => {
  const { cables, tracks } = ringScene(links, centres, 40);

  it('are drawn once for both ways, and not to nodes elsewhere', () => {
    expect(cables.map(({ a, b, there, back }) => [a, b, there, back])).toEqual([['s1', 's2', 0, 2]]);
    expect(tracks.map((track) => track !== null)).toEqual([true, false, true]);
  });

  it('have a lane for each way, from the sender on', () => {
    const at = (track: number, share: number) => {
      const found = tracks[track];
      return found && pointOnTrack(found, share, { x: 0, y: 0 });
    };
    expect(at(0, 0)?.x).toBeCloseTo(50);
    expect(at(0, 1)?.x).toBeCloseTo(350);
    expect(at(2, 0)?.x).toBeCloseTo(350);
    expect((at(0, 0.5)?.y ?? 0) * (at(2, 0.5)?.y ?? 0)).toBeLessThan(0);
  });
});

describe('the link of a client', () => {
  const servers = new Map([
    ['near', { x: 200, y: 0 }],
    ['far', { x: 500, y: 0 }],
  ]);
  const scene = ringScene([{ from: 'c', to: 'far' }], servers, 40, new Map([['c', { x: 0, y: 0 }]]));

  it('begins at its card, and bends around a server in its way', () => {
    expect(linkAt(scene, { x: 2, y: 2 }, 14)).toEqual({ kind: 'link', from: 'c', to: 'far' });
    expect(linkAt(scene, { x: 200, y: 0 }, 50)).toBeNull();
  });
});

it('a client has a line to the leader, and its other links are spare', () => {
  const all = [...links, { from: 'c1', to: 's2' }];
  const scene = ringScene(all, centres, 40, new Map([['c1', { x: 200, y: 300 }]]));
  const roles = {
    leaders: new Set(['s2']),
    candidates: new Set<string>(),
    down: new Set<string>(),
    sides: null,
    servers: new Map<string, string>(),
  };
  const used = styleLinksByRole(scene, new Set(centres.keys()), roles);
  expect(used.scene.bundles.map(([{ a, b }]) => `${a} ${b}`)).toEqual(['s1 s2', 'c1 s2']);
  expect(used.spare.map(({ a, b }) => `${a} ${b}`)).toEqual(['c1 s1']);
  expect(used.scene.tracks).not.toContain(null);
  const split = styleLinksByRole(scene, new Set(centres.keys()), {
    ...roles,
    sides: new Map([['c1', ['s1']]]),
  });
  expect(split.spare).toHaveLength(2);
});
