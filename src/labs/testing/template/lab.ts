/** The simulated system, its settings and charts, and the experiments on it. */
import type { Lab } from '../../../scenario/lab/types';

/** Thresholds that the experiments state and their claims check. */
export const LIMITS = { capacityPerSec: 80 };

export const lab: Lab = {
  invitation: {
    is: 'Clients send 30 req/s to api, which can serve 80.',
    try: 'Crash api and watch the error rate.',
  },
  firstBreak: 'crash api',
  opening: { opened: [{ id: 'api', shows: ['load'] }] },
  scenario: {
    version: 2,
    title: 'Lab template',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'api', ratePerSec: 30, timeoutMs: 2000 },
      },
      {
        id: 'api',
        kind: 'service',
        at: [360, 0],
        params: { workers: 4, serviceTimeMs: 50, serviceShape: 'erlang4', queueCapacity: 200 },
      },
    ],
    links: [{ between: ['clients', 'api'], latencyMs: 50 }],
  },
  knobs: [
    { target: 'clients.ratePerSec', range: [1, 300] },
    { target: 'api.workers', range: [1, 32] },
    { target: 'api.queueCapacity', range: [0, 1000] },
  ],
  charts: [
    {
      id: 'queue',
      title: 'Queue depth',
      unit: 'requests',
      help: 'Requests that wait for a worker of api.',
      series: [{ label: 'queued', metric: 'api.queueLength', stat: 'mean' }],
    },
  ],
  views: ['space-time'],
  invariants: ['pools-conserved'],
  experiments: [
    {
      id: 'crash',
      title: 'A crash',
      expect: 'Requests time out while api is down. After its restart none does.',
      inputs: ['5s..8s crash api'],
      untilSec: 15,
    },
    {
      id: 'overload',
      title: 'Too much traffic',
      expect: `At 120 req/s, throughput cannot exceed the capacity of ${LIMITS.capacityPerSec}, and the queue fills.`,
      knobs: { 'clients.ratePerSec': 120 },
      untilSec: 15,
    },
    {
      id: 'short-queue',
      title: 'A short queue',
      expect: 'When api is slow, a queue of 8 keeps requests from timing out. A queue of 200 does not.',
      knobs: { 'api.queueCapacity': 8 },
      inputs: ['5s slow api 5'],
      beside: { title: 'a long queue', knobs: { 'api.queueCapacity': 200 } },
      untilSec: 15,
    },
  ],
  code: [{ title: 'Workers and queue', file: 'nodes/serving/service/admission.ts', functions: ['canQueue'] }],
};
