import type { StoryFigure } from '../../scenario/lab/story-figure';
import {
  system,
  SUCCEEDED,
  FAILED,
  ARRIVED,
  JITTER,
  BUDGET,
  SHORT_QUEUE,
  together,
  exactly,
  neverRecovers,
  recoversBy,
  succeeded,
  failed,
  sent,
  tokens,
  flow,
  stormFlow,
  load,
  stalled,
} from './figure-parts';

export const figures: readonly StoryFigure[] = [
  {
    id: 'retry',
    alt: 'A client calls a server that fails three requests in ten. With retries, almost every call succeeds.',
    system,
    knobs: {
      'clients.ratePerSec': 1,
      'clients.timeoutMs': 0,
      'api.failureRatio': 0.3,
      'links.latencyMs': 800,
    },
    fromSec: 0.5,
    toSec: 16,
    stillSec: 12.75,
    control: {
      is: 'choice',
      label: 'After an error',
      initial: 1,
      options: [
        {
          label: 'Give up',
          knobs: { 'clients.retry': false },
          shows: [
            { metric: FAILED, stat: 'count', atLeast: 3 },
            { metric: FAILED, stat: 'count', atSec: 1000, atLeast: 260, atMost: 340 },
          ],
        },
        {
          label: 'Retry',
          shows: [
            { metric: FAILED, stat: 'count', atMost: 1 },
            { metric: ARRIVED, stat: 'count', atLeast: 18 },
            { metric: FAILED, stat: 'count', atSec: 1000, atLeast: 15, atMost: 40 },
          ],
        },
      ],
    },
    counters: [succeeded, failed, sent],
    parts: [flow({ label: 'Client' }, {}, 100)],
  },
  {
    id: 'backoff',
    alt: 'One call to a server that is broken for eight seconds. The waits between attempts double, and the fourth attempt succeeds.',
    system,
    knobs: { ...together(1), 'clients.retryAttempts': 4 },
    inputs: ['29.5s..37.5s set api.failureRatio 1'],
    fromSec: 29.5,
    toSec: 42.5,
    stillSec: 41.9,
    control: {
      is: 'choice',
      label: 'Wait',
      initial: 2,
      options: [
        { label: 'Not at all', shows: [exactly(ARRIVED, 4), { ...exactly(FAILED, 1), atSec: 34.5 }] },
        {
          label: '1 s each time',
          knobs: { 'clients.retryBackoff': 'fixed' },
          shows: [exactly(ARRIVED, 4), exactly(FAILED, 1)],
        },
        {
          label: '1, 2, 4 s',
          knobs: { 'clients.retryBackoff': 'exponential' },
          shows: [exactly(ARRIVED, 4), exactly(SUCCEEDED, 1)],
        },
      ],
    },
    counters: [succeeded, failed, sent],
    parts: [
      flow(
        { label: 'Client', backoffs: 1 },
        {
          lines: [
            ({ params }) =>
              params.failureRatio === 1
                ? { text: 'broken', colour: 'bad' }
                : { text: 'working', colour: 'good' },
          ],
        },
      ),
      {
        is: 'chart',
        height: 84,
        hasBars: true,
        stepSec: 0.3,
        top: 1,
        series: [
          { label: 'failed attempt', metric: 'api.requests.failed', stat: 'count', colour: 'bad' },
          { label: 'successful attempt', metric: 'api.requests.completed', stat: 'count', colour: 'good' },
        ],
      },
    ],
  },
  {
    id: 'jitter',
    alt: 'Twenty clients call at once. Without jitter the rejected ones come back in waves, and the server is idle in between.',
    system,
    knobs: { ...together(20), ...SHORT_QUEUE, 'clients.retryAttempts': 6 },
    fromSec: 29.5,
    toSec: 42.5,
    stillSec: 41.7,
    control: {
      is: 'choice',
      label: 'Backoff',
      options: [
        {
          label: 'Without jitter',
          knobs: { 'clients.retryBackoff': 'exponential' },
          shows: [
            { ...exactly(SUCCEEDED, 5), atSec: 32.3 },
            { ...exactly(SUCCEEDED, 15), atSec: 40 },
            exactly(SUCCEEDED, 20),
            exactly(ARRIVED, 50),
            { metric: 'clients.responseTimeMs', stat: 'p99', atLeast: 11_000 },
          ],
        },
        {
          label: 'With jitter',
          knobs: JITTER,
          shows: [
            { ...exactly(SUCCEEDED, 20), atSec: 38 },
            { metric: ARRIVED, stat: 'count', atMost: 49 },
          ],
        },
      ],
    },
    counters: [
      succeeded,
      sent,
      {
        metric: 'clients.responseTimeMs',
        stat: 'max',
        times: 0.001,
        unit: ' s',
        decimals: 1,
        says: 'slowest call',
      },
    ],
    parts: [
      { ...flow({ backoffs: 20, phoneWidth: 110 }, { queue: 4, phoneWidth: 90 }, 180), spread: 72 },
      {
        is: 'chart',
        height: 120,
        hasBars: true,
        stepSec: 0.2,
        series: [{ label: 'attempts that reach the server', metric: ARRIVED, stat: 'count', colour: 'warn' }],
      },
    ],
  },
  {
    ...stalled,
    id: 'storm',
    alt: 'Long after a stall of three seconds, nine attempts a second reach a server that can serve five. Its queue is full of abandoned requests, and no call succeeds.',
    control: {
      is: 'choice',
      label: 'After a timeout',
      initial: 1,
      options: [
        {
          label: 'Give up',
          knobs: { 'clients.retry': false },
          shows: [...recoversBy(12), exactly(FAILED, 15)],
        },
        {
          label: 'Retry',
          shows: [
            neverRecovers,
            { metric: ARRIVED, stat: 'rate', fromSec: 10, atLeast: 8.8, atMost: 9.2 },
            { metric: 'api.servedLate', stat: 'rate', fromSec: 10, atLeast: 4.8, atMost: 5.2 },
            { ...neverRecovers, atSec: 120 },
          ],
        },
      ],
    },
    parts: [stormFlow(), load],
  },
  {
    ...stalled,
    id: 'later',
    alt: 'With backoff and jitter the attempts rise more slowly, but they pass the capacity of the server, and no call succeeds.',
    knobs: JITTER,
    toSec: 26,
    stillSec: 25.1,
    pace: 1.5,
    control: {
      is: 'slider',
      label: 'First wait, at most',
      initial: 1,
      options: [1, 2, 4].map((sec) => ({
        label: `${sec} s`,
        knobs: { 'clients.retryBaseMs': 1000 * sec },
        shows: [
          neverRecovers,
          { metric: ARRIVED, stat: 'rate', fromSec: 30, atSec: 60, atLeast: 8.5, atMost: 9.5 },
        ],
      })),
    },
    parts: [stormFlow({ backoffs: 12, width: 110, phoneWidth: 88 }), load],
  },
  {
    ...stalled,
    id: 'load',
    alt: 'At one and a half calls a second the attempts stay below the capacity, and the server recovers from the same stall.',
    control: {
      is: 'slider',
      label: 'Calls a second',
      initial: 1,
      options: [1, 1.5, 2, 3].map((rate) => ({
        label: String(rate),
        knobs: { 'clients.ratePerSec': rate },
        shows: 3 * rate < 5 ? [...recoversBy(12), exactly(FAILED, 0)] : [{ ...neverRecovers, atSec: 60 }],
      })),
    },
    parts: [stormFlow(), load],
  },
  {
    ...stalled,
    id: 'budget',
    alt: 'With a retry budget the clients run out of tokens, the attempts stay below the capacity, and calls succeed again.',
    control: {
      is: 'choice',
      label: 'Retry budget',
      initial: 1,
      options: [
        { label: 'None', shows: [neverRecovers] },
        {
          label: '10 %',
          knobs: BUDGET,
          shows: [
            ...recoversBy(14),
            exactly(FAILED, 20),
            { metric: 'clients.retryTokens', stat: 'now', atSec: 7.5, atMost: 0 },
            { ...neverRecovers, atSec: 12 },
            { metric: ARRIVED, stat: 'rate', fromSec: 8, atSec: 18, atLeast: 3.2, atMost: 3.4 },
          ],
        },
      ],
    },
    parts: [stormFlow(tokens), load],
  },
  {
    ...stalled,
    id: 'queue',
    alt: 'A server with a queue of four rejects requests during the stall, and serves calls in time again soon after it.',
    control: {
      is: 'choice',
      label: 'Queue',
      initial: 1,
      options: [
        { label: 'Unlimited', shows: [neverRecovers] },
        { label: 'Four places', knobs: SHORT_QUEUE, shows: [...recoversBy(9), exactly(FAILED, 5)] },
        {
          label: 'Newest first',
          knobs: { 'api.discipline': 'lifo' },
          shows: [recoversBy(9)[0], exactly(FAILED, 0)],
        },
      ],
    },
    parts: [stormFlow(), load],
  },
  {
    ...stalled,
    id: 'together',
    alt: 'With backoff, jitter, a budget and a short queue, calls succeed again within two seconds of a stall that lasted six.',
    knobs: JITTER,
    inputs: ['4s..10s slow api 1000'],
    toSec: 30,
    stillSec: 29.2,
    pace: 1.5,
    control: {
      is: 'choice',
      label: 'Defences',
      initial: 2,
      options: [
        { label: 'Backoff', shows: [neverRecovers] },
        {
          label: '+ budget',
          knobs: BUDGET,
          shows: [
            { ...neverRecovers, atSec: 19 },
            recoversBy(23)[0],
            { metric: FAILED, stat: 'count', atLeast: 40 },
          ],
        },
        {
          label: '+ short queue',
          knobs: { ...BUDGET, ...SHORT_QUEUE },
          shows: [
            ...recoversBy(12),
            { metric: ARRIVED, stat: 'rate', atMost: 3.5 },
            { metric: FAILED, stat: 'count', atMost: 20 },
          ],
        },
      ],
    },
    parts: [stormFlow(tokens), load],
  },
];
