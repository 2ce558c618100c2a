// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createDetector,
  noteReports,
  reportsOf,
  sideOf,
  classifySide,
  allowedRequests,
  type Detector,
} from './index';

const NODES = ['a', 'b', 'c', 'd', 'e'];
const BEAT_US = 10;
const SILENCE_US = 35;

type Works = (from: string, to: string) => boolean;

/** Sends some rounds of reports between all nodes, over the working links. @returns the time after the last round */
function beats(all: readonly Detector[], works: Works, times: number, fromUs: number): number {
  let nowUs = fromUs;
  for (let i = 0; i < times; i++) {
    nowUs += BEAT_US;
    const told = all.map((one) => ({
      from: one.self,
      reports: reportsOf(one, i + fromUs, nowUs, SILENCE_US),
    }));
    for (const { from, reports } of told)
      for (const to of all)
        if (to.self !== from && works(from, to.self)) noteReports(to, from, reports, nowUs);
  }
  return nowUs;
}

function detectors(): Detector[] {
  return NODES.map((node) => createDetector(node, NODES, 0));
}

/** The side of a node, found by following links that work in both directions. */
function reached(works: Works, from: string): string[] {
  let side = [from];
  for (;;) {
    const more = NODES.filter((node) =>
      side.some((one) => one === node || (works(one, node) && works(node, one))),
    );
    if (more.length === side.length) return more;
    side = more;
  }
}

const isWhole: Works = () => true;

describe('sides', () => {
  it('[PD1] [PD2] [PD3] [PD4] are what links that work both ways reach, whichever are cut', async () => {
    const links = fc.array(fc.integer({ min: 0, max: 99 }), { minLength: 25, maxLength: 25 });
    const sizes = new Set<number>();
    await fc.assert(
      fc.property(links, fc.integer({ min: 20, max: 90 }), (drawn, share) => {
        const works: Works = (from, to) => (drawn[NODES.indexOf(from) * 5 + NODES.indexOf(to)] ?? 0) < share;
        const all = detectors();
        const nowUs = beats(all, works, 20, 0);
        for (const one of all) {
          const side = sideOf(one, nowUs, SILENCE_US);
          expect(side).toEqual(reached(works, one.self));
          sizes.add(side.length);
        }
      }),
      { numRuns: 300, seed: 5 },
    );
    expect([...sizes].sort()).toEqual([1, 2, 3, 4, 5]);
  });

  it('[PD5] change late: after the silence when a link is cut, and after the next reports when it is healed', () => {
    const all = detectors();
    const cut: Works = (from, to) => (from === 'a') === (to === 'a');
    const size = (nowUs: number): number => sideOf(all[0], nowUs, SILENCE_US).length;
    expect(size(0)).toBe(5);
    let nowUs = beats(all, isWhole, 5, 0);
    nowUs = beats(all, cut, 3, nowUs);
    expect(size(nowUs)).toBe(5);
    nowUs = beats(all, cut, 1, nowUs);
    expect(size(nowUs)).toBe(1);
    // The others must first report that they hear the node again.
    nowUs = beats(all, isWhole, 1, nowUs);
    expect(size(nowUs)).toBe(1);
    nowUs = beats(all, isWhole, 1, nowUs);
    expect(size(nowUs)).toBe(5);
  });
});

describe('what a side may do', () => {
  it('[PD6] no two sides have a majority, and none has one beside a half', () => {
    for (let members = 1; members <= 9; members++)
      for (let one = 1; one < members; one++) {
        const [mine, other] = [classifySide(one, members), classifySide(members - one, members)];
        expect([mine, other].sort().join()).toMatch(/^(majority,minority|half,half)$/);
      }
    expect(classifySide(3, 3)).toBe('whole');
  });

  it.each([
    ['[PD8]', 'goOn', ['all', 'all', 'all', 'all']],
    ['[PD9]', 'majority', ['all', 'all', 'nothing', 'nothing']],
    ['[PD10]', 'readOnly', ['all', 'all', 'staleReads', 'staleReads']],
    ['[PD11]', 'stop', ['all', 'nothing', 'nothing', 'nothing']],
  ] as const)('%s %s', (_rule, policy, taken) => {
    const standings = ['whole', 'majority', 'half', 'minority'] as const;
    expect(standings.map((standing) => allowedRequests(policy, standing))).toEqual(taken);
  });
});
