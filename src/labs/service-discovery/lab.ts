import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { fraction } from '../claim-words';

export const LIMITS = { staleCallsSec: 6, failedShare: 1 / 3 };

const instances: ScenarioNode[] = [0, 1, 2, 3].map((i) => ({
  id: `s${i + 1}`,
  kind: 'service',
  group: 'instances',
  present: i < 3,
  at: [600, i * 160],
  // An instance that is shut down stays down until somebody restarts it.
  params: {
    workers: 16,
    queueCapacity: 0,
    serviceTimeMs: 30,
    registersAt: 'registry',
    drainMs: 7000,
    startMs: 600_000,
  },
}));

const LATENCY_MS = 60;
const link = (a: string, b: string) => ({ between: [a, b] as const, latencyMs: LATENCY_MS });

export const lab: Lab = {
  invitation: {
    is: 'registry lists the servers that send it heartbeats, and balancer calls them.',
    try: 'Crash s2 and see how long it stays listed.',
  },
  firstBreak: 'crash s2',
  scenario: {
    version: 2,
    title: 'Service discovery',
    seed: 2932,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'traffic-source',
        at: [0, 160],
        // The two callers are alternatives that are compared, so neither hides the failures of the other.
        params: { to: 'callers', ratePerSec: 30, triesOthers: false, skipsDead: false },
      },
      { id: 'registry', kind: 'registry', at: [300, 160], params: { knows: 'instances' } },
      {
        id: 'balancer',
        kind: 'balancer',
        group: 'callers',
        at: [300, 0],
        params: {
          servers: 'instances',
          looksUpAt: 'registry',
          probes: false,
          serverTimeoutMs: 1000,
        },
      },
      {
        id: 'app',
        kind: 'service',
        group: 'callers',
        at: [300, 320],
        params: {
          workers: 200,
          queueCapacity: 0,
          serviceTimeMs: 2,
          downstream: 'instances',
          looksUpAt: 'registry',
          // The lab is about the registry's list, so neither caller checks health by itself.
          skipsDead: false,
        },
      },
      ...instances,
    ],
    links: [
      ...['balancer', 'app'].flatMap((caller) => [link('users', caller), link(caller, 'registry')]),
      ...instances.flatMap(({ id }) => ['balancer', 'app', 'registry'].map((other) => link(other, id))),
      link('app', 'balancer'),
    ],
  },
  network: {
    spans: [
      ['users', 'callers', 'user'],
      ['callers', 'registry', 'zones'],
      ['callers', 'instances', 'zones'],
      ['registry', 'instances', 'zones'],
      ['app', 'balancer', 'zones'],
    ],
  },
  knobs: [
    { target: 'registry.detectsBy', section: 'Detection time' },
    { target: 'registry.probeMs', range: [100, 30_000], section: 'Detection time' },
    { target: 'registry.probeTimeoutMs', range: [50, 10_000], section: 'Detection time' },
    { target: 'registry.probeFailures', range: [1, 10], section: 'Detection time' },
    { target: 'registry.leaseMs', range: [500, 90_000], section: 'Detection time' },
    { target: 'registry.sweepMs', range: [0, 60_000], section: 'Detection time' },
    { target: 'registry.cacheMs', range: [0, 30_000], section: 'Detection time' },
    { target: 'callers.fetchMs', range: [100, 30_000], section: 'Detection time' },
    { target: 'instances.heartbeatMs', range: [100, 30_000], section: 'Instances' },
    { target: 'instances.drainMs', range: [0, 30_000], section: 'Instances' },
    { target: 'instances.present', range: [1, 4], section: 'Instances' },
    { target: 'registry.preserves', section: 'Registry' },
    { target: 'registry.limitsSweep', section: 'Registry' },
    { target: 'registry.warmUpMs', range: [0, 30_000], section: 'Registry' },
    { target: 'registry.countsTwice', section: 'Registry' },
    { target: 'registry.takesOlderPlans', section: 'Registry' },
    {
      target: 'users.to',
      title: 'Users call',
      section: 'Callers',
      options: [
        { value: 'callers', title: 'both', help: 'app and balancer share the requests' },
        { value: 'app', title: 'app', help: 'all requests begin at the application' },
        { value: 'balancer', title: 'balancer', help: 'users bypass the application' },
      ],
    },
    {
      target: 'app.downstream',
      title: 'app calls',
      section: 'Callers',
      options: [
        { value: 'instances', title: 'an instance', help: 'client-side discovery: app needs the registry' },
        { value: 'balancer', title: 'balancer', help: 'server-side discovery: app must use no registry' },
      ],
    },
    ...['app', 'balancer'].map((caller) => ({
      target: `${caller}.looksUpAt`,
      title: `Registry of ${caller}`,
      section: 'Callers',
      options: [
        { value: 'registry', title: 'registry', help: 'it fetches the list, and calls only what is listed' },
        { value: '', title: 'none', help: 'it calls fixed addresses' },
      ],
    })),
    { target: 'callers.keepsLastList', section: 'Callers' },
    { target: 'app.retry', title: 'app retries on another instance', section: 'Callers' },
    { target: 'balancer.probes', title: 'balancer runs health checks', section: 'Callers' },
    { target: 'users.ratePerSec', range: [1, 200], section: 'Callers' },
  ],
  mainKnobs: [
    'registry.leaseMs',
    'registry.sweepMs',
    'registry.cacheMs',
    'callers.fetchMs',
    'registry.detectsBy',
  ],
  presets: [
    {
      id: 'eureka',
      title: 'Eureka as implemented',
      help: 'Self-preservation is on, each sweep is limited, and a renewed lease counts twice. Times are a tenth of the real ones.',
      knobs: { 'registry.preserves': true, 'registry.limitsSweep': true, 'registry.countsTwice': true },
    },
  ],
  charts: [
    {
      id: 'lists',
      title: 'Listed instances',
      unit: 'instances',
      help: 'Instances in the registry, in its response cache, and in each caller’s cached list.',
      top: 4,
      series: [
        { label: 'registry', metric: 'registry.listed', stat: 'last' },
        { label: 'response cache', metric: 'registry.answered', stat: 'last' },
        { label: 'balancer', metric: 'balancer.listed', stat: 'last' },
        { label: 'app', metric: 'app.listed', stat: 'last' },
      ],
    },
    {
      id: 'arrivals',
      title: 'Requests per instance',
      unit: '/s',
      help: 'Requests that reach each instance per second.',
      series: [{ label: 'requests', metric: 'requests.arrived', of: 'instances', stat: 'rate' }],
    },
    {
      id: 'registry-load',
      title: 'Registry load',
      unit: '/s',
      help: 'Heartbeats and fetches of the list that reach the registry per second.',
      series: [
        { label: 'heartbeats', metric: 'registry.heartbeats', stat: 'rate' },
        { label: 'fetches', metric: 'registry.fetches', stat: 'rate' },
      ],
    },
  ],
  opening: {
    cards: ['users', 'balancer', 'app', 'instances', 'registry'],
    columns: [1, 2, 1, 1],
    opened: [
      { id: 'balancer', isSpare: true },
      { id: 'registry', wide: 1.9, hasLanes: true },
    ],
  },
  views: ['beliefs', 'space-time'],
  invariants: ['gone-is-forgotten-in-time', 'healthy-stay-listed'],
  experiments: [
    {
      id: 'crash',
      title: 'An instance crashes',
      expect: `Callers keep calling s2 for more than ${LIMITS.staleCallsSec} s, and for at most 21 s and two message delays. About ${fraction(LIMITS.failedShare)} of the requests fail in that time.`,
      inputs: ['5s crash s2'],
      untilSec: 30,
      pace: 2,
      nodes: ['s2', 'registry'],
    },
    {
      id: 'shutdown',
      title: 'Drain before you stop',
      expect:
        'Instance s2 deregisters, serves for 7 s more and stops: no request fails. When it deregisters and stops at once, requests fail until the callers have a new list.',
      inputs: ['5s do s2 shutDown'],
      beside: { title: 'stops at once', knobs: { 'instances.drainMs': 0 } },
      untilSec: 16,
      nodes: ['s2'],
    },
    {
      id: 'registry-down',
      title: 'The registry is down',
      expect:
        'Callers keep using their cached lists, and no request fails. The new instance s4 gets no traffic. When app restarts at 14 s, it has no list and all its requests fail.',
      inputs: ['5s crash registry', '7s join s4', '14s..14.5s crash app'],
      untilSec: 22,
      nodes: ['registry', 'app'],
    },
    {
      id: 'empty-answer',
      title: 'The empty response (DynamoDB, 2025)',
      expect:
        'A late update overwrites a newer one and is then cleaned up, so the registry returns an empty list. Callers that trust it fail every request. Callers that keep their last list fail none.',
      knobs: { 'registry.takesOlderPlans': true },
      inputs: ['3s do registry delayUpdate'],
      beside: { title: 'callers keep the last list', knobs: { 'callers.keepsLastList': true } },
      untilSec: 22,
      nodes: ['registry'],
    },
    {
      id: 'cut-off',
      title: 'The registry gets no heartbeats',
      expect:
        'A partition separates the registry from three healthy instances. It evicts all three, and every request fails. With self-preservation it evicts none, and no request fails.',
      inputs: ['5s partition registry | s1,s2,s3'],
      beside: { title: 'self-preservation', knobs: { 'registry.preserves': true } },
      untilSec: 30,
      pace: 2,
      nodes: ['registry'],
    },
    {
      id: 'price-of-preservation',
      title: 'The trade-off of self-preservation',
      expect:
        'One instance of three crashes, so a third of the heartbeats are missing. With self-preservation s2 stays listed and requests fail to the end. Without it s2 is evicted.',
      knobs: { 'registry.preserves': true },
      inputs: ['5s crash s2'],
      beside: { title: 'without self-preservation', knobs: { 'registry.preserves': false } },
      untilSec: 40,
      pace: 3,
      nodes: ['registry', 's2'],
    },
    {
      id: 'stuck-instance',
      title: 'Probes find a stuck instance',
      expect:
        'All workers of s2 hang. Probes need a worker too, so the registry removes s2 and the errors end. Heartbeats come from a timer, and keep it listed.',
      knobs: { 'registry.detectsBy': 'probes', 'instances.probesWait': true, 'instances.hangMs': 60_000 },
      inputs: ['5s set s2.hangRatio 1'],
      beside: { title: 'heartbeats', knobs: { 'registry.detectsBy': 'heartbeats' } },
      untilSec: 22,
      pace: 2,
      nodes: ['registry', 's2'],
    },
    {
      id: 'slow-probes',
      title: 'Slow probes empty the list',
      expect:
        'Messages between the registry and the instances take half a second. All probes time out, and three healthy instances are removed. Late heartbeats still renew their leases.',
      knobs: { 'registry.detectsBy': 'probes' },
      inputs: ['s1', 's2', 's3'].map((id) => `5s latency registry<->${id} 500ms`),
      beside: { title: 'heartbeats', knobs: { 'registry.detectsBy': 'heartbeats' } },
      untilSec: 18,
      pace: 2,
      nodes: ['registry'],
    },
  ],
  code: [
    {
      title: 'Instances and leases',
      file: 'patterns/registry/listing.ts',
      functions: ['heartbeat', 'expiredIn', 'sweep'],
    },
    { title: 'Registry probes', file: 'patterns/registry/checks.ts', functions: ['onProbeResult'] },
    { title: 'The app picks', file: 'nodes/toolkit/routing.ts', functions: ['roundRobinOrder'] },
    { title: 'The balancer picks', file: 'patterns/balancing/round-robin.ts', functions: ['pickRoundRobin'] },
    { title: 'The response cache', file: 'patterns/registry/plans.ts' },
    { title: 'Sweeps and updates', file: 'nodes/discovery/registry/rounds.ts' },
    { title: 'An instance', file: 'nodes/toolkit/traits/registering.ts' },
    { title: 'A caller', file: 'nodes/toolkit/traits/looking-up.ts' },
  ],
};
