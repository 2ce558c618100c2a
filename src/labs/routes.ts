/** The order in which a visitor goes through the labs. Every lab is on exactly one route. */

export const ROUTES: readonly { title: string; labs: readonly string[] }[] = [
  {
    title: 'Start here',
    labs: [
      'load-balancing',
      'retries',
      'cache-stampede',
      'idempotency',
      'replication',
      'cap',
      'raft',
      'partitioned-log',
    ],
  },
  {
    title: 'Stay up under load',
    labs: [
      'circuit-breaker',
      'cascading-failure',
      'rate-limiting',
      'backpressure',
      'tail-latency',
      'health-checks',
      'scaling',
      'service-discovery',
      'service-mesh',
      'observability',
      'chat',
    ],
  },
  {
    title: 'Make it fast',
    labs: [
      'cache-eviction',
      'cache-invalidation',
      'multi-level-cache',
      'cache-patterns',
      'consistent-hashing',
      'sharding',
      'graphql-n-plus-one',
      'database-choice',
      'cqrs',
      'social-feed',
    ],
  },
  {
    title: 'Agree on one truth',
    labs: [
      'consistency-models',
      'quorum-store',
      'distributed-lock',
      'leader-lease',
      'two-phase-commit',
      'gossip',
      'paxos',
      'zab',
      'pbft',
      'job-scheduler',
      'multi-region',
    ],
  },
  {
    title: 'Connect services safely',
    labs: [
      'work-queue',
      'sync-vs-async',
      'saga',
      'outbox',
      'pub-sub',
      'event-sourcing',
      'api-design',
      'api-gateway',
      'zero-trust',
      'web-attacks',
      'live-voting',
    ],
  },
];

/** The lab after this one. The end of a route leads to the next route, and the last lab to none. */
export function nextLab(id: string): string | undefined {
  const all = ROUTES.flatMap(({ labs }) => labs);
  return all.at(all.indexOf(id) + 1);
}
