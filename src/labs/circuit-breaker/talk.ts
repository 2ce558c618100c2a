import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'talk',
  title: 'How a circuit breaker contains a failure',
  stops: [
    {
      run: {
        knobs: {
          'clients.ratePerSec': 60,
          'caller.downstreamRatio': 0.6,
          'caller.downstreamTimeoutMs': 2000,
          'caller.breaker': false,
        },
      },
      atSec: 10,
      caption: 'caller needs dependency for 60 % of its requests. It has no breaker yet.',
      pace: 0.05,
      task: { says: 'Make dependency hang.', does: 'set dependency.hangRatio 1' },
      notes:
        'Think of a shop that asks a payment service for some pages and serves the others alone. It has thirty workers. Each call holds one until the response comes, or until a timeout of two seconds.',
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 10.4,
      caption: 'dependency hangs. The other requests do not need it.',
      question: {
        asks: 'What happens to those other requests?',
        answers: [
          {
            text: 'They all succeed',
            when: [{ metric: 'requests.completed', stat: 'rate', fromSec: 12, atLeast: 20 }],
          },
          {
            text: 'Many of them fail too',
            when: [{ metric: 'requests.completed', stat: 'rate', fromSec: 12, atMost: 19.9 }],
          },
        ],
      },
      notes:
        'Ask for a show of hands. About twenty-four requests a second never touch the broken service. And we did set a timeout.',
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'Waiting calls hold nearly all 30 workers. caller rejects healthy requests too.',
      look: { chart: 'workers' },
      notes:
        'The timeout frees workers more slowly than new calls take them. To its own clients, caller now looks broken. This is how a failure cascades from service to service.',
      shows: [
        { metric: 'caller.busyWorkers', stat: 'mean', fromSec: 12, atLeast: 27 },
        { metric: 'requests.completed', stat: 'rate', fromSec: 12, atMost: 14 },
      ],
    },
    {
      run: {
        knobs: {
          'clients.ratePerSec': 60,
          'caller.downstreamRatio': 0.6,
          'caller.downstreamTimeoutMs': 2000,
        },
        inputs: ['10s set dependency.hangRatio 1'],
      },
      atSec: 10.4,
      caption: 'The same fault, with a circuit breaker. It is closed: calls go through.',
      notes:
        'The words come from electricity: a closed circuit conducts. The breaker is a little code inside caller that remembers how the last calls ended. It learns nothing until the first timeouts come.',
      shows: [{ node: 'caller', mode: 'closed' }],
    },
    {
      atSec: 16.5,
      caption: 'Too many calls failed, so the breaker opened. It rejects calls at once.',
      pace: 0.25,
      notes:
        'The breaker fixes nothing. Requests that need the dependency still fail, but in milliseconds. The workers are free, so the other requests succeed. And the dependency gets a rest.',
      shows: [
        { node: 'caller', mode: 'open' },
        { metric: 'caller.busyWorkers', stat: 'mean', fromSec: 15, atMost: 1 },
        { metric: 'requests.completed', stat: 'rate', fromSec: 14, atLeast: 18 },
      ],
    },
    {
      atSec: 18,
      caption: 'After a wait the breaker is half-open. A few trial calls go through.',
      pace: 0.25,
      question: {
        asks: 'dependency still hangs. What does the breaker do?',
        answers: [
          { text: 'It opens again', when: [{ node: 'caller', mode: 'open' }] },
          { text: 'It stays half-open', when: [{ node: 'caller', mode: 'halfOpen' }] },
          { text: 'It closes', when: [{ node: 'caller', mode: 'closed' }] },
        ],
      },
      notes:
        'An open breaker sends nothing, so it cannot see a recovery. After five seconds it risks three calls. Letting everyone in could knock a recovering service down again.',
      shows: [{ node: 'caller', mode: 'halfOpen' }],
    },
    {
      atSec: 20,
      caption: 'The trial calls failed. The breaker is open again.',
      task: { says: 'Fix dependency.', does: 'set dependency.hangRatio 0' },
      notes:
        'That test cost three workers, not thirty. The cycle repeats for as long as the outage lasts. Now somebody fixes the dependency.',
      shows: [{ node: 'caller', mode: 'open' }],
    },
    {
      atSec: 24,
      caption: 'dependency is healthy, but the breaker has rejected 147 more calls.',
      pace: 0.2,
      notes:
        'This is the trade-off. The breaker acts on stale information until its next trial. A long wait ' +
        'protects better and makes each outage longer.',
      shows: [
        { node: 'caller', mode: 'open' },
        { metric: 'caller.refusedByBreaker', stat: 'count', fromSec: 20, atMost: 147, atLeast: 147 },
      ],
    },
    {
      atSec: 24.65,
      step: true,
      caption: 'The next trial, step by step. The responses are on their way.',
      pace: 0.04,
      notes:
        'Deliver one response at a time, and let the audience count. A single failure would open the breaker again.',
      shows: [{ node: 'caller', mode: 'halfOpen' }],
    },
    {
      atSec: 24.772028,
      caption: 'The trial succeeded. The breaker closed by itself.',
      pace: 3,
      notes: 'It forgets the old failures, and counts from zero.',
      shows: [{ node: 'caller', mode: 'closed' }],
    },
    {
      atSec: 36,
      caption: 'All requests succeed again.',
      notes:
        'Closed, open, half-open, closed: that is the whole state machine. The hard part is to choose when it opens.',
      shows: [
        { node: 'caller', mode: 'closed' },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 26, atMost: 0 },
      ],
    },
    {
      run: {
        knobs: {
          'caller.breakerTripRule': 'timeWindow',
          'caller.breakerWindowMs': 30000,
          'caller.breakerWindowBuckets': 10,
          'caller.breakerMinimumCalls': 100,
          'caller.breakerFailureRatio': 0.1,
          'caller.breakerJudgeAfter': 'badCalls',
          'caller.breakerHalfOpenPermits': 1,
          'caller.breakerSuccessesToClose': 1,
        },
        inputs: ['4s set dependency.failureRatio 0.3'],
      },
      atSec: 4.5,
      caption: 'A new run: 30 % of calls fail. This breaker opens at 10 %.',
      pace: 4,
      notes:
        'The dependency is only partly broken. Without any breaker, seven in ten requests would succeed. Watch what a strict breaker makes of that.',
      shows: [{ node: 'caller', mode: 'closed' }],
    },
    {
      atSec: 30,
      caption: 'Now most requests fail. A strict breaker makes a small fault a big one.',
      look: { chart: 'throughput' },
      notes:
        'Most of the rejected calls would have succeeded. Sum up: give every call a timeout, add a breaker to protect the caller, and choose its threshold on purpose.',
      shows: [
        { metric: 'errorsPerSec', stat: 'rate', fromSec: 10, atLeast: 24 },
        { metric: 'requests.completed', stat: 'rate', fromSec: 10, atMost: 16 },
      ],
    },
  ],
};
