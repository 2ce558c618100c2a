import { choice, int, onOff, real, ref } from '../../../kernel/index';

const onRing = { param: 'scheme', is: ['ring'] };
const bounded = { param: 'bound', is: ['inFlight', 'keys'] };
const unbounded = { param: 'bound', is: ['none'] };

const schemeParams = {
  nodes: ref({ title: 'Nodes', help: 'The group of nodes that store the keys.', restarts: true }),
  nodesAre: choice({
    title: 'Type of nodes',
    help: 'How the nodes handle requests.',
    options: [
      { value: 'caches', title: 'caches', help: 'caches that read and write through to their database' },
      { value: 'services', title: 'services', help: 'the router forwards requests unchanged' },
    ],
    default: 'services',
    restarts: true,
  }),
  keys: int({
    title: 'Number of keys',
    help: 'Number of keys whose placement is tracked: key-0, key-1, and so on.',
    unit: 'keys',
    min: 1,
    max: 100_000,
    default: 200,
    high: 'it takes too long to count more keys after every change.',
    logScale: true,
  }),
  scheme: choice({
    title: 'Hashing scheme',
    help: 'How the router finds the owner of a key.',
    options: [
      {
        value: 'ring',
        title: 'hash ring',
        help: 'the owner of the next virtual node clockwise from the hash of the key',
      },
      { value: 'rendezvous', title: 'rendezvous', help: 'the node with the highest score for the key' },
      {
        value: 'jump',
        title: 'jump',
        help: 'needs no table; only the last node can leave without moving many keys',
      },
      {
        value: 'maglev',
        title: 'Maglev',
        help: 'nodes fill a table in turn: evenly spread, and few keys move',
      },
      {
        value: 'modulo',
        title: 'modulo n',
        help: 'the hash modulo the number of nodes: nearly all keys move after a change',
      },
    ],
    default: 'ring',
  }),
  virtualNodes: int({
    title: 'Virtual nodes',
    help: 'Number of virtual nodes of each node: its positions on the ring.',
    unit: 'vnodes',
    min: 1,
    max: 1000,
    default: 100,
    high: 'more virtual nodes need memory and hardly improve the balance.',
    logScale: true,
    when: onRing,
  }),
  hash: choice({
    title: 'Hash function',
    help: 'The function that turns names into positions.',
    options: [
      { value: 'murmur3', title: 'Murmur3', help: 'fast; distributes similar names well' },
      {
        value: 'fnv1a',
        title: 'FNV-1a',
        help: 'simple; names that differ only at the end get similar positions',
      },
      { value: 'md5', title: 'MD5', help: 'slow; distributes names well, as in Ketama' },
    ],
    default: 'murmur3',
  }),
  salted: onOff({
    title: 'Salt the hash',
    help: 'Mixes the seed of the run into every hash, so that each seed places keys and nodes differently.',
    default: false,
  }),
  operationMs: real({
    title: 'Time per operation',
    help: 'Time for each hash, division or comparison of a lookup. The router performs one lookup at a time.',
    unit: 'ms',
    min: 0,
    max: 1000,
    default: 0.001,
    logScale: true,
  }),
  clusterSize: int({
    title: 'Cluster size for lookups',
    help: 'A lookup takes as many operations as among this number of nodes. Keys are still placed on the present ones. 0 counts those.',
    unit: 'nodes',
    min: 0,
    max: 10_000,
    default: 0,
    logScale: true,
    restarts: true,
  }),
  tableSize: choice({
    title: 'Table size',
    help: 'Number of entries in the Maglev table, a prime number.',
    options: [
      { value: '251', title: '251', help: 'small: the share of a node can only change by whole entries' },
      { value: '1021', title: '1,021', help: 'a hundred entries for each of ten nodes' },
      { value: '65537', title: '65,537', help: 'as in the Maglev paper' },
    ],
    default: '1021',
    when: { param: 'scheme', is: ['maglev'] },
  }),
  heavy: ref({
    title: 'Weighted node',
    help: 'The node with a different weight. Empty means none.',
    restarts: true,
  }),
  weight: int({
    title: 'Weight',
    help: 'Share of the weighted node, compared with other nodes.',
    unit: '×',
    min: 1,
    max: 10,
    default: 1,
    low: 'with weight 0, the node gets no keys.',
    high: 'the weighted node would have nearly all keys.',
    when: { param: 'scheme', is: ['ring', 'rendezvous', 'maglev'] },
  }),
  pointsByPosition: onOff({
    title: 'Name virtual nodes by position',
    help: 'Virtual nodes are named after the position of a node in the list, not after its id.',
    default: false,
    breaks: 'when a node leaves, keys also move between the other nodes',
    when: onRing,
  }),
};

const loadParams = {
  copies: int({
    title: 'Replication factor',
    help: 'Number of nodes that store each key. Any of them can serve a read.',
    unit: 'nodes',
    min: 1,
    max: 10,
    default: 1,
    high: 'if every node stores every key, placement has no effect.',
    when: unbounded,
  }),
  nextPoints: onOff({
    title: 'Replicas on the next virtual nodes',
    help: 'Replicas go to the owners of the next virtual nodes, even if the same node owns several of them.',
    default: false,
    breaks: 'all replicas of a key can be on one node',
    when: [onRing, unbounded],
  }),
  bound: choice({
    title: 'Bounded load',
    help: 'When the owner of a key is overloaded, the next node gets the request.',
    options: [
      { value: 'none', title: 'off', help: 'the owner gets all requests for its keys' },
      {
        value: 'inFlight',
        title: 'of requests in flight',
        help: 'a node with too many requests spills them to the next',
      },
      {
        value: 'keys',
        title: 'of keys (wrong)',
        help: 'counts keys instead of requests, so a hot key counts like any other',
      },
    ],
    default: 'none',
  }),
  loadFactor: real({
    title: 'Load factor',
    help: 'Highest load of a node, as a multiple of the mean load.',
    unit: '×',
    min: 1,
    max: 10,
    default: 1.25,
    low: 'nodes below the mean load cannot take all requests.',
    high: 'the limit would have no effect.',
    when: bounded,
  }),
  nodeTimeoutMs: real({
    title: 'Node timeout',
    help: 'How long the router waits for a node; 0 sets no limit.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
  ejectAfter: int({
    title: 'Eject after',
    help: 'After this number of consecutive failures, a node is ejected and other nodes get its keys. 0 never ejects it.',
    unit: 'failures',
    min: 0,
    max: 1000,
    default: 0,
    high: 'a failed node would keep its keys for long.',
  }),
  retryAfterMs: real({
    title: 'Ejection time',
    help: 'How long an ejected node gets no requests.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 5000,
    logScale: true,
  }),
};

export const hashRouterParams = { ...schemeParams, ...loadParams };
