import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'talk',
  title: 'The storm that outlives its trigger',
  stops: [
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'immediate',
          'clients.retryBudget': false,
          'api.queueCapacity': 10000,
        },
      },
      atSec: 10,
      caption: 'Clients send 30 req/s. After a timeout they retry once.',
      task: { says: 'Stall api.', does: 'slow api 1000' },
      notes:
        'The service can serve fifty requests a second. A client waits one second for its response, and then retries once. That would pass any code review. Now the service stalls for five seconds, as in a long garbage collection.',
      shows: [
        { metric: 'clients.retries', stat: 'count', atMost: 0 },
        { metric: 'api.busyWorkers', stat: 'mean', atMost: 0.7 },
      ],
    },
    {
      atSec: 15,
      caption: 'api is stalled. 254 requests wait in its queue.',
      look: { nodes: ['api'] },
      pace: 0.25,
      task: { says: 'End the stall.', does: 'heal' },
      notes:
        'Each request times out and is sent again. The first attempt stays in the queue, because nobody tells the service that its client has timed out.',
      shows: [{ metric: 'api.queueLength', stat: 'now', atMost: 254, atLeast: 254 }],
    },
    {
      atSec: 16,
      caption: 'The stall is over. api works at full speed again.',
      pace: 4,
      question: {
        asks: 'When do new requests succeed again?',
        answers: [
          {
            text: 'Within seconds',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atLeast: 450 }],
          },
          {
            text: 'After about 20 seconds',
            when: [
              { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atLeast: 1, atMost: 449 },
            ],
          },
          {
            text: 'Not even after 30 seconds',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 }],
          },
        ],
      },
      notes:
        'Ask for a show of hands. Remind the room of the numbers: users send thirty requests a second, and the service can serve fifty. Nothing is broken any more.',
      shows: [{ metric: 'api.requests.completed', stat: 'rate', fromSec: 15, atLeast: 45 }],
    },
    {
      atSec: 46,
      caption: 'Half a minute later, no request succeeds. The queue has grown to 516.',
      notes:
        'Let this sink in. The cause went away long ago, and things are still getting worse. The service is up, fully busy, and reports no errors.',
      shows: [
        { metric: 'api.queueLength', stat: 'now', atMost: 516, atLeast: 516 },
        { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 },
      ],
    },
    {
      atSec: 52,
      caption: 'With retries, 30 user calls a second become about 60 req/s.',
      look: { chart: 'load' },
      notes:
        'Compare the two lines. Users send no more than before. But every request is sent twice, and sixty is more than fifty. So the queue can only grow.',
      shows: [{ metric: 'api.requests.arrived', stat: 'rate', fromSec: 16, atLeast: 55, atMost: 65 }],
    },
    {
      atSec: 58,
      caption: 'api serves 50 req/s. Every response comes too late.',
      look: { chart: 'work' },
      notes:
        'Here is the loop: a long queue causes timeouts, timeouts cause retries, and retries keep the queue long. A failure that feeds itself like this is called metastable.',
      shows: [
        { metric: 'api.servedLate', stat: 'rate', fromSec: 20, atLeast: 49, atMost: 51 },
        { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 },
      ],
    },
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'fullJitter',
          'clients.retryBudget': false,
          'api.queueCapacity': 10000,
          'clients.retryBaseMs': 2000,
        },
        inputs: ['10s..15s slow api 1000'],
      },
      atSec: 15,
      caption: 'The same stall again. Now clients wait a random time before they retry.',
      pace: 4,
      question: {
        asks: 'Does this backoff end the storm?',
        answers: [
          {
            text: 'Yes',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 35, atLeast: 1 }],
          },
          {
            text: 'No',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 35, atMost: 0 }],
          },
        ],
      },
      notes: 'Backoff with jitter is the advice that everyone knows. Ask who has it in production.',
      shows: [{ metric: 'api.queueLength', stat: 'now', atLeast: 200 }],
    },
    {
      atSec: 45,
      caption: 'Backoff sends the retries later. It does not send fewer.',
      look: { chart: 'load' },
      notes:
        'Backoff helps against clients that retry at the same moment. Here new users keep arriving, and each still sends two requests.',
      shows: [
        { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 },
        { metric: 'api.requests.arrived', stat: 'rate', fromSec: 16, atLeast: 55, atMost: 65 },
      ],
    },
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'immediate',
          'clients.retryBudget': true,
          'api.queueCapacity': 10000,
        },
        inputs: ['10s..15s slow api 1000'],
      },
      atSec: 15,
      caption: 'The same stall, with a retry budget. Only a tenth of the requests may retry.',
      pace: 3,
      notes:
        'A rare failure still gets its retry. When everything fails, the budget runs out, and the load stays below what the service can do. Watch the queue.',
      shows: [{ metric: 'clients.retries', stat: 'count', atMost: 30 }],
    },
    {
      atSec: 39,
      caption: 'The queue drains, and requests succeed again.',
      look: { chart: 'throughput' },
      notes: 'Nobody had to step in. That is the fix in the client. There is one in the server too.',
      shows: [
        { metric: 'api.queueLength', stat: 'now', atMost: 5 },
        { metric: 'clients.requests.timedOut', stat: 'count', fromSec: 29, atMost: 0 },
      ],
    },
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'immediate',
          'clients.retryBudget': false,
          'api.queueCapacity': 40,
        },
        inputs: ['10s..15s slow api 1000'],
      },
      atSec: 15,
      caption: 'Once more, without a budget. But the queue holds only 40 requests.',
      pace: 2,
      notes: 'Forty requests are less than a second of work. The service rejects all others at once.',
      shows: [{ metric: 'api.queueLength', stat: 'now', atLeast: 40, atMost: 40 }],
    },
    {
      atSec: 29,
      caption: 'api recovered in seconds. Limit your retries, and keep queues short.',
      look: { chart: 'throughput' },
      notes:
        'Both fixes drop some requests early to save the rest. Leave the room with a question: could your service carry its load if every client retried?',
      shows: [
        { metric: 'clients.requests.timedOut', stat: 'count', fromSec: 18, atMost: 0 },
        { metric: 'clients.requests.completed', stat: 'rate', fromSec: 18, atLeast: 25 },
      ],
    },
  ],
};
