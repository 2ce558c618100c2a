import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';

export const HASH_RING = {
  title: 'Holt: Basic Hash Ring',
  url: 'https://github.com/gholt/ring/blob/76a793e37f4c/BASIC_HASH_RING.md',
};

const RENDEZVOUS = {
  title: 'Lohfink: RendezvousHash',
  url: 'https://github.com/clohfink/RendezvousHash/blob/9596051bf717/README.md',
};

export const HRW = { title: 'HRW: README and benchmarks', url: 'https://hex.pm/packages/hrw/0.1.0/files' };

/** The lab has one more cache, which can join. */
const nodes: SituationNumber = {
  id: 'nodes',
  name: 'number of nodes',
  unit: 'count',
  from: 2,
  to: 10,
  setting: 'nodes.present',
};

const virtualNodes: SituationNumber = {
  id: 'virtual-nodes',
  name: 'number of virtual nodes',
  unit: 'count',
  from: 2,
  to: 1000,
  setting: 'router.virtualNodes',
};

/** By default enough keys that their number per node shows the scheme, and not the luck of a small sample. */
const keys: SituationNumber = {
  id: 'keys',
  name: 'number of keys',
  unit: 'count',
  from: 100,
  to: 100_000,
  default: 5000,
  setting: 'router.keys',
  reach: 'column',
};

/** So many reads of each key leave almost none unread. */
const READS_PER_KEY = 5;
const JOIN_SEC = 8;

const nodeJoins: SituationTemplate = {
  id: 'node-joins',
  title: 'A node joins',
  caption: '{nodes} caches with {clients.keys} keys get one more',
  numbers: [nodes, virtualNodes],
  given: ['nodes.ttlMs'],
  run: (_, { setting, absent }) => {
    const joining = absent('nodes').slice(0, 1);
    const traffic = Math.ceil((READS_PER_KEY * setting('clients.keys')) / JOIN_SEC);
    return {
      // Every key is cached before the join, and the database keeps up even when all requests miss.
      knobs: {
        'clients.ratePerSec': traffic,
        'nodes.capacity': 2 * setting('clients.keys'),
        'db.workers': Math.ceil((1.5 * traffic * setting('db.serviceTimeMs')) / 1000),
      },
      inputs: joining.map((id) => `0s join ${id}`),
      toSec: JOIN_SEC,
      ...(joining.length === 0 && {
        obstacle: 'All nodes are present, so none can join: lower their number.',
      }),
    };
  },
  figure: { name: 'cache misses', better: 'lower', metric: 'db.requests.arrived', stat: 'count' },
  expected: {
    ordering: [['ring-with-virtual-nodes', 'plain-ring', 'rendezvous'], ['modulo']],
    why: 'Modulo gives most keys another owner, where they miss. The others move only the keys of the new node.',
    source: HASH_RING,
  },
};

const nodeLeaves: SituationTemplate = {
  id: 'node-leaves',
  title: 'A node leaves',
  caption: 'One of {nodes} leaves; {keys} keys in all',
  numbers: [nodes, virtualNodes, keys],
  run: (numbers, { present }) => ({
    inputs: ['0s leave $victim'],
    victims: present('nodes'),
    toSec: 1,
    ...(numbers.nodes < 2 && { obstacle: 'No other node could take the keys: raise the number of nodes.' }),
  }),
  figure: {
    name: 'maximum of keys moved to one node',
    better: 'lower',
    metric: 'router.mostKeysGained',
    stat: 'last',
  },
  expected: {
    ordering: [
      ['rendezvous', 'ring-with-virtual-nodes'],
      ['plain-ring', 'modulo'],
    ],
    why: 'On a plain ring one neighbour inherits all its keys. Virtual nodes and rendezvous share them out; modulo moves most keys.',
    source: RENDEZVOUS,
  },
};

const balance: SituationTemplate = {
  id: 'balance',
  title: 'Balance',
  caption: '{keys} keys on {nodes} nodes; {virtual-nodes} virtual nodes each',
  numbers: [virtualNodes, nodes, keys],
  run: () => ({ inputs: [], toSec: 1 }),
  figure: { name: 'peak-to-mean ratio of keys', better: 'lower', metric: 'router.fullest', stat: 'last' },
  expected: {
    ordering: [['modulo', 'rendezvous'], ['ring-with-virtual-nodes'], ['plain-ring']],
    why: 'Random points cut a ring into unequal arcs, and more points even them out. The others give each node the same chance.',
    source: HASH_RING,
  },
};

const lookups: SituationTemplate = {
  id: 'lookups',
  title: 'Lookup cost',
  caption: 'The router finds a key among {cluster-size} nodes',
  numbers: [
    {
      id: 'cluster-size',
      name: 'size of the cluster',
      unit: 'count',
      from: 2,
      to: 10_000,
      default: 100,
      setting: 'router.clusterSize',
      reach: 'column',
    },
    virtualNodes,
  ],
  // At the lab's slowed speed, the router could not keep up in a large cluster.
  distances: 'real',
  assumes:
    'The operations are counted for a cluster of this size, while the lab’s few caches serve the requests. One operation takes a few nanoseconds.',
  run: () => ({ inputs: [], toSec: 1 }),
  figure: {
    name: 'number of CPU operations',
    better: 'lower',
    metric: 'router.operationsPerLookup',
    stat: 'last',
  },
  expected: {
    ordering: [['modulo'], ['plain-ring'], ['ring-with-virtual-nodes'], ['rendezvous']],
    why: 'Modulo hashes and divides. A ring needs a binary search of its points, and rendezvous hashes and compares every node.',
    source: HRW,
  },
};

export const situations: readonly SituationTemplate[] = [nodeJoins, nodeLeaves, balance, lookups];
