import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'consensus',
    'multi-paxos',
    'ballot',
    'proposer',
    'acceptor',
    'learner',
    'promise',
    'quorum',
    'flexible paxos',
    'duelling proposers',
    'livelock',
    'chubby',
    'lamport',
    'election timeout',
  ],
  products: ['chubby', 'spanner', 'megastore', 'cassandra lightweight transactions', 'ceph', 'foundationdb'],
  symptoms: [
    'servers must agree on one value',
    'proposers outbid each other',
    'no value is chosen',
    'prepare and accept',
    'synod',
    'agreement',
  ],
};
