import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { fraction, multiple, percent } from '../claim-words';
import { ipHash, leastConnections } from './variants';

export const LIMITS = {
  lateDetectionSec: 2.8,
  detectionSec: 1.4,
  p99Ratio: 1 / 3,
  queueRatio: 4,
  errorsRatio: 0.2,
  slowStartP99Ratio: 0.5,
};

/** Ten servers, of which four are present at the start. Each has its place in one column on the canvas. */
const servers: ScenarioNode[] = Array.from({ length: 10 }, (_, i) => ({
  id: `s${i + 1}`,
  kind: 'service',
  group: 'servers',
  present: i < 4,
  at: [620, i * 156],
  params: {
    workers: 2,
    serviceTimeMs: 100,
    serviceShape: 'exponential',
    queueCapacity: 12,
  },
}));

/** No timeouts and no full queues. So a slow server only affects response times. */
const PATIENT = { 'clients.timeoutMs': 0, 'lb.serverTimeoutMs': 0, 'servers.queueCapacity': 1000 };

/** s2 fails at once over a short link, so it looks idle. The load of the four servers would be 80 %. */
const BLACK_HOLE = {
  'links.latencyMs': 2,
  'servers.workers': 1,
  'servers.serviceTimeMs': 60,
  'clients.ratePerSec': 53,
  's2.failureRatio': 1,
  's2.failsFast': true,
};

