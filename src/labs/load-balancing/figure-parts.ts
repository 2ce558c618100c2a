/** The small system, settings, counters and drawings that the figures of the essay on load balancing share. */
import type { ChartPart, Counter, FigureView, FlowPart, NodeReading } from '../../scenario/lab/story-figure';
import type { Place, Shown, StoryFigure } from '../../scenario/lab/story-figure';
import type { ScenarioNode } from '../../scenario/system/types';

export const SERVERS = ['s1', 's2', 's3', 's4'];

export const clientsOf = (to: string): ScenarioNode => ({
  id: 'clients',
  kind: 'traffic-source',
  at: [0, 0],
  params: { to, arrivals: 'even', ratePerSec: 3, timeoutMs: 0 },
});

/** Each can serve one request a second. */
export const servers = SERVERS.map((id, i): ScenarioNode => ({
  id,
  kind: 'service',
  group: 'servers',
  at: [620, i * 156],
  params: { workers: 2, serviceTimeMs: 2000, serviceShape: 'constant', queueCapacity: 100 },
}));

const balancer: ScenarioNode = {
  id: 'lb',
  kind: 'balancer',
  at: [300, 0],
  params: {
    servers: 'servers',
    probes: false,
    probeIntervalMs: 1000,
    probeTimeoutMs: 900,
    failureRatio: 0,
    ejectionMs: 30_000,
  },
};

const linksOf = (prefix: string) =>
  ['clients', ...SERVERS].map((id) => ({ between: [prefix + id, `${prefix}lb`] as const, latencyMs: 400 }));

export const system = { nodes: [clientsOf('lb'), balancer, ...servers], links: linksOf('') };

/** Beside it runs a copy that is not drawn, for comparison. Its ids begin with `plain-`. */
export const withPlainCopy: StoryFigure['system'] = {
  nodes: [
    ...system.nodes,
    { ...clientsOf('plain-lb'), id: 'plain-clients' },
    { ...balancer, id: 'plain-lb', params: { ...balancer.params, servers: 'plain-servers' } },
    ...servers.map((server) => ({ ...server, id: `plain-${server.id}`, group: 'plain-servers' })),
  ],
  links: [...system.links, ...linksOf('plain-')],
};

export const failuresOf = (clients: string) =>
  ({ metric: `${clients}.requests.{failed,rejected,timedOut}`, stat: 'count' }) as const;

const failedSoFar = (clients: string) => (run: FigureView) =>
  run.measure(failuresOf(clients).metric, 'count');

export const failuresChart: ChartPart = {
  is: 'chart',
  title: 'Failed requests since the marked fault',
  height: 170,
  series: [
    { label: 'round robin alone', read: failedSoFar('plain-clients'), colour: 'bad' },
    { label: 'our balancer', read: failedSoFar('clients'), colour: 'calm' },
  ],
};

export const FAILED = 'errorsPerSec';
export const LATENCY = 'clients.responseTimeMs';
const ARRIVALS = SERVERS.map((id) => `${id}.requests.arrived`);

export const LEAST_CONNECTIONS = { 'lb.strategy': 'leastConnections' };
export const TWO_CHOICES = { 'lb.strategy': 'powerOfTwo' };
export const BROKEN = { 's2.failureRatio': 1, 's2.failsFast': true };
export const reportsEvery = (sec: number) => ({
  'lb.probes': true,
  'lb.loadSource': 'probes',
  'lb.probeIntervalMs': sec * 1000,
});

export const shareOf = (id: string): Shown & { metric: string } => ({
  metric: `${id}.requests.arrived`,
  stat: 'count',
  over: ARRIVALS,
});

export const succeeded: Counter = {
  metric: 'clients.requests.completed',
  stat: 'count',
  says: 'succeeded',
  colour: 'good',
};
export const failed: Counter = { metric: FAILED, stat: 'count', says: 'failed', colour: 'bad' };
export const slowest: Counter = {
  metric: LATENCY,
  stat: 'max',
  times: 0.001,
  unit: ' s',
  decimals: 1,
  says: 'max latency',
};
export const queuedAt = (id: string, says = `queued at ${id}`): Counter => ({
  metric: `${id}.queueLength`,
  stat: 'last',
  says,
  colour: 'warn',
});
export const sentTo = (id: string): Counter => ({
  metric: `${id}.requests.arrived`,
  stat: 'count',
  over: 's*.requests.arrived',
  times: 100,
  unit: ' %',
  says: `went to ${id}`,
});
export const longestQueue: Counter = {
  read: (run: FigureView) => Math.max(...SERVERS.map((id) => run.measure(`${id}.queueLength`, 'max'))),
  says: 'longest queue',
  colour: 'warn',
};

