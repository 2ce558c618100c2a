import type { Scenario, ScenarioLink, ScenarioNode } from '../../scenario/system/types';

type Params = ScenarioNode['params'];

/** Members of a group, one below the other. Their ids begin with its first letter. */
function group(
  name: string,
  size: number,
  kind: string,
  [x, y]: ScenarioNode['at'],
  params: Params,
): ScenarioNode[] {
  return Array.from({ length: size }, (_, i) => ({
    id: `${name[0]}${i + 1}`,
    kind,
    group: name,
    at: [x, y + 150 * i],
    params,
  }));
}

/** Even arrivals let a short run be compared with the paper. */
const CROWD = {
  to: 'gateway',
  arrivals: 'even',
  clients: 100_000,
  clientSkew: 0.7,
  timeoutMs: 3000,
};
const QUICK = { workers: 32, queueCapacity: 100, serviceTimeMs: 5 };

const nodes: ScenarioNode[] = [
  {
    id: 'readers',
    kind: 'traffic-source',
    at: [0, 300],
    params: { ...CROWD, ratePerSec: 11.5, keys: 200, keySkew: 1.1 },
  },
  {
    id: 'authors',
    kind: 'traffic-source',
    at: [0, 600],
    params: { ...CROWD, ratePerSec: 2.3, writeRatio: 1 },
  },
  {
    id: 'gateway',
    kind: 'service',
    at: [330, 450],
    params: {
      ...QUICK,
      showsRate: true,
      callsOnRead: 'users feeds',
      callsOnWrite: 'posts',
      downstreamTimeoutMs: 1200,
    },
  },
  ...group('users', 2, 'service', [330, 1400], {
    ...QUICK,
    showsRate: true,
    data: 'cache accounts',
    // A round trip takes 100 ms here, so that it can be watched.
    cacheTimeoutMs: 300,
    downstreamTimeoutMs: 300,
  }),
  { id: 'cache', kind: 'cache', at: [0, 1500], params: { capacity: 60 } },
  { id: 'accounts', kind: 'database', at: [660, 1600], params: { workers: 4, serviceTimeMs: 10 } },
  ...group('feeds', 3, 'feed-store', [990, 900], {
    ...QUICK,
    serviceTimeMs: 2,
    serviceShape: 'constant',
    posts: 'posts',
    writers: 'writers',
  }),
  {
    id: 'posts',
    kind: 'post-store',
    at: [660, 300],
    // A query for one author takes as long as any other request.
    params: { ...QUICK, queryMs: QUICK.serviceTimeMs, photos: 'photos', jobs: 'jobs', writers: 'writers' },
  },
  ...group('writers', 4, 'feed-writer', [1320, 300], { posts: 'posts', feeds: 'feeds' }),
  {
    id: 'jobs',
    kind: 'queue',
    at: [660, 0],
    params: {
      consumers: 'resizers',
      maxAttempts: 4,
      backoffMs: 500,
      visibilityTimeoutMs: 3000,
      hidesDelivery: true,
    },
  },
  ...group('resizers', 6, 'service', [990, -900], {
    workers: 3,
    serviceTimeMs: 200,
    serviceShape: 'constant',
    showsRate: true,
    takesFrom: 'jobs',
    callsOnWrite: 'photos posts',
  }),
  { id: 'photos', kind: 'photo-store', at: [1320, -150] },
];

function linked(from: string, ...to: string[]): ScenarioLink[] {
  const idsOf = (name: string): string[] =>
    nodes.filter(({ id, group: own = id }) => own === name).map(({ id }) => id);
  return idsOf(from).flatMap((a) =>
    to.flatMap(idsOf).map((b): ScenarioLink => ({ between: [a, b], latencyMs: 50 })),
  );
}

export const scenario: Scenario = {
  version: 2,
  title: 'Social feed',
  seed: 1,
  pace: 1,
  nodes,
  links: [
    ...linked('readers', 'gateway'),
    ...linked('authors', 'gateway'),
    ...linked('gateway', 'users', 'feeds', 'posts'),
    ...linked('users', 'cache', 'accounts'),
    ...linked('feeds', 'posts'),
    ...linked('posts', 'photos', 'jobs', 'writers'),
    ...linked('writers', 'feeds'),
    ...linked('jobs', 'resizers'),
    ...linked('resizers', 'photos', 'posts'),
  ],
};