export const lab: Lab = {
  invitation: {
    is: 'These four servers share 40 req/s.',
    try: 'Crash one and see who notices.',
  },
  opening: {
    opened: [
      { id: 'lb', wide: 1.08, apart: 56, isSpare: true },
      { id: 'servers', shows: ['load'], isSpare: true },
    ],
  },
  scenario: {
    version: 2,
    title: 'Load balancing',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 234],
        params: { to: 'lb', ratePerSec: 40, clients: 400, clientSkew: 0.6, timeoutMs: 2000 },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [300, 234],
        params: { servers: 'servers', serverTimeoutMs: 2000, roundsEjectedDown: true },
      },
      ...servers,
    ],
    links: [
      { between: ['clients', 'lb'], latencyMs: 90 },
      ...servers.map(({ id }) => ({ between: ['lb', id] as const, latencyMs: 130 })),
    ],
  },
  network: {
    spans: [
      ['clients', 'lb', 'user'],
      ['lb', 'servers', 'zone'],
    ],
  },
  knobs: [
    { target: 'lb.strategy', section: 'Balancing' },
    { target: 'lb.withReplacement', section: 'Balancing' },
    { target: 'lb.loadFactor', section: 'Balancing' },
    { target: 'lb.decayMs', section: 'Balancing' },
    { target: 'lb.loadSource', section: 'Balancing' },
    { target: 'lb.serverTimeoutMs', section: 'Balancing' },
    { target: 'clients.ratePerSec', range: [1, 400], section: 'Traffic' },
    { target: 'clients.shape', section: 'Traffic' },
    { target: 'clients.peak', section: 'Traffic' },
    { target: 'clients.periodSec', section: 'Traffic' },
    { target: 'clients.clients', range: [1, 100_000], section: 'Traffic' },
    { target: 'clients.clientSkew', section: 'Traffic' },
    { target: 'clients.timeoutMs', section: 'Traffic' },
    { target: 'servers.present', title: 'Servers', section: 'Servers' },
    { target: 'servers.workers', section: 'Servers' },
    { target: 'servers.serviceTimeMs', range: [1, 5000], section: 'Servers' },
    { target: 'servers.serviceShape', section: 'Servers' },
    { target: 'servers.serviceCv', section: 'Servers' },
    { target: 'servers.queueCapacity', range: [0, 10_000], section: 'Servers' },
    { target: 's1.weight', title: 'Weight of s1', section: 'Servers' },
    { target: 's2.failureRatio', title: 'Error rate of s2', section: 'Servers' },
    { target: 's2.failsFast', title: 's2 fails fast', section: 'Servers' },
    { target: 's2.hangRatio', title: 's2 hangs', section: 'Servers' },
    { target: 'lb.probes', section: 'Health' },
    { target: 'lb.probeIntervalMs', section: 'Health' },
    { target: 'lb.probeIntervalFrom', section: 'Health' },
    { target: 'lb.probeTimeoutMs', section: 'Health' },
    { target: 'lb.unhealthyThreshold', section: 'Health' },
    { target: 'lb.healthyThreshold', section: 'Health' },
    { target: 'lb.ejection', section: 'Health' },
    { target: 'lb.failuresInARow', section: 'Health' },
    { target: 'lb.failureRatio', section: 'Health' },
    { target: 'lb.ejectionMs', section: 'Health' },
    { target: 'lb.maxEjectedRatio', section: 'Health' },
    { target: 'lb.panicBelow', section: 'Health' },
    { target: 'lb.slowStartMs', section: 'Health' },
    { target: 'lb.breaker', section: 'Health' },
  ],
  mainKnobs: [
    'lb.strategy',
    's1.weight',
    'clients.ratePerSec',
    'clients.timeoutMs',
    'lb.probeIntervalMs',
    'lb.unhealthyThreshold',
  ],
  presets: [
    {
      id: 'theory',
      title: 'Ten servers, one worker each',
      help: 'The textbook setting at 90 % load: links without delay, queues without limits. A request takes one second of service on average.',
      knobs: {
        'servers.present': 10,
        'servers.workers': 1,
        'servers.serviceTimeMs': 1000,
        'servers.queueCapacity': 100_000,
        'links.latencyMs': 0,
        'clients.ratePerSec': 9,
        'clients.timeoutMs': 0,
        'clients.clients': 100_000,
        'clients.clientSkew': 0,
        'lb.serverTimeoutMs': 0,
        'lb.probes': false,
      },
    },
    {
      id: 'black-hole',
      title: 'A server that fails fast',
      help: 'Short links and 80 % load. s2 fails every request at once.',
      knobs: {
        ...BLACK_HOLE,
        'lb.strategy': 'leastConnections',
      },
    },
  ],
  charts: [
    {
      id: 'share',
      title: 'Traffic share',
      unit: '',
      help: 'The share of all requests that each server gets.',
      top: 0.5,
      series: [{ label: '', metric: 'requests.arrived', of: 'servers', stat: 'share' }],
    },
    {
      id: 'server-load',
      formerId: 'in-flight',
      title: 'Load per server',
      unit: 'requests',
      help: 'Requests that each server is serving or has in its queue.',
      series: [{ label: '', metric: ['busyWorkers', 'queueLength'], of: 'servers', stat: 'mean' }],
    },
  ],
  views: ['statechart', 'space-time'],
  invariants: ['no-request-to-removed', 'sticky-clients', 'spares-the-busiest'],
  outcomes: [
    {
      id: 'outage',
      title: 'An outage',
      help: 'For two seconds almost no request succeeds.',
      when: { metric: 'throughputPerSec', below: 1, overSec: 2 },
    },
    {
      id: 'no-server-left',
      title: 'A balancer without servers',
      help: 'The balancer runs, but it has marked every server unhealthy.',
      when: { metric: 'lb.healthyServers', below: 1 },
    },
    {
      id: 'client-moved',
      title: 'A client moved needlessly',
      help:
        'The strategy is sticky: it ties each client to a server. The balancer sends a client to another ' +
        'server although its own one is healthy.',
      when: { metric: 'lb.movedClients', above: 0 },
      needs: { 'lb.strategy': ['ipHash', 'consistentHash', 'consistentHashBounded'] },
    },
  ],
  experiments: [
    {
      id: 'kill-a-server',
      title: 'Crash a server',
      expect:
        'Requests to s2 time out until three health checks have failed. The last error comes within 3.9 s of the crash. Then the other three servers serve all requests.',
      inputs: ['6s crash s2'],
      untilSec: 18,
      nodes: ['lb', 's2'],
    },
    {
      id: 'late-probes',
      title: 'Health checks that wait for the previous one',
      expect: `The interval counts from the end of a check, so each timeout delays the next check. The balancer marks s2 unhealthy ${LIMITS.lateDetectionSec} s after the crash instead of ${LIMITS.detectionSec} s, and more requests fail.`,
      knobs: { 'lb.probeIntervalFrom': 'end' },
      inputs: ['6s crash s2'],
      beside: { title: 'a fixed interval', knobs: { 'lb.probeIntervalFrom': 'start' } },
      untilSec: 18,
      nodes: ['lb', 's2'],
    },
    {
      id: 'drain-first',
      title: 'Drain, then stop',
      expect:
        'Server s2 reports in its next health check that it wants no new requests, finishes those it has, ' +
        'and stops. No request fails. A balancer without health checks does not learn of it, and a quarter ' +
        'of the requests fail.',
      inputs: ['4s do s2 drain', '8s crash s2'],
      beside: { title: 'without health checks', knobs: { 'lb.probes': false } },
      untilSec: 16,
      nodes: ['lb', 's2'],
    },
    {
      id: 'slow-server',
      title: 'One server five times slower',
      expect: `Least connections sends few requests to s3: p99 stays under ${fraction(LIMITS.p99Ratio)} of the p99 with round robin.`,
      knobs: { ...PATIENT, ...leastConnections.knobs },
      inputs: ['2s slow s3 5'],
      beside: { title: 'round robin', knobs: { 'lb.strategy': 'roundRobin' } },
      untilSec: 30,
      nodes: ['lb', 's3'],
    },
    {
      id: 'two-choices',
      title: 'Two choices are enough',
      expect: `One server is slow again. The power of two choices, too, keeps p99 under ${fraction(LIMITS.p99Ratio)} of the p99 with round robin.`,
      knobs: { ...PATIENT, 'lb.strategy': 'powerOfTwo' },
      inputs: ['2s slow s3 5'],
      beside: { title: 'round robin', knobs: { 'lb.strategy': 'roundRobin' } },
      untilSec: 30,
      nodes: ['lb'],
    },
    {
      id: 'same-server-twice',
      title: 'The same server twice',
      expect: `When the balancer may draw the same server twice, s3 gets a sixteenth of all requests however busy it is. Its queue grows to more than ${multiple(LIMITS.queueRatio)} its length with two different servers.`,
      knobs: { ...PATIENT, 'lb.strategy': 'powerOfTwo', 'lb.withReplacement': true },
      inputs: ['2s slow s3 20'],
      beside: { title: 'two different servers', knobs: { 'lb.withReplacement': false } },
      untilSec: 40,
      nodes: ['lb', 's3'],
    },
    {
      id: 'stale-load',
      title: 'Stale load data',
      expect:
        'The balancer learns the load from health checks, every quarter of a second. Least connections sends ' +
        'all requests in that interval to the same server: its mean latency is above that of the power of ' +
        'two choices.',
      knobs: {
        ...PATIENT,
        ...leastConnections.knobs,
        'lb.loadSource': 'probes',
        'lb.probeIntervalMs': 250,
        'lb.probeTimeoutMs': 240,
        'links.latencyMs': 10,
        'clients.ratePerSec': 50,
      },
      beside: { title: 'power of two choices', knobs: { 'lb.strategy': 'powerOfTwo' } },
      untilSec: 60,
      pace: 2,
      nodes: ['lb'],
    },
    {
      id: 'black-hole',
      title: 'The black hole',
      expect:
        'A server that fails at once looks idle. With least connections it gets about half of all requests, with round robin a quarter.',
      knobs: { ...BLACK_HOLE, ...leastConnections.knobs },
      beside: { title: 'round robin', knobs: { 'lb.strategy': 'roundRobin' } },
      untilSec: 30,
      nodes: ['lb', 's2'],
    },
    {
      id: 'ejection',
      title: 'Eject the black hole',
      expect: `Outlier ejection removes s2 after five consecutive errors: errors fall by more than ${percent(1 - LIMITS.errorsRatio)}.`,
      knobs: {
        ...BLACK_HOLE,
        'clients.ratePerSec': 40,
        ...leastConnections.knobs,
        'lb.ejection': true,
      },
      beside: { title: 'without ejection', knobs: { 'lb.ejection': false } },
      untilSec: 30,
      nodes: ['lb', 's2'],
    },
    {
      id: 'panic',
      title: 'Too few healthy servers',
      expect:
        'On every server three in five requests fail. Ejection leaves one server, which is overloaded. A balancer with panic mode uses all servers again when fewer than half are healthy, and over 50 % more requests succeed.',
      knobs: { 'lb.ejection': true, 'lb.maxEjectedRatio': 1, 'lb.ejectionMs': 30_000, 'lb.panicBelow': 0.5 },
      inputs: ['5s set servers.failureRatio 0.6'],
      beside: { title: 'without panic mode', knobs: { 'lb.panicBelow': 0 } },
      untilSec: 35,
      nodes: ['lb'],
    },
    {
      id: 'breakers',
      title: 'A circuit breaker for each server',
      expect: `From 4 s on s2 passes health checks but serves no requests. With a circuit breaker for each server, errors fall by more than ${percent(1 - LIMITS.errorsRatio)}.`,
      knobs: { 'lb.serverTimeoutMs': 1000, 'lb.breaker': true },
      inputs: ['4s set s2.hangRatio 1'],
      beside: { title: 'without breakers', knobs: { 'lb.breaker': false } },
      untilSec: 30,
      nodes: ['lb', 's2'],
    },
    {
      id: 'slow-start',
      title: 'Slow start after a restart',
      expect: `Server s2 restarts with cold caches and is five times slower for ten seconds. With slow start its share of requests grows over 20 s. p99 stays under ${fraction(LIMITS.slowStartP99Ratio)} of the p99 with a full share at once.`,
      knobs: { ...PATIENT, 'lb.slowStartMs': 20_000 },
      inputs: ['3s crash s2', '6s restart s2', '6s..16s slow s2 5'],
      beside: { title: 'full share at once', knobs: { 'lb.slowStartMs': 0 } },
      untilSec: 24,
      nodes: ['lb', 's2'],
    },
    {
      id: 'sticky',
      title: 'Which clients have to move',
      expect:
        'When s2 crashes, IP hash moves only the clients of s2. Hashing modulo the number of servers moves most other clients too.',
      knobs: ipHash.knobs,
      inputs: ['8s crash s2'],
      beside: { title: 'modulo', knobs: { 'lb.strategy': 'moduloHash' } },
      untilSec: 24,
      nodes: ['lb'],
    },
  ],
  code: [
    { title: 'Round robin', file: 'patterns/balancing/round-robin.ts', functions: ['pickRoundRobin'] },
    {
      title: 'Least connections',
      file: 'patterns/balancing/least-connections.ts',
      functions: ['pickLeastConnections'],
    },
    {
      title: 'Random and two choices',
      file: 'patterns/balancing/random.ts',
      functions: ['pickPowerOfTwo', 'pickRandom'],
    },
    {
      title: 'IP hash',
      file: 'patterns/balancing/client-hash.ts',
      functions: ['pickRendezvous', 'pickModuloHash'],
    },
    { title: 'Server health', file: 'patterns/health/health.ts', functions: ['probeEnded'] },
    { title: 'Weighted, smooth', file: 'patterns/balancing/weighted-smooth.ts', functions: ['pickSmooth'] },
    {
      title: 'Weighted, interleaved',
      file: 'patterns/balancing/weighted-interleaved.ts',
      functions: ['pickInterleaved'],
    },
    {
      title: 'Consistent hash',
      file: 'patterns/balancing/bounded-ring.ts',
      functions: ['pickOnRing', 'pickClockwise'],
    },
    { title: 'Least response time', file: 'patterns/balancing/peak-ewma.ts', functions: ['pickPeakEwma'] },
    { title: 'Balancer', file: 'patterns/balancing/balancer.ts' },
    { title: 'Outlier ejection', file: 'patterns/health/outlier.ts' },
    { title: 'Panic mode', file: 'patterns/health/panic.ts' },
    { title: 'Health state machine', file: 'patterns/health/machine.ts' },
  ],
};
