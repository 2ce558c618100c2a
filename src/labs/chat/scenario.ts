import type { Scenario, ScenarioLink, ScenarioNode } from '../../scenario/system/types';

/** Members of a group, one below the other: `gateway1` and `gateway2` of `gateways`. */
function group(
  name: string,
  size: number,
  { kind, at: [x, y], params }: Omit<ScenarioNode, 'id'>,
): ScenarioNode[] {
  return Array.from({ length: size }, (_, i) => ({
    id: `${name.slice(0, -1)}${i + 1}`,
    kind,
    group: name,
    at: [x, y + 160 * i],
    params,
  }));
}

const nodes: ScenarioNode[] = [
  {
    id: 'writers',
    kind: 'chat-devices',
    at: [0, 0],
    params: { gateways: 'gateways', rooms: 2, ratePerSec: 4 },
  },
  ...group('gateways', 2, {
    kind: 'chat-gateway',
    at: [300, 80],
    params: {
      servers: 'servers',
      history: 'history',
      users: 'users',
      handshakesPerSec: 500,
      backlog: 1000,
      virtualNodes: 50,
    },
  }),

  // Conversation.
  ...group('servers', 2, {
    kind: 'room-server',
    at: [600, 0],
    params: { gateways: 'gateways', history: 'history', events: 'events' },
  }),
  { id: 'history', kind: 'chat-history', at: [900, 0] },

  // Users.
  {
    id: 'users',
    kind: 'service',
    at: [600, 320],
    params: {
      workers: 32,
      serviceTimeMs: 2,
      downstream: 'accounts',
      events: 'events',
      downstreamTimeoutMs: 700,
    },
  },
  {
    id: 'accounts',
    kind: 'database',
    at: [900, 320],
    params: {
      workers: 4,
      queueCapacity: 4,
      serviceTimeMs: 1,
      writeTimeMs: 2,
      rowTimeMs: 0.1,
      serviceShape: 'constant',
    },
  },

  // Notification.
  {
    id: 'events',
    kind: 'queue',
    at: [900, 160],
    params: { consumers: 'notifier', visibilityTimeoutMs: 3000 },
  },
  { id: 'notifier', kind: 'chat-notifier', at: [1200, 160], params: { events: 'events' } },

  ...group('crowds', 5, {
    kind: 'chat-crowd',
    at: [0, 160],
    params: { gateways: 'gateways', clients: 4000 },
  }),
];

function idsOf(name: string): string[] {
  return nodes.filter(({ id, group: own = id }) => own === name).map(({ id }) => id);
}

/** A metric of each member of a group. */
export function eachOf(name: string, metric: string): string[] {
  return idsOf(name).map((id) => `${id}.${metric}`);
}

function linked(from: string, to: readonly string[], latencyMs = 15): ScenarioLink[] {
  return idsOf(from).flatMap((a) =>
    to.flatMap(idsOf).map((b): ScenarioLink => ({ between: [a, b], latencyMs })),
  );
}

export const scenario: Scenario = {
  version: 2,
  title: 'Chat',
  seed: 1,
  pace: 1,
  nodes,
  links: [
    ...linked('writers', ['gateways'], 70),
    ...linked('crowds', ['gateways'], 70),
    ...linked('gateways', ['servers', 'history', 'users']),
    ...linked('servers', ['history', 'events']),
    ...linked('users', ['accounts', 'events']),
    ...linked('events', ['notifier']),
  ],
};