/** The part of a balancer's state that says what it believes of its servers. */
interface Beliefs {
  balancer: { pool: { drawn: readonly number[] } };
  fleet: {
    health: readonly { mode: string }[];
    servers: readonly { load: { length: number } }[];
    /** The loads by which it made its last pick. */
    candidates: readonly { load: number }[];
  };
}

const PARTS = {
  lowest: { text: 'lowest', colour: 'good' },
  winner: { text: 'winner', colour: 'good' },
  loser: { text: 'loser', colour: 'warn' },
} as const;

/** The part that a server had in the balancer's last pick. */
function partOf({ state, params }: NodeReading, i: number): (typeof PARTS)[keyof typeof PARTS] | undefined {
  const { balancer: chooser, fleet } = state as Beliefs;
  const loads = fleet.candidates.map(({ load }) => load);
  if (params.strategy !== 'powerOfTwo') return loads[i] === Math.min(...loads) ? PARTS.lowest : undefined;
  const rank = chooser.pool.drawn.toSorted((a, b) => loads[a] - loads[b]).indexOf(i);
  return rank < 0 ? undefined : [PARTS.winner, PARTS.loser][rank];
}

function beliefOf(lb: NodeReading, i: number): ReturnType<NonNullable<Place['lines']>[number]> {
  const { state, params } = lb;
  const { fleet } = state as Beliefs;
  const { mode } = fleet.health[i];
  const { load } = fleet.servers[i];
  if (mode !== 'healthy') return { text: `${SERVERS[i]}: ${mode}`, colour: 'bad' };
  if (params.loadSource === 'probes')
    return { text: `${SERVERS[i]} reported ${fleet.candidates[i].load}`, colour: partOf(lb, i)?.colour };
  const count = `${load.length} in flight`;
  if (params.probes !== true) return `${SERVERS[i]}: ${count}`;
  return `${SERVERS[i]}: healthy${params.strategy === 'roundRobin' ? '' : `, ${count}`}`;
}

/** @param showsBeliefs the balancer lists what it knows of each server */
export function flow(showsBeliefs: boolean): FlowPart {
  const lines = showsBeliefs ? SERVERS.map((_, i) => (lb: NodeReading) => beliefOf(lb, i)) : [];
  return {
    is: 'flow',
    height: 290,
    phoneHeight: 390,
    // Without health checks, a probe only asks whether an overdue request is lost.
    messages: { probe: (_, run) => (run.node('lb').params.probes ? {} : null) },
    legend: { heartbeat: 'health check' },
    places: [
      { id: 'clients', label: 'Clients', at: [0, 0.24], phoneAt: [0, 0.175] },
      {
        id: 'lb',
        label: 'Balancer',
        at: [0.5, 0.24],
        phoneAt: [0.72, 0.175],
        phoneWidth: 164,
        width: 168,
        lines,
      },
      ...SERVERS.map((id, i): Place => ({
        id,
        at: [0.13 + (0.74 * i) / 3, 1],
        phoneAt: [0.132 + (0.736 * i) / 3, 1],
        width: 154,
        phoneWidth: 72,
        workers: 2,
        queue: 8,
        colour: ({ params }) => (params.failureRatio === 1 ? 'bad' : undefined),
      })),
    ],
  };
}

function withPart(place: Place): Place {
  const i = SERVERS.indexOf(place.id);
  if (i < 0) return place;
  return {
    ...place,
    lines: [(_, run) => partOf(run.node('lb'), i) ?? ''],
    colour: (_, run) => partOf(run.node('lb'), i)?.colour,
  };
}

/** Health checks are drawn only as the reports of load that they bring back. */
export const flowWithReports: FlowPart = {
  ...flow(true),
  height: 316,
  phoneHeight: 416,
  places: flow(true).places.map(withPart),
  messages: { probe: ({ role }) => (role === 'reply' ? { look: 'update' } : null) },
  legend: { update: 'load report' },
};
