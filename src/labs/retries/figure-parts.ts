/** The small system, settings, counters and drawings that the figures of the essay on retries share. */
import type { KnobValues } from '../../scenario/model/build';
import type { ChartPart, Counter, FlowPart, NodeReading } from '../../scenario/lab/story-figure';
import type { Place, Shown, StoryFigure } from '../../scenario/lab/story-figure';

/** Three calls a second for a server that can serve five, with up to three attempts each. */
export const system: StoryFigure['system'] = {
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: {
        to: 'api',
        arrivals: 'even',
        ratePerSec: 3,
        timeoutMs: 2000,
        retry: true,
        retryAttempts: 3,
        retryBackoff: 'immediate',
        retryBaseMs: 1000,
        retryCapMs: 30_000,
        retryBudgetTokens: 3,
      },
    },
    {
      id: 'api',
      kind: 'service',
      at: [460, 0],
      params: { workers: 1, serviceTimeMs: 200, serviceShape: 'constant', queueCapacity: 1000 },
    },
  ],
  links: [{ between: ['clients', 'api'], latencyMs: 450 }],
};

export const SUCCEEDED = 'clients.requests.completed';
export const FAILED = 'errorsPerSec';
export const ARRIVED = 'api.requests.arrived';
const QUEUED = 'api.queueLength';

const STALL = '4s..7s slow api 1000';
export const JITTER = { 'clients.retryBackoff': 'fullJitter' };
export const BUDGET = { 'clients.retryBudget': true };
export const SHORT_QUEUE = { 'api.queueCapacity': 4 };

/** So many clients call at the same instant, 30 s into the run, and not again within a figure. */
export const together = (users: number): KnobValues => ({
  'clients.mode': 'closed',
  'clients.users': users,
  'clients.thinkShape': 'constant',
  'clients.thinkTimeMs': 30_000,
});

export const exactly = (metric: string, count: number): Shown => ({
  metric,
  stat: 'count',
  atLeast: count,
  atMost: count,
});
export const neverRecovers: Shown = { metric: SUCCEEDED, stat: 'count', fromSec: 7, atMost: 0 };
export const recoversBy = (fromSec: number): Shown[] => [
  { metric: SUCCEEDED, stat: 'count', fromSec: fromSec - 1, atSec: fromSec, atLeast: 1 },
  { metric: QUEUED, stat: 'now', atMost: 1 },
];

export const succeeded: Counter = {
  metric: SUCCEEDED,
  stat: 'count',
  says: 'calls succeeded',
  saysOne: 'call succeeded',
  colour: 'good',
};
export const failed: Counter = {
  metric: FAILED,
  stat: 'count',
  says: 'calls failed',
  saysOne: 'call failed',
  colour: 'bad',
};
export const sent: Counter = { metric: ARRIVED, stat: 'count', says: 'attempts', saysOne: 'attempt' };
const queued: Counter = { metric: QUEUED, stat: 'last', says: 'in the queue', colour: 'warn' };

function tokensOf(clients: NodeReading): number {
  const budget = clients.widgets('budget').at(0);
  return budget?.is === 'vessel' && !budget.isOff ? Math.floor(budget.level) : 0;
}

export const tokens: Partial<Place> = {
  width: 110,
  phoneWidth: 102,
  lines: [({ params }) => (params.retryBudget ? 'retry tokens' : 'no budget')],
  cells: {
    most: 3,
    read: (clients) => Array.from({ length: tokensOf(clients) }, () => ({ colour: 'warn' })),
  },
};

export function flow(clients: Partial<Place>, server: Partial<Place>, height = 120): FlowPart {
  return {
    is: 'flow',
    height,
    marksLate: true,
    places: [
      { id: 'clients', label: 'Clients', at: [0, 0.5], ...clients },
      { id: 'api', label: 'Server', at: [1, 0.5], workers: 1, ...server },
    ],
  };
}

const LONG_QUEUE = { queue: 24, width: 192, phoneWidth: 124 };
export const stormFlow = (clients: Partial<Place> = {}): FlowPart => ({
  ...flow(clients, LONG_QUEUE, 134),
  phoneHeight: 170,
});

export const load: ChartPart = {
  is: 'chart',
  height: 130,
  stepSec: 1,
  top: 15,
  unit: '/s',
  limit: { value: 5, label: 'capacity' },
  series: [
    { label: 'attempts', metric: ARRIVED, stat: 'rate', colour: 'warn' },
    { label: 'successes', metric: SUCCEEDED, stat: 'rate', colour: 'good' },
  ],
};

/** What the figures of the storm share: the same stall, over the same time. */
export const stalled = {
  system,
  inputs: [STALL],
  fromSec: 2,
  toSec: 19,
  stillSec: 18.2,
  counters: [succeeded, failed, queued],
};
