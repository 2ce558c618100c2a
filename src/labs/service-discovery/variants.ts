import type { OpenedCard, Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';

function pathThrough(caller: OpenedCard): Opening {
  return {
    cards: ['users', caller.id, 'instances', 'registry'],
    columns: [1, 1, 1, 1],
    opened: [caller, { id: 'registry', wide: 1.3, hasLanes: true, isSpare: true }],
  };
}

export const shortLeases: Variant = {
  id: 'short-leases',
  title: 'Short leases',
  summary: 'A lease lasts three seconds at most, so that of a silent instance expires soon.',
  knobs: {
    'instances.heartbeatMs': 500,
    'registry.leaseMs': 1300,
    'registry.sweepMs': 0,
    'registry.cacheMs': 0,
    'callers.fetchMs': 500,
  },
  // Longer leases select the entry before this one.
  when: { 'users.to': 'callers', 'registry.detectsBy': 'heartbeats' },
  code: ['heartbeat', 'expiredIn', 'sweep'],
};

export const variants: Variants = {
  title: 'Discovery',
  list: [
    {
      id: 'long-leases',
      title: 'Long leases',
      summary: 'An instance stays listed for many seconds after its last heartbeat.',
      knobs: {},
      when: { ...shortLeases.when, 'registry.leaseMs': { above: 3000 } },
      code: shortLeases.code,
    },
    shortLeases,
    {
      id: 'client-side',
      title: 'Client-side',
      summary: 'The application fetches the list from the registry, picks an instance and calls it directly.',
      keywords: ['client-side discovery'],
      knobs: { ...shortLeases.knobs, 'users.to': 'app' },
      when: { 'users.to': 'app' },
      diagram: pathThrough({ id: 'app', shows: ['registry:ownList'] }),
      unused: { nodes: ['balancer'], views: [] },
      code: ['roundRobinOrder', 'heartbeat', 'expiredIn', 'sweep'],
    },
    {
      id: 'server-side',
      title: 'Server-side',
      summary:
        'Clients know only the address of a load balancer, which fetches the list and picks an instance.',
      keywords: ['server-side discovery'],
      knobs: { ...shortLeases.knobs, 'users.to': 'balancer' },
      when: { 'users.to': 'balancer' },
      diagram: pathThrough({ id: 'balancer' }),
      unused: { nodes: ['app'], views: [] },
      code: ['pickRoundRobin', 'heartbeat', 'expiredIn', 'sweep'],
    },
  ],
  otherTitle: 'Registry probes',
};
