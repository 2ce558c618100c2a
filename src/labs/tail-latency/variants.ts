import type { Variant, Variants } from '../../scenario/lab/variants';

export const hedged: Variant = {
  id: 'hedged-requests',
  title: 'Hedged requests',
  summary:
    'When a shard is late, the aggregator also queries its other replica, and the first response wins.',
  keywords: ['backup requests', 'speculative retry'],
  knobs: { 'root.hedge': true },
  when: { 'root.hedge': true, 'root.tied': false, 'root.goodEnough': false },
  figure: { says: 'hedges sent', metric: 'root.copies', stat: 'count', isCost: true },
  code: ['beforeAttempt', 'followPercentile'],
};

export const tied: Variant = {
  id: 'tied-requests',
  title: 'Tied requests',
  summary: 'A request goes to both replicas of a shard, and the one that starts it first cancels the other.',
  knobs: { ...hedged.knobs, 'root.tied': true, 'root.hedgeDelayMs': 20 },
  when: { ...hedged.when, 'root.tied': true },
  // A slow server with a free worker starts at once, and so cancels the request that would have helped.
  fault: { button: 'Pause one server of eight', inputs: ['0s pause a1'] },
  figure: { says: 'second copies sent', metric: 'root.copies', stat: 'count', isCost: true },
  code: ['dropCopy'],
};

export const partialResults: Variant = {
  id: 'partial-results',
  title: 'Partial results',
  summary: 'The aggregator responds as soon as enough shards have, and leaves out the rest.',
  keywords: ['good-enough responses'],
  knobs: { 'root.goodEnough': true },
  when: { 'root.hedge': false, 'root.goodEnough': true },
  figure: { says: 'incomplete responses', metric: 'clients.requests.degraded', stat: 'count', isCost: true },
  code: ['onShardResult'],
};

export const variants: Variants = {
  title: 'Strategy',
  list: [
    {
      id: 'wait-for-all',
      title: 'Wait for all',
      summary: 'The aggregator queries one replica of each shard, and waits for the slowest.',
      knobs: {},
      when: { 'root.hedge': false, 'root.goodEnough': false },
      code: ['onShardResult'],
    },
    hedged,
    tied,
    partialResults,
  ],
};
