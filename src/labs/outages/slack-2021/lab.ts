import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioNode } from '../../../scenario/system/types';
import { card } from './card';

const WEB = [1, 2, 3, 4, 5, 6, 7, 8].map((i) => `web${i}`);

/** A call is sent again until it gets through, as TCP does with a packet. */
const RESENDS = {
  downstream: 'gateway',
  retry: true,
  retryAttempts: 40,
  retryBackoff: 'immediate',
  serviceShape: 'constant',
};
const QUICK = { workers: 200, serviceTimeMs: 1, serviceShape: 'constant' };

const web = WEB.map((id, i): ScenarioNode => ({
  id,
  kind: 'service',
  group: 'web',
  present: i < 4,
  at: [600, i * 170],
  params: { ...RESENDS, workers: 6, queueCapacity: 0, cores: 1, serviceTimeMs: 24, workersCountFrom: 0.92 },
}));

export const lab: Lab = {
  scenario: {
    version: 2,
    title: card.title,
    seed: 1,
    pace: 2,
    nodes: [
      {
        id: 'users',
        kind: 'traffic-source',
        at: [0, 0],
        // Users wait for their answers, so a slow network means fewer requests, and less work for the cores.
        params: {
          to: 'lb',
          mode: 'closed',
          users: 33,
          thinkTimeMs: 800,
          thinkShape: 'erlang4',
          timeoutMs: 0,
        },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [300, 0],
        params: { servers: 'web', strategy: 'leastConnections', probeIntervalMs: 1000, dropsCancelled: true },
      },
      ...web,
      {
        id: 'autoscaler',
        kind: 'autoscaler',
        at: [300, 1360],
        params: {
          rule: 'utilisation',
          group: 'web',
          balancer: 'lb',
          provisioner: 'provision',
          min: 3,
          extra: 5,
          target: 0.27,
          warmUpMs: 6000,
          coolDownMs: 4000,
          bootMs: 6000,
          retireTimeoutMs: 1000,
        },
      },
      {
        id: 'provision',
        kind: 'service',
        at: [600, 1360],
        params: { ...RESENDS, workers: 8, downstreamTimeoutMs: 400, connections: 2, connectionWaitMs: 300 },
        operations: { read: [{ steps: [{ calls: Array.from({ length: 10 }, () => ({ to: 'gateway' })) }] }] },
      },
      {
        id: 'gateway',
        kind: 'service',
        at: [900, 600],
        params: { ...QUICK, downstream: 'backends', showsRate: true },
      },
      { id: 'backends', kind: 'service', at: [1200, 600], params: { ...QUICK, showsRate: true } },
    ],
    links: [
      ...['users lb', 'autoscaler lb', 'autoscaler provision', 'provision gateway', 'gateway backends'],
      ...WEB.flatMap((id) => [`lb ${id}`, `${id} gateway`]),
    ]
      .map((ends) => ends.split(' '))
      .map(([from, to]) => ({ between: [from, to], latencyMs: 1 })),
  },
  opening: {
    cards: ['users', 'autoscaler', 'web', 'provision', 'gateway'],
    columns: [2, 2, 1],
    opened: [
      { id: 'users', shows: ['autoscaler:users'], wide: 0.58, apart: 100, isSpare: true },
      { id: 'autoscaler', wide: 0.58, apart: 100, isSpare: true },
      { id: 'web', shows: ['autoscaler:servers'], asOne: true, wide: 1.08, high: 2.2, apart: 110 },
      { id: 'provision', shows: ['autoscaler:provisioner'], wide: 1.08, apart: 110 },
      { id: 'gateway', shows: ['autoscaler:network'], wide: 0.47, isSpare: true },
    ],
  },
  knobs: [
    { target: 'autoscaler.min', range: [1, 8] },
    { target: 'autoscaler.removeWaitMs' },
    { target: 'provision.connections', title: 'Open files limit', range: [1, 200] },
    { target: 'web.workers', title: 'Threads per server', range: [1, 16] },
    { target: 'users.users', range: [1, 60] },
  ],
  charts: [
    {
      id: 'users',
      title: 'Rejected requests',
      unit: '%',
      help: 'A request is rejected when its server has no free thread.',
      top: 1,
      series: [
        {
          label: 'rejected',
          metric: 'users.requests.rejected',
          over: 'users.requests.arrived',
          stat: 'ratio',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'servers',
      title: 'Web servers and rejections',
      unit: '',
      help: 'Provisioned servers, and requests per second that find no free thread.',
      top: 10,
      series: [
        { label: 'provisioned servers', metric: 'autoscaler.consumers', stat: 'last', colour: 'calm' },
        { label: 'rejected/s', metric: 'users.requests.rejected', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
