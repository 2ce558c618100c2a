import type { Variant, Variants } from '../../scenario/lab/variants';
import { situations } from './situations';

const ALB = {
  title: 'AWS: Routing algorithms of the Application Load Balancer',
  url: 'https://docs.aws.amazon.com/elasticloadbalancing/latest/application/edit-target-group-attributes.md',
};
const NGINX_GUIDE = {
  title: 'nginx: HTTP Load Balancing',
  url: 'https://github.com/nginx/documentation/blob/76d2906026e5/content/nginx/admin-guide/load-balancer/http-load-balancer.md',
};

export const leastConnections: Variant = {
  id: 'least-connections',
  title: 'Least connections',
  summary: 'Each request goes to the server with the fewest requests in flight.',
  brief: 'Picks the least busy server.',
  chooseWhen: { says: 'requests vary in cost, or servers in size', source: ALB },
  keywords: ['least outstanding requests', 'join the shortest queue'],
  knobs: { 'lb.strategy': 'leastConnections' },
  code: ['pickLeastConnections'],
};

export const ipHash: Variant = {
  id: 'ip-hash',
  title: 'IP hash, rendezvous',
  summary: 'A hash of the client’s address picks the server, so each client keeps its server.',
  brief: 'Hashes the client’s address.',
  chooseWhen: { says: 'each client must stay on one server', source: NGINX_GUIDE },
  keywords: ['sticky sessions', 'session affinity', 'source hash'],
  knobs: { 'lb.strategy': 'ipHash' },
  code: ['pickRendezvous'],
};

export const variants: Variants = {
  title: 'Policy',
  question: 'Which policy suits which servers and clients?',
  situations,
  figure: { title: 'Queue depth', says: 'requests queued in total', metric: 's*.queueLength', stat: 'last' },
  list: [
    {
      id: 'round-robin',
      title: 'Round robin',
      summary: 'The servers get requests in turn, whatever their load.',
      brief: 'Takes the servers in turn.',
      chooseWhen: { says: 'servers are alike, and so are requests', source: ALB },
      usual: ALB,
      knobs: {},
      when: { 'lb.strategy': 'roundRobin' },
      code: ['pickRoundRobin'],
      exception: { kind: 'unmeasured', says: 'Simple: needs no weights or load data.' },
    },
    leastConnections,
    {
      id: 'least-response-time',
      title: 'Least response time',
      summary: 'Each request goes to the server with the lowest product of recent latency and load.',
      brief: 'Weighs latency and load.',
      chooseWhen: {
        says: 'single servers turn slow at times',
        source: {
          title: 'Linkerd: Beyond Round Robin: Load Balancing for Latency',
          url: 'https://linkerd.io/2016/03/16/beyond-round-robin-load-balancing-for-latency/',
        },
      },
      keywords: ['peak EWMA', 'least latency'],
      knobs: { 'lb.strategy': 'peakEwma' },
      code: ['pickPeakEwma'],
    },
    {
      id: 'two-choices',
      title: 'Two random choices',
      summary: 'Two servers are drawn at random, and the one with fewer requests in flight gets the request.',
      brief: 'Picks the less busy of two.',
      chooseWhen: { says: 'several balancers share the same servers', source: NGINX_GUIDE },
      keywords: ['power of two choices', 'P2C'],
      knobs: { 'lb.strategy': 'powerOfTwo' },
      code: ['pickPowerOfTwo'],
    },
    {
      id: 'random',
      title: 'Random',
      summary: 'Each request goes to a server drawn at random, whatever its load.',
      brief: 'Draws any server.',
      chooseWhen: {
        says: 'servers of a large fleet come and go',
        source: {
          title: 'HAProxy: Implement random-based load balancing',
          url: 'https://github.com/haproxy/haproxy/commit/760e81d35606b487b5a1ada47ebaa58bc9a25b52',
        },
      },
      knobs: { 'lb.strategy': 'random' },
      code: ['pickRandom'],
      exception: { kind: 'unmeasured', says: 'Needs no state, not even a counter.' },
    },
    {
      id: 'weighted-round-robin',
      title: 'Weighted round robin',
      summary: 'The servers take turns, and one with twice the weight gets twice as many.',
      brief: 'Gives bigger servers more turns.',
      chooseWhen: { says: 'servers differ in size by a known factor', source: NGINX_GUIDE },
      keywords: ['WRR'],
      knobs: { 's1.weight': 2, 'lb.strategy': 'weightedInterleaved' },
      when: { 'lb.strategy': ['weightedInterleaved', 'weightedSmooth'] },
      code: ['pickInterleaved', 'pickSmooth'],
    },
    ipHash,
    {
      id: 'ring-hash',
      title: 'Consistent hash',
      summary: 'A client goes to the next server clockwise on a hash ring, whatever its load.',
      brief: 'Takes the next server on a ring.',
      chooseWhen: { says: 'the servers are caches that come and go', source: NGINX_GUIDE },
      keywords: ['ring hash', 'ketama'],
      knobs: { 'lb.strategy': 'consistentHash' },
      code: ['pickClockwise'],
      exception: { kind: 'unmeasured', says: 'Sticky too, with one lookup on a hash ring.' },
    },
    {
      id: 'consistent-hash',
      title: 'Consistent hash, bounded',
      summary:
        'A client goes to the next server clockwise on a hash ring, skipping those at their load bound.',
      brief: 'Sticky, but skips full servers.',
      chooseWhen: {
        says: 'you need affinity, but some keys are hot',
        source: {
          title: 'Vimeo: Improving load balancing with a new consistent-hashing algorithm',
          url: 'https://medium.com/vimeo-engineering-blog/improving-load-balancing-with-a-new-consistent-hashing-algorithm-9f1bd75709ed',
        },
      },
      keywords: ['bounded loads'],
      knobs: { 'lb.strategy': 'consistentHashBounded' },
      code: ['pickOnRing'],
    },
  ],
};
