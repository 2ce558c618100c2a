import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: [
    'dynamo',
    'quorum',
    'replicas',
    'eventual consistency',
    'linearizability',
    'vector clocks',
    'siblings',
    'last write wins',
    'read repair',
    'hinted handoff',
    'sloppy quorum',
    'anti-entropy',
    'merkle tree',
    'clock skew',
  ],
  products: ['cassandra', 'dynamo', 'dynamodb', 'riak', 'scylladb', 'voldemort'],
  symptoms: [
    'replicas return different values',
    'consistency level',
    'replication factor',
    'r + w > n',
    'leaderless',
    'concurrent writes overwrite each other',
    'deleted data comes back',
    'not enough replicas',
    'stale reads',
    'tunable consistency',
    'design a key-value store',
  ],
};
