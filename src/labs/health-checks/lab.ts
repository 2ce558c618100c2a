import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { withSpares } from '../spares';
import { percent } from '../claim-words';
import { outlierEjection } from './variants';

export const LIMITS = {
  removedSec: 2.7,
  restartedSec: 3.7,
  errorShare: 0.02,
  errorsEndSec: 4,
  ejectedSec: 6,
  ejectionErrorsRatio: 0.2,
};

const servers: ScenarioNode[] = [0, 1, 2, 3].map((i) => ({
  id: `s${i + 1}`,
  kind: 'checked-service',
  group: 'servers',
  at: [560, i * 160],
  params: { workers: 4, queueCapacity: 30, serviceTimeMs: 40, needs: 'db', uses: 'recs' },
}));

/** The links between a node and every server. */
const linksOf = (id: string, latencyMs: number) =>
  servers.map((server) => ({ between: [id, server.id] as const, latencyMs }));

/** One probe in ten is lost, or the answer to it. */
const LOSSY = servers.map(({ id }) => `5s loss ops<->${id} 5%`);

export const lab: Lab = {
  invitation: {
    is: 'The orchestrator, ops, probes four servers and restarts dead ones. lb uses the ready ones.',
    try: 'Crash a server and see how long the restart takes.',
  },
  opening: {
    cards: ['clients', 'lb', 'servers', 'ops'],
    columns: [1, 1, 1, 1],
    opened: [
      { id: 'lb', isSpare: true },
      { id: 'ops', wide: 1.5, hasLanes: true },
    ],
  },
  scenario: withSpares('servers', ['s5', 's6'], {
    version: 2,
    title: 'Health checks',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 100],
        params: { to: 'lb', ratePerSec: 24, clients: 400, timeoutMs: 2000 },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [270, 100],
        params: {
          servers: 'servers',
          serverTimeoutMs: 1000,
          probes: false,
          failuresInARow: 0,
          failureRatio: 0.1,
          ejectionMs: 30_000,
          roundsEjectedDown: true,
        },
      },
      { id: 'ops', kind: 'orchestrator', at: [270, 380], params: { servers: 'servers', balancer: 'lb' } },
      ...servers,
      { id: 'db', kind: 'database', at: [850, 120], params: { workers: 8, serviceTimeMs: 8 } },
      { id: 'recs', kind: 'service', at: [850, 360], params: { workers: 8, serviceTimeMs: 15 } },
    ],
    links: [
      { between: ['clients', 'lb'], latencyMs: 80 },
      { between: ['ops', 'lb'], latencyMs: 60 },
      ...linksOf('lb', 90),
      ...linksOf('ops', 60),
      ...linksOf('db', 60),
      ...linksOf('recs', 60),
    ],
  }),
  network: {
    spans: [
      ['clients', 'lb', 'user'],
      ['ops', 'lb', 'zone'],
      ['lb', 'servers', 'zone'],
      ['ops', 'servers', 'zone'],
      ['servers', 'db', 'zone'],
      ['servers', 'recs', 'zone'],
    ],
  },
  knobs: [
    { target: 'ops.readinessFailures', range: [1, 10], section: 'Readiness' },
    { target: 'ops.readinessSuccesses', range: [1, 10], section: 'Readiness' },
    { target: 'servers.allCritical', section: 'Readiness' },
    { target: 'ops.keepsUnready', section: 'Readiness' },
    { target: 'ops.restarts', section: 'Liveness' },
    { target: 'ops.livenessFailures', range: [1, 10], section: 'Liveness' },
    { target: 'ops.startUpMs', range: [0, 60_000], section: 'Liveness' },
    { target: 'ops.backOffMs', range: [0, 60_000], section: 'Liveness' },
    { target: 'servers.deepLiveness', section: 'Liveness' },
    { target: 'ops.unreadyMeansDead', section: 'Liveness' },
    { target: 'ops.probeIntervalMs', range: [100, 60_000], section: 'Probes' },
    { target: 'ops.probeTimeoutMs', range: [10, 10_000], section: 'Probes' },
    { target: 'servers.checkTimeoutMs', range: [10, 10_000], section: 'Probes' },
    { target: 'servers.probesQueue', section: 'Probes' },
    { target: 'ops.doubtsBelow', section: 'Probes' },
    { target: 's2.hangRatio', title: 's2 hangs', section: 'Gray failure' },
    { target: 'lb.ejection', section: 'Gray failure' },
    { target: 'lb.failureRatio', section: 'Gray failure' },
    { target: 'lb.ejectionMs', range: [1000, 600_000], section: 'Gray failure' },
    { target: 'lb.maxEjectedRatio', section: 'Gray failure' },
    { target: 'servers.startMs', range: [0, 60_000], section: 'Servers' },
    { target: 'servers.serviceTimeMs', range: [1, 5000], section: 'Servers' },
    { target: 'servers.workers', range: [1, 100], section: 'Servers' },
    { target: 'servers.queueCapacity', range: [0, 10_000], section: 'Servers' },
    { target: 'clients.ratePerSec', range: [1, 400], section: 'Traffic' },
    { target: 'clients.timeoutMs', section: 'Traffic' },
    { target: 'lb.serverTimeoutMs', section: 'Traffic' },
  ],
  presets: [
    {
      id: 'kubernetes',
      title: 'Kubernetes defaults',
      help: 'Probes every 10 s with a timeout of 1 s. Three failures remove a server or restart it, one success brings it back. Servers get no start-up grace period.',
      knobs: {
        'ops.probeIntervalMs': 10_000,
        'ops.probeTimeoutMs': 1000,
        'ops.readinessFailures': 3,
        'ops.readinessSuccesses': 1,
        'ops.livenessFailures': 3,
        'ops.startUpMs': 0,
        'ops.backOffMs': 10_000,
      },
    },
  ],
  charts: [
    {
      id: 'servers',
      title: 'Servers in service',
      unit: 'servers',
      help: 'Number of servers that are ready according to the orchestrator, and number of servers to which the balancer sends requests.',
      top: 4,
      series: [
        { label: 'ready', metric: 'ops.readyServers', stat: 'lowest', colour: 'good' },
        { label: 'in rotation', metric: 'lb.healthyServers', stat: 'lowest', colour: 'calm' },
      ],
    },
    {
      id: 'interventions',
      title: 'Removed, restarted',
      unit: 'servers',
      help: 'Number of times that the orchestrator removed a server from service, and restarted one.',
      series: [
        { label: 'removed', metric: 'ops.removals', stat: 'count', colour: 'warn' },
        { label: 'restarted', metric: 'ops.restarts', stat: 'count', colour: 'bad' },
      ],
    },
  ],
  mainKnobs: ['ops.readinessFailures', 'ops.readinessSuccesses', 'servers.allCritical', 'ops.keepsUnready'],
  views: ['statechart', 'space-time'],
  invariants: [
    'no-request-to-unready',
    'never-all-restarted',
    'only-dead-restarted',
    'no-request-to-removed',
  ],
  outcomes: [
    {
      id: 'nobody-ready',
      title: 'No server is ready',
      help: 'The orchestrator runs, and counts no server as ready.',
      when: { metric: 'ops.readyServers', below: 1 },
    },
    {
      id: 'restart-loop',
      title: 'A restart loop',
      help: 'Servers are restarted three times within twenty seconds.',
      when: { metric: 'ops.restarts', above: 2, overSec: 20 },
      needs: { 'ops.restarts': true },
    },
    {
      id: 'outage',
      title: 'An outage',
      help: 'For two seconds almost no request succeeds.',
      when: { metric: 'throughputPerSec', below: 1, overSec: 2 },
    },
  ],
  experiments: [
    {
      id: 'kill',
      title: 'Crash a server',
      expect: `Server s2 gets no more requests from ${LIMITS.removedSec} s after its crash on, and is restarted within ${LIMITS.restartedSec} s. All four servers serve again, without manual intervention.`,
      inputs: ['5s crash s2'],
      untilSec: 18,
      nodes: ['ops', 's2'],
    },
    {
      id: 'stuck',
      title: 'A stuck process',
      expect:
        'A deadlocked s2 is removed in both runs. Only a liveness probe restarts it; without one s2 never returns.',
      inputs: ['5s do s2 deadlock'],
      beside: { title: 'without liveness', knobs: { 'ops.restarts': false } },
      untilSec: 20,
      nodes: ['ops', 's2'],
    },
    {
      id: 'nice-to-have',
      title: 'An optional dependency is down',
      expect: `Without recommendations responses are degraded but have status 200, and fewer than ${100 * LIMITS.errorShare} in 100 clients get an error. When the check is marked as critical, all four servers are removed.`,
      inputs: ['5s crash recs'],
      beside: { title: 'everything is critical', knobs: { 'servers.allCritical': true } },
      untilSec: 20,
      nodes: ['recs'],
    },
    {
      id: 'critical',
      title: 'A critical dependency is down',
      expect: `Server s2 cannot reach the database, returns 503 and is removed, but not restarted. Errors end within ${LIMITS.errorsEndSec} s. When unready servers are not removed, errors go on.`,
      inputs: ['5s..20s cut s2<->db'],
      beside: { title: 's2 is not removed', knobs: { 'ops.keepsUnready': true } },
      untilSec: 26,
      nodes: ['ops', 's2', 'db'],
    },
    {
      id: 'deep-liveness',
      title: 'Liveness probes that check the database',
      expect:
        'The database is down for 10 s. The liveness probe checks it, so all servers are restarted at once, more than once. They serve again later than servers that were not restarted.',
      knobs: { 'servers.deepLiveness': true },
      inputs: ['5s..15s crash db'],
      beside: { title: 'only the process is checked', knobs: { 'servers.deepLiveness': false } },
      untilSec: 24,
      nodes: ['ops', 'db'],
    },
    {
      id: 'unready-restarted',
      title: 'Not ready is not dead',
      expect:
        'The orchestrator restarts servers that are not ready. It restarts s2 again and again, and s2 still cannot reach the database. An orchestrator that only removes it never restarts it.',
      knobs: { 'ops.unreadyMeansDead': true },
      inputs: ['5s..25s cut s2<->db'],
      beside: { title: 'removed only', knobs: { 'ops.unreadyMeansDead': false } },
      untilSec: 30,
      nodes: ['ops', 's2'],
    },
    {
      id: 'impatient',
      title: 'Restarted during start-up',
      expect:
        'Server s2 needs 5 s to start. Without a grace period it is restarted again and again before it is ' +
        'ready. With a grace period of 6 s, one restart is enough.',
      knobs: { 'servers.startMs': 5000, 'ops.startUpMs': 0 },
      inputs: ['5s crash s2'],
      beside: { title: '6 s grace period', knobs: { 'ops.startUpMs': 6000 } },
      untilSec: 40,
      pace: 2,
      nodes: ['ops', 's2'],
    },
    {
      id: 'flapping',
      title: 'Thresholds of one',
      expect:
        'One probe in ten is lost, and every server is healthy. With thresholds of one, servers are removed and return all the time. With a threshold of three failures this hardly ever happens.',
      knobs: { 'ops.readinessFailures': 1, 'ops.readinessSuccesses': 1, 'ops.livenessFailures': 5 },
      inputs: LOSSY,
      beside: { title: 'three failures', knobs: { 'ops.readinessFailures': 3 } },
      untilSec: 45,
      pace: 2,
      nodes: ['ops'],
    },
    {
      id: 'gray-failure',
      title: 'A gray failure',
      expect: `Server s2 passes every probe but hangs on 30 % of its requests. Probes never remove it. Ejection by failure rate removes it within ${LIMITS.ejectedSec} s, and errors fall by more than ${percent(1 - LIMITS.ejectionErrorsRatio)}.`,
      knobs: { ...outlierEjection.knobs, 'clients.ratePerSec': 60 },
      inputs: ['5s set s2.hangRatio 0.3'],
      beside: { title: 'probes only', knobs: { 'lb.ejection': false } },
      untilSec: 36,
      pace: 2,
      nodes: ['lb', 's2'],
    },
    {
      id: 'busy',
      title: 'A busy server is not dead',
      expect:
        'Probes wait behind requests, so they time out when traffic is high. Busy servers are restarted, and the others get more load. Probes that a separate thread serves cause no restarts.',
      knobs: {
        'servers.probesQueue': true,
        'servers.serviceTimeMs': 300,
        'lb.serverTimeoutMs': 0,
        'clients.timeoutMs': 5000,
      },
      inputs: ['5s..15s spike clients 2.5x'],
      beside: { title: 'a separate thread', knobs: { 'servers.probesQueue': false } },
      untilSec: 35,
      nodes: ['ops', 'clients'],
    },
    {
      id: 'blind',
      title: 'An isolated orchestrator',
      expect:
        'All probes are lost, so four healthy servers are removed and restarted. An orchestrator that has a panic threshold leaves them in service, and no client notices.',
      inputs: ['5s..12s partition ops | s1,s2,s3,s4'],
      beside: { title: 'with a panic threshold', knobs: { 'ops.doubtsBelow': 0.5 } },
      untilSec: 20,
      nodes: ['ops'],
    },
  ],
  code: [
    {
      title: 'Remove or restart',
      file: 'patterns/health-checks/supervision.ts',
      functions: ['onReadinessProbe', 'onLivenessProbe'],
    },
    { title: 'Orchestrator', file: 'nodes/health/orchestrator/index.ts', functions: ['endpoints'] },
    { title: 'The report', file: 'patterns/health-checks/report.ts' },
    { title: 'Supervision state machine', file: 'patterns/health-checks/machine.ts' },
    { title: 'Failed requests', file: 'patterns/health/health.ts', functions: ['requestEnded'] },
    { title: 'Outlier ejection', file: 'patterns/health/outlier.ts' },
    { title: 'Service endpoints', file: 'nodes/health/checked-service/health.ts' },
  ],
};
