import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: [
    'swim',
    'membership',
    'failure detector',
    'memberlist',
    'consul',
    'lifeguard',
    'rumour',
    'epidemic',
    'anti-entropy',
    's3 outage',
  ],
  products: [
    'serf',
    'memberlist',
    'consul',
    'cassandra',
    'akka cluster',
    'redis cluster',
    'ringpop',
    'scylladb',
    'nomad',
  ],
  symptoms: [
    'a healthy node is declared dead',
    'nodes are marked down',
    'false positives',
    'members flap',
    'nodes join and leave',
    'who is alive',
    'missed heartbeats',
    'failure detection',
    'peer to peer',
    'cluster membership',
  ],
};
