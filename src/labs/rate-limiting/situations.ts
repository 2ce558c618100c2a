import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { KnobValues } from '../../scenario/model/build';
import { loadNumber } from '../numbers';

export const LIMITS = {
  title: 'limits: Rate limiting strategies',
  url: 'https://github.com/alisaifee/limits/blob/f7d1eef524a5/doc/source/strategies.rst',
};
export const AWS = {
  title: 'Amazon API Gateway: Throttle requests to your REST APIs',
  url: 'https://docs.aws.amazon.com/apigateway/latest/developerguide/api-gateway-request-throttling',
};
export const NGINX = {
  title: 'nginx: Limiting Access to Proxied HTTP Resources',
  url: 'https://github.com/nginx/documentation/blob/76d2906026e5/content/nginx/admin-guide/security-controls/controlling-access-proxied-http.md',
};

const WINDOWS = ['sliding-window-log', 'sliding-window-counter', 'fixed-window'];

/** The variant *Leaky bucket* opens with a shorter queue. Here both buckets have the same size. */
const knobs = { 'gateways.limiterBurst': 20 };

export const CLIENT_FAILURES = 'clients.requests.{failed,rejected,timedOut,dropped}';

/** The share of its limit that each user of the lesson takes. */
const USUAL_USAGE = 0.6;

function limitPerSec({ setting }: ConfiguredSystem): number {
  return (1000 * setting('gateways.limiterLimit')) / setting('gateways.limiterWindowMs');
}

function apiCapacity({ setting }: ConfiguredSystem): number {
  return (1000 * setting('api.workers')) / setting('api.serviceTimeMs');
}

const limit: SituationNumber = {
  id: 'limit',
  name: 'limit',
  unit: 'count',
  from: 1,
  to: 1000,
  setting: 'gateways.limiterLimit',
};

const windowLength: SituationNumber = {
  id: 'window',
  name: 'window',
  unit: 'ms',
  from: 100,
  to: 60_000,
  setting: 'gateways.limiterWindowMs',
};

const bucket: SituationNumber = {
  id: 'bucket',
  name: 'bucket size',
  unit: 'count',
  from: 1,
  to: 1000,
  setting: 'gateways.limiterBurst',
};

function usageNumber(share: number): SituationNumber {
  return {
    id: 'usage',
    name: 'use of the limit',
    unit: 'ratio',
    from: 0.05,
    to: 1,
    default: share,
    setting: 'clients.ratePerSec',
    reach: 'column',
    scale: (system) =>
      limitPerSec(system) *
      (system.choice('gateways.limitPer') === 'client' ? system.setting('clients.clients') : 1),
  };
}

function lengthNumber(id: string, name: string): SituationNumber {
  return {
    id,
    name,
    unit: 'ms',
    from: 100,
    to: 60_000,
    default: ({ setting }) => setting('gateways.limiterWindowMs') / 2,
  };
}

/** A span after the fault in which requests reach the counters on both sides of a window's edge. */
function acrossEdge(ms: number, { setting, warmUpSec }: ConfiguredSystem): { span: string; endSec: number } {
  const windowMs = setting('gateways.limiterWindowMs');
  const wayMs = setting('links.bot-lb') + setting('links.lb-gateways') + setting('links.gateways-store');
  const leadMs = Math.min(ms / 2, windowMs / 4) + wayMs;
  const fromMs = Math.round((windowMs - ((1000 * warmUpSec + leadMs) % windowMs)) % windowMs);
  return { span: `${fromMs}ms..${fromMs + ms}ms`, endSec: (fromMs + ms) / 1000 };
}

/** A full leaky bucket drains in this time. */
function drainSec(system: ConfiguredSystem): number {
  return system.setting('gateways.limiterBurst') / limitPerSec(system);
}

/** Enough workers for this traffic, so that only the limit rejects requests. */
function workersFor(perSec: number, { setting }: ConfiguredSystem): KnobValues {
  const targets = ['api', 'store'].flatMap((node) => {
    const needed = Math.ceil((perSec * setting(`${node}.serviceTimeMs`)) / 1000 / 0.8);
    return needed > setting(`${node}.workers`) ? [[`${node}.workers`, needed] as const] : [];
  });
  return Object.fromEntries(targets);
}

/** Keeps a large number of users from sharing the bot's id, and so its limit. */
function apartFromBot(users: number, { setting }: ConfiguredSystem): KnobValues {
  return users > setting('bot.firstClient') ? { 'bot.firstClient': users } : {};
}

