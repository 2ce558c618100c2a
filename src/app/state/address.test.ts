import { expect, it } from 'vitest';
import { displayModeOf, pathOf, withDisplayMode } from './address';

it.each([
  ['#/raft', [], '/raft'],
  ['#/raft/stage/guide/talk', ['stage'], '/raft/guide/talk'],
  ['#/raft/embed/dark/speed-0.5/m/1.abc', ['embed', 'dark', 'speed-0.5'], '/raft/m/1.abc'],
  ['#/raft/embed/code/paused/m/1.abc', ['embed', 'code', 'paused'], '/raft/m/1.abc'],
  ['#%2Fraft%2Fembed', ['embed'], '/raft'],
  ['#&sol;raft&amp;#x2F;em&shy;bed%252Fm/1.a%E2%80%8Bb\\_c', ['embed'], '/raft/m/1.ab_c'],
  ['#/raft/embedded', [], '/raft/embedded'],
])('%s has a form and a path', (fragment, form, path) => {
  expect([displayModeOf(fragment), pathOf(fragment)]).toEqual([form, path]);
});

it('replaces the form of an address, and keeps its moment', () => {
  expect(withDisplayMode('/a/#/raft/m/1.x', ['embed', 'dark'])).toBe('/a/#/raft/embed/dark/m/1.x');
  expect(withDisplayMode('/a/#/raft/embed/dark/m/1.x', [])).toBe('/a/#/raft/m/1.x');
});
