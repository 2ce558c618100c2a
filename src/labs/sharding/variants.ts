import type { Variant, Variants } from '../../scenario/lab/variants';

const code = ['positionOf'];

export const hash: Variant = {
  id: 'hash',
  title: 'Hash',
  summary:
    'The hash of a key, modulo the number of shards, picks its shard, so neighbouring keys are scattered.',
  keywords: ['hash-based sharding', 'hash partitioning'],
  knobs: { 'planner.scheme': 'hash' },
  code,
};

export const consistentHash: Variant = {
  id: 'consistent-hash',
  title: 'Consistent hash',
  summary:
    'A key belongs to the next shard clockwise on a hash ring, so a new shard takes only its own arcs.',
  knobs: { 'planner.scheme': 'consistent' },
  diagram: {
    cards: ['app', 'router', 'shards', 'planner'],
    columns: [2, 1, 1],
    opened: [{ id: 'router', wide: 0.5, isSpare: true }, { id: 'shards' }],
  },
  fault: { button: 'Add a shard', inputs: ['0s join s5'] },
  figure: { says: 'rows moved', metric: 'planner.rowsMoved', stat: 'count' },
  code,
};

export const variants: Variants = {
  title: 'Method',
  list: [
    {
      id: 'range',
      title: 'Range',
      summary: 'The sorted keys are cut into ranges, so neighbouring keys are on the same shard.',
      keywords: ['range-based sharding', 'range partitioning'],
      knobs: {},
      when: { 'planner.scheme': 'range' },
      code,
    },
    hash,
    {
      id: 'directory',
      title: 'Directory',
      summary: 'A lookup table names the shard for each block of keys, and any block can be on any shard.',
      keywords: ['directory-based sharding', 'lookup table'],
      knobs: { 'planner.scheme': 'directory' },
      code,
    },
    consistentHash,
  ],
};
