import type { Variant, Variants } from '../../scenario/lab/variants';

export const leastConnections: Variant = {
  id: 'least-connections',
  title: 'Least connections',
  summary: 'Each request goes to the server with the fewest requests in flight.',
  keywords: ['least outstanding requests', 'join the shortest queue'],
  knobs: { 'lb.strategy': 'leastConnections' },
  code: ['pickLeastConnections'],
};

export const ipHash: Variant = {
  id: 'ip-hash',
  title: 'IP hash',
  summary: 'A hash of the client’s address picks the server, so each client keeps its server.',
  keywords: ['sticky sessions', 'session affinity', 'source hash'],
  knobs: { 'lb.strategy': 'ipHash' },
  code: ['pickRendezvous'],
};

export const variants: Variants = {
  title: 'Policy',
  figure: { title: 'Queue depth', says: 'requests queued in total', metric: 's*.queueLength', stat: 'last' },
  list: [
    {
      id: 'round-robin',
      title: 'Round robin',
      summary: 'The servers get requests in turn, whatever their load.',
      knobs: {},
      when: { 'lb.strategy': 'roundRobin' },
      code: ['pickRoundRobin'],
    },
    leastConnections,
    {
      id: 'weighted-round-robin',
      title: 'Weighted round robin',
      summary: 'The servers take turns, and one with twice the weight gets twice as many.',
      keywords: ['WRR'],
      knobs: { 's1.weight': 2, 'lb.strategy': 'weightedInterleaved' },
      when: { 'lb.strategy': ['weightedInterleaved', 'weightedSmooth'] },
      code: ['pickInterleaved', 'pickSmooth'],
    },
    ipHash,
    {
      id: 'consistent-hash',
      title: 'Consistent hash',
      summary:
        'A client goes to the next server clockwise on a hash ring, skipping those at their load bound.',
      keywords: ['ring hash', 'bounded loads'],
      knobs: { 'lb.strategy': 'consistentHashBounded' },
      code: ['pickOnRing'],
    },
    {
      id: 'random',
      title: 'Random',
      summary: 'Each request goes to a server drawn at random, whatever its load.',
      knobs: { 'lb.strategy': 'random' },
      code: ['pickRandom'],
    },
    {
      id: 'least-response-time',
      title: 'Least response time',
      summary: 'Each request goes to the server with the lowest product of recent latency and load.',
      keywords: ['peak EWMA', 'least latency'],
      knobs: { 'lb.strategy': 'peakEwma' },
      code: ['pickPeakEwma'],
    },
  ],
};
