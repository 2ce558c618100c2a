import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'poll',
    'election',
    'tally',
    'stream processing',
    'snapshot',
    'replay',
    'exactly once',
    'hot partition',
    'watermark',
    'sybil attack',
    'consumer lag',
    'offset',
    'partition key',
  ],
  products: ['flink', 'kafka streams', 'spark streaming', 'kinesis', 'beam', 'storm', 'kafka', 'redis'],
  symptoms: [
    'votes are counted twice',
    'the count is wrong',
    'the result is late',
    'late events',
    'a rush of writes',
    'hot counter',
    'like counter',
    'leaderboard',
    'real time analytics',
    'aggregation',
    'ballot stuffing',
    'design a voting system',
  ],
};
