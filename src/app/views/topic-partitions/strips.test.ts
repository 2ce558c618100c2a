import { describe, expect, it } from 'vitest';
import type { GroupPicture, TopicPartitions } from '../../../nodes/partitioned-log/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { nodeSnapshot } from '../cluster/testing/node-snapshot';
import {
  labelOverlapsOf,
  lagOf,
  positionOnStrip,
  describeGroup,
  describeZombies,
  spanOf,
  segmentsOf,
  stripsOf,
  type Strip,
} from './strips';

type Told = NodeSnapshot<TopicPartitions>;

const controller: Told = nodeSnapshot('k', {
  role: 'controller',
  partitions: [
    { leader: 'b1', replicas: ['b1', 'b2', 'b3'], inSync: ['b1', 'b2'] },
    { leader: '', replicas: ['b2', 'b3', 'b1'], inSync: ['b2'] },
  ],
});
const disk = (id: string, ends: number[], marks: number[]): Told =>
  nodeSnapshot(id, { role: 'broker', starts: [0, 2], ends, marks });
const brokers = [disk('b1', [30, 8], [28, 8]), disk('b2', [28, 9], [27, 9]), disk('b3', [11, 5], [11, 5])];
const group: GroupPicture = {
  role: 'coordinator',
  generation: 4,
  joining: false,
  owners: ['c1', 'c2'],
  committed: [20, -1],
};
const reader = (id: string, partition: number, position: number, next: number): Told =>
  nodeSnapshot(id, { role: 'consumer', readings: [{ partition, position, next }], works: partition });

const told = [
  controller,
  nodeSnapshot<TopicPartitions>('g', group),
  ...brokers,
  reader('c1', 0, 22, 26),
  reader('c2', 1, 4, 9),
];

describe('strips', () => {
  it('put together what the nodes tell: the log of the leader, the other copies, the group and its readers', () => {
    const [first, second] = stripsOf(told);
    expect(first).toEqual({
      partition: 0,
      leader: 'b1',
      start: 0,
      end: 30,
      mark: 28,
      followers: [
        { id: 'b2', end: 28, inSync: true },
        { id: 'b3', end: 11, inSync: false },
      ],
      owner: 'c1',
      committed: 20,
      readers: [{ id: 'c1', position: 22, next: 26, works: true }],
    });
    // Without a leader, the log of an in-sync replica is used.
    expect(second).toMatchObject({ leader: '', start: 2, end: 9, mark: 9, committed: 0, owner: 'c2' });
    expect(stripsOf(told).map(lagOf)).toEqual([10, 7]);
  });

  it('are none before there is a map, and have no readers before there is a group', () => {
    expect(stripsOf([nodeSnapshot<TopicPartitions>('k', null)])).toEqual([]);
    expect(stripsOf([controller, ...brokers])[0]).toMatchObject({
      owner: '',
      readers: [],
    });
  });

  it('say how the group stands', () => {
    const strips = stripsOf(told);
    expect(describeGroup(group, strips)).toBe(
      'Generation 4: 2 consumers read 2 partitions. Consumer lag: 17 records.',
    );
    expect(describeGroup(null, strips)).toBe('The group has no coordinator.');
  });
});

const strip: Strip = {
  partition: 0,
  leader: 'b1',
  start: 0,
  end: 30,
  mark: 28,
  followers: [],
  owner: 'c1',
  committed: 20,
  readers: [{ id: 'c1', position: 22, next: 26, works: true }],
};

describe('a strip', () => {
  it('names who reads without owning it, beside whoever does', () => {
    const zombie = { id: 'c3', position: 21, next: 21, works: false };
    const both = { ...strip, readers: [...strip.readers, zombie] };
    expect(labelOverlapsOf(both, 20)).toEqual([0, 1]);
    expect(labelOverlapsOf(both, 10)).toEqual([0, 0]);
    expect([describeZombies([strip]), describeZombies([both])]).toEqual([
      '',
      'c3 no longer owns what it reads.',
    ]);
  });

  it('ends with the newest record and shows what has become of those before it', () => {
    const shown = segmentsOf(strip, 20).map(({ fate, left, width }) => [fate, left * 20, width * 20]);
    expect(shown).toEqual([
      ['committed', 0, 10],
      ['done', 10, 2],
      ['fetched', 12, 4],
      ['waiting', 16, 2],
      ['tentative', 18, 2],
    ]);
  });

  it('marks the records that were skipped', () => {
    const shown = segmentsOf({ ...strip, skipped: { from: 12, to: 15 } }, 20).slice(0, 3);
    expect(shown.map(({ fate, width }) => `${width * 20} ${fate}`)).toEqual([
      '2 committed',
      '3 skipped',
      '5 committed',
    ]);
  });

  it('marks the records that were read again', () => {
    const shown = segmentsOf({ ...strip, again: { from: 15, to: 19 } }, 20).slice(0, 4);
    expect(shown.map(({ fate, width }) => `${width * 20} ${fate}`)).toEqual([
      '5 committed',
      '4 again',
      '1 committed',
      '2 done',
    ]);
  });

  it('begins where the log does, and has no place for what lies before it', () => {
    expect(segmentsOf({ ...strip, start: 25 }, 20)[0]).toEqual({ fate: 'fetched', left: 0.75, width: 0.05 });
    expect([9, 10, 30].map((offset) => positionOnStrip(offset, strip, 20))).toEqual([null, 0, 1]);
  });

  it('is as long as it takes for everything that is not done, the same for all', () => {
    expect(spanOf([strip])).toBe(36);
    expect(spanOf([strip, { ...strip, end: 330, mark: 330 }])).toBe(500);
    expect(spanOf([{ ...strip, end: 9000, committed: 0 }])).toBe(12_000);
    expect(spanOf([{ ...strip, followers: [{ id: 'b3', end: 0, inSync: false }] }])).toBe(50);
  });
});
