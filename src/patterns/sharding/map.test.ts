// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine/index';
import { hashOf } from '../consistent-hashing/index';
import { firstMap, transfersTo, upperPart, type LayoutRules } from './layout';
import { compiled, machine, type MoveEvent, type MoveStateName } from './machine';
import {
  CIRCLE,
  HASH_SLOTS,
  ownerOf,
  ownersBetween,
  positionOf,
  positionsOf,
  rangeAt,
  reassign,
} from './map';
import { sayPart, shardsOfKeys } from './show';
import { adoptMap, beginLeaving, createStore, standingOf, versionOf, writeRow } from './store';

const FOUR = ['s1', 's2', 's3', 's4'];
const FIVE = [...FOUR, 's5'];
const SCHEMES = ['range', 'hash', 'consistent', 'directory'] as const;

function rules(scheme: (typeof SCHEMES)[number]): LayoutRules {
  return { scheme, keys: 1000, entryKeys: 50, virtualNodes: 50 };
}

function ownersOf(map: ReturnType<typeof firstMap>): string[] {
  return Array.from({ length: 1000 }, (_, key) => ownerOf(map, key));
}

describe('a map', () => {
  it('[SH1] places keys by themselves, their hash, or their entry', () => {
    const hash = hashOf('murmur3', 'key-123');
    const positions = SCHEMES.map((scheme) => positionOf(firstMap(rules(scheme), FOUR), 123));
    expect(positions).toEqual([123, hash % 840, hash, 2]);
    for (let n = 1; n <= 8; n++) expect(HASH_SLOTS % n).toBe(0);
  });

  it('[SH1] by hash, the owner is the hash modulo the number of shards', () => {
    for (const shards of [FOUR, FIVE, FIVE.slice(0, 3)]) {
      const map = firstMap(rules('hash'), shards);
      for (let key = 0; key < 1000; key++)
        expect(ownerOf(map, key)).toBe(shards[hashOf('murmur3', `key-${key}`) % shards.length]);
    }
  });

  it.each(SCHEMES)('[SH2] %s: every position has one range, and a key outside has no owner', (scheme) => {
    const map = firstMap(rules(scheme), FOUR);
    expect(map.ranges[0].from).toBe(0);
    expect(map.ranges.at(-1)?.to).toBe(positionsOf(map));
    for (const [i, { from }] of map.ranges.entries()) if (i > 0) expect(from).toBe(map.ranges[i - 1].to);
    const outside = [-1, 1000, 5000].map((key) => ownerOf(map, key));
    if (scheme === 'range' || scheme === 'directory') expect(outside).toEqual(['', '', '']);
    else for (const owner of outside) expect(FOUR).toContain(owner);
  });

  it('[SH3] keys in a row are at one shard by range, at its neighbour beyond the border, and at all by hash', () => {
    const [range, hash, consistent, directory] = SCHEMES.map((scheme) => firstMap(rules(scheme), FOUR));
    expect(ownersBetween(range, 0, 250)).toEqual(['s1']);
    expect(ownersBetween(range, 0, 251)).toEqual(['s1', 's2']);
    expect(ownersBetween(range, 990, 1001)).toEqual([]);
    expect(ownersBetween(directory, 40, 60)).toEqual(['s1', 's2']);
    for (const map of [hash, consistent]) expect(ownersBetween(map, 0, 2).sort()).toEqual(FOUR);
  });

  it('[SH4] a reassigned part has a new owner and epoch, and nothing else changes', async () => {
    const span = fc
      .tuple(fc.nat(999), fc.nat(999))
      .map(([a, b]) => ({ from: Math.min(a, b), to: Math.max(a, b) + 1 }));
    await fc.assert(
      fc.property(fc.array(fc.tuple(span, fc.constantFrom(...FIVE)), { maxLength: 8 }), (changes) => {
        let map = firstMap(rules('range'), FOUR);
        const known = Array.from({ length: 1000 }, (_, key) => ({ ...rangeAt(map, key) }));
        for (const [one, owner] of changes) {
          map = reassign(map, [one], owner);
          for (let key = one.from; key < one.to; key++)
            Object.assign(known[key], { owner, epoch: map.version });
        }
        const told = known.map((_, key) => rangeAt(map, key));
        expect(told.map(({ owner, epoch }) => `${owner} ${epoch}`)).toEqual(
          known.map(({ owner, epoch }) => `${owner} ${epoch}`),
        );
      }),
      { numRuns: 60 },
    );
  });

  it('[SH5] the arcs are those of a hash ring, cut open at 0', () => {
    const map = firstMap(rules('consistent'), FOUR);
    expect(rangeAt(map, 0).owner).toBe(rangeAt(map, CIRCLE - 1).owner);
    expect(map.ranges.length).toBeGreaterThan(100);
  });

  it.each([
    ['consistent', 0.14, 0.26],
    ['hash', 0.76, 0.84],
  ] as const)('[SH6] %s: a fifth shard moves from %f to %f of the keys', (scheme, low, high) => {
    const [before, wanted] = [FOUR, FIVE].map((shards) => firstMap(rules(scheme), shards));
    let map = before;
    for (const { spans, to } of transfersTo(before, wanted)) map = reassign(map, spans, to);
    expect(ownersOf(map)).toEqual(ownersOf(wanted));
    expect(transfersTo(map, wanted)).toEqual([]);
    const [old, now] = [ownersOf(before), ownersOf(map)];
    const moved = now.filter((owner, key) => owner !== old[key]);
    expect(moved.length / 1000).toBeGreaterThan(low);
    expect(moved.length / 1000).toBeLessThan(high);
    if (scheme === 'consistent') expect(new Set(moved)).toEqual(new Set(['s5']));
  });

  it('[SH7] a shard is split where half of its load is, and its first position stays', () => {
    const map = firstMap(rules('range'), FOUR);
    expect(upperPart(map, 's1', 100)).toEqual([{ from: 100, to: 250 }]);
    expect(upperPart(map, 's1', 0)).toEqual([{ from: 1, to: 250 }]);
    expect(upperPart(map, 's1', -1)).toEqual([{ from: 125, to: 250 }]);
    expect(upperPart(map, 's2', 900)).toEqual([{ from: 375, to: 500 }]);
    const alone = reassign(map, [{ from: 1, to: 250 }], 's5');
    expect(upperPart(alone, 's1', 0)).toEqual([]);
    expect(upperPart(map, 's5', 3)).toEqual([]);
  });

  it('says what a shard has, and draws all keys as a strip', () => {
    const texts = SCHEMES.map((scheme) => sayPart(firstMap(rules(scheme), FOUR), 's1'));
    expect(texts).toEqual([
      '0 – 249',
      '210 of 840 slots',
      expect.stringMatching(/^\d+ % of the ring$/),
      '5 entries',
    ]);
    const { owners, moving } = shardsOfKeys(firstMap(rules('range'), FOUR), 8, [{ from: 0, to: 200 }]);
    expect(owners).toEqual(['s1', 's1', 's2', 's2', 's3', 's3', 's4', 's4']);
    expect(moving).toEqual([true, true, false, false, false, false, false, false]);
  });
});