export const situations: readonly SituationTemplate[] = [
  {
    id: 'bot-flood',
    title: 'Bot floods',
    caption: 'Sends {flood} its limit of {limit} per {window}, for {flood-length} across a window’s edge',
    numbers: [
      lengthNumber('flood-length', 'length of the flood'),
      { id: 'flood', name: 'flood', unit: 'factor', from: 1, to: 100, default: 10 },
      limit,
      windowLength,
    ],
    knobs: { ...knobs, 'bot.ratePerSec': 0 },
    given: ['gateways.scope'],
    run: (numbers, system) => {
      const { span, endSec } = acrossEdge(numbers['flood-length'], system);
      return {
        knobs: {
          // The figure is the peak of any client, so the users stay far below the limit.
          'clients.ratePerSec': limitPerSec(system) / 4,
          ...workersFor(numbers.flood * limitPerSec(system), system),
        },
        inputs: [`${span} set bot.ratePerSec ${limitPerSec(system)}`, `${span} spike bot ${numbers.flood}x`],
        toSec: endSec + Math.min(drainSec(system), numbers.window / 1000) + 1,
      };
    },
    figure: {
      name: 'peak of requests admitted in one window',
      better: 'lower',
      metric: 'g*.admittedInWindow',
      stat: 'max',
    },
    expected: {
      ordering: [
        ['sliding-window-log', 'leaky-bucket'],
        ['sliding-window-counter'],
        ['token-bucket'],
        ['fixed-window'],
        ['none'],
      ],
      why: 'A fixed window admits its limit on both sides of the edge. Saved tokens add to the rate. The counter assumes even traffic.',
      source: LIMITS,
    },
  },
  {
    id: 'api-overload',
    title: 'Bot overloads the API',
    caption: 'Users take {load} of its capacity; the bot asks for {bot-load}',
    numbers: [
      // Under the lesson's larger flood, too few requests succeed without a limit to compare their latency.
      { id: 'bot-load', name: 'load from the bot', unit: 'ratio', from: 0.1, to: 2, default: 1 },
      { ...loadNumber('clients.ratePerSec', apiCapacity), reach: 'column' },
      limit,
      windowLength,
    ],
    distances: 'real',
    knobs,
    given: ['api.workers', 'api.serviceTimeMs', 'gateways.limiterPassesAtOnce'],
    assumes: 'There are enough users for each to stay within the limit.',
    run: (numbers, system) => {
      const perSec = system.setting('clients.ratePerSec');
      const users = Math.max(1, Math.ceil(perSec / (USUAL_USAGE * limitPerSec(system))));
      return {
        knobs: { 'clients.clients': users, ...apartFromBot(users, system) },
        inputs: [`0s set bot.ratePerSec ${apiCapacity(system)}`, `0s spike bot ${numbers['bot-load']}x`],
        toSec: Math.max(20, (2.5 * numbers.window) / 1000),
      };
    },
    figure: {
      name: 'mean latency of real users',
      better: 'lower',
      metric: 'clients.responseTimeMs',
      stat: 'mean',
      unit: 'ms',
    },
    expected: {
      ordering: [['token-bucket', ...WINDOWS], ['leaky-bucket'], ['none']],
      why: 'Without a limit, users queue behind the bot. In a leaky bucket each request waits for its turn.',
      source: NGINX,
    },
  },
  {
    id: 'honest-burst',
    title: 'Legitimate burst',
    caption: 'At {usage} of the limit; {spike} traffic for {spike-length}; buckets of {bucket}',
    numbers: [
      { id: 'spike', name: 'spike', unit: 'factor', from: 1.5, to: 100, default: 4 },
      lengthNumber('spike-length', 'length of the spike'),
      usageNumber(USUAL_USAGE),
      bucket,
    ],
    knobs,
    given: ['clients.clients', 'clients.timeoutMs'],
    assumes: 'The spike crosses a window’s edge, and the API can serve all of it.',
    run: (numbers, system) => {
      const { setting } = system;
      const { span, endSec } = acrossEdge(numbers['spike-length'], system);
      // A sliding window remembers the spike for a window, and a bucket until it has drained.
      const rememberedSec = Math.max(setting('gateways.limiterWindowMs') / 1000, drainSec(system));
      return {
        knobs: workersFor(numbers.spike * setting('clients.ratePerSec'), system),
        inputs: [`${span} spike clients ${numbers.spike}x`],
        toSec: endSec + rememberedSec + setting('clients.timeoutMs') / 1000,
      };
    },
    figure: { name: 'rejections and timeouts', better: 'lower', metric: CLIENT_FAILURES, stat: 'count' },
    expected: {
      ordering: [
        ['none', 'token-bucket'],
        [...WINDOWS, 'leaky-bucket'],
      ],
      why: 'Saved tokens pay for a burst. Sliding windows reject the excess; a fixed one resets midway. A leaky bucket’s queue adds timeouts.',
      source: AWS,
    },
  },
  {
    id: 'many-clients',
    title: 'Many clients',
    caption: '{users} users each take {usage} of a limit of {limit} per {window}',
    numbers: [
      usageNumber(0.4),
      limit,
      {
        id: 'users',
        name: 'number of users',
        unit: 'count',
        from: 1,
        to: 1000,
        default: 20,
        setting: 'clients.clients',
        reach: 'column',
      },
      windowLength,
    ],
    knobs,
    given: ['gateways.scope'],
    run: (numbers, system) => ({
      knobs: {
        ...workersFor(system.setting('clients.ratePerSec') + system.setting('bot.ratePerSec'), system),
        ...apartFromBot(numbers.users, system),
      },
      inputs: [],
      // A log is full after one window.
      toSec: Math.max(3, numbers.window / 1000),
    }),
    figure: {
      name: 'number of stored counters and timestamps',
      better: 'lower',
      metric: '*.storedValues',
      stat: 'last',
    },
    expected: {
      ordering: [
        ['none'],
        ['fixed-window'],
        ['token-bucket', 'sliding-window-counter'],
        ['leaky-bucket'],
        ['sliding-window-log'],
      ],
      why: 'The log stores a timestamp per request; the others, one or two numbers per client, plus any queue.',
      source: LIMITS,
    },
  },
];
