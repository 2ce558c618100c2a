import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'consensus',
    'byzantine',
    'practical byzantine fault tolerance',
    'bft',
    '3f+1',
    'quorum certificate',
    'equivocation',
    'view change',
    'checkpoint',
    'blockchain',
    'castro',
    'liskov',
    'sequence number',
  ],
  products: ['tendermint', 'cometbft', 'hyperledger', 'hotstuff', 'cosmos sdk', 'ethereum', 'bitcoin'],
  symptoms: [
    'a node lies',
    'malicious node',
    'a replica is compromised',
    'traitor',
    'byzantine generals',
    'nodes send conflicting messages',
    'untrusted participants',
    'double spend',
    'crypto',
  ],
};