describe('a shard', () => {
  const map = firstMap(rules('range'), FOUR);

  it('[SH8] [SH9] serves its own keys, and their versions grow', () => {
    const store = createStore();
    expect(standingOf(store, 's1', 7)).toBe('foreign');
    adoptMap(store, 's1', map);
    expect([7, 249, 250, 1000].map((key) => standingOf(store, 's1', key))).toEqual([
      'own',
      'own',
      'foreign',
      'foreign',
    ]);
    const versions = [writeRow(store, 7, 1, 50), writeRow(store, 7, 2, 50), writeRow(store, 7, 3, 40)];
    expect(versions).toEqual([50, 51, 52]);
  });

  it('[SH14] a map about other keys does not end what it is giving away', () => {
    const store = createStore();
    adoptMap(store, 's1', map);
    const transfer = { $shared: true, from: 's1', to: 's5', spans: [{ from: 100, to: 250 }] } as const;
    beginLeaving(store, 1, transfer);
    writeRow(store, 120, 1, 50);
    const other = reassign(map, [{ from: 600, to: 700 }], 's5');
    expect(adoptMap(store, 's1', other)).toBe(true);
    expect(store.leaving?.log.length).toBe(1);
    adoptMap(store, 's1', reassign(other, transfer.spans, 's5'));
    expect([store.leaving, versionOf(store, 120), versionOf(store, 99)]).toEqual([null, 0, 1]);
    expect(adoptMap(store, 's1', other)).toBe(false);
  });
});

describe('the machine of a move', () => {
  const fact = fc.boolean();
  const events: fc.Arbitrary<MoveEvent> = fc.oneof(
    fc.constantFrom({ type: 'begun' }, { type: 'shardGone' }, { type: 'reopened' }),
    fc.record({ type: fc.constant('stored'), allCopied: fact, fewLeft: fact, nothingLeft: fact }),
    fc.record({ type: fc.constant('unanswered'), closedTooLong: fact }),
    fc.record({ type: fc.constant('told'), bothKnow: fact }),
  );

  it("[MA1] the table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(fc.array(events, { maxLength: 40, size: 'max' }), (path) => {
        let snapshot = machine.resolveState({ value: 'idle' });
        let mode: MoveStateName = 'idle';
        for (const event of path) {
          [snapshot] = transition(machine, snapshot, event);
          mode = nextState(compiled, mode, event).to;
          expect(mode).toBe(snapshot.value);
        }
      }),
    );
  });
});
