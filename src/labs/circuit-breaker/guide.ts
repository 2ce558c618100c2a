import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Fail fast, then test for recovery',
  stops: [
    {
      run: { knobs: { 'caller.breaker': false } },
      atSec: 10,
      caption: 'caller needs dependency for every request. Its circuit breaker is switched off.',
      text: 'Each call holds one of the 30 workers of caller, for at most a second.',
      task: { says: 'Crash dependency.', does: 'crash dependency' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 15,
      caption: 'Every call waits for its timeout. Nearly all workers of caller are stuck.',
      text: 'So the failure of one service spreads to the next.',
      look: { nodes: ['caller'], chart: 'workers' },
      shows: [{ metric: 'caller.busyWorkers', stat: 'mean', fromSec: 12, atLeast: 26 }],
    },
    {
      run: { inputs: ['10s crash dependency'] },
      atSec: 10.1,
      caption: 'The same crash, now with the circuit breaker.',
      text: 'The breaker counts failed calls. It is closed now, which means that calls go through.',
      question: {
        asks: 'What will the breaker change?',
        answers: [
          {
            text: 'Requests succeed',
            when: [{ metric: 'requests.completed', stat: 'count', fromSec: 12, atLeast: 1 }],
          },
          {
            text: 'Requests fail at once',
            when: [
              { metric: 'requests.completed', stat: 'count', fromSec: 12, atMost: 0 },
              { metric: 'answerTimeMs', stat: 'p50', fromSec: 13, atMost: 500 },
            ],
          },
          {
            text: 'Nothing',
            when: [
              { metric: 'requests.completed', stat: 'count', fromSec: 12, atMost: 0 },
              { metric: 'answerTimeMs', stat: 'p50', fromSec: 13, atLeast: 501 },
            ],
          },
        ],
      },
      shows: [
        { node: 'caller', mode: 'closed' },
        { node: 'dependency', up: false },
      ],
    },
    {
      atSec: 15,
      caption: 'The breaker is open: it rejects calls at once. The workers are free.',
      look: { nodes: ['caller'] },
      pace: 0.25,
      task: { says: 'Restart dependency.', does: 'restart dependency' },
      shows: [
        { node: 'caller', mode: 'open' },
        { metric: 'caller.busyWorkers', stat: 'mean', fromSec: 13, atMost: 1 },
      ],
    },
    {
      atSec: 16.45,
      step: true,
      caption: 'After a wait the breaker is half-open. It lets a few trial calls through.',
      text: 'Deliver their responses one by one. If one fails, it opens again.',
      pace: 0.03,
      shows: [{ node: 'caller', mode: 'halfOpen' }],
    },
    {
      atSec: 16.541312,
      caption: 'The trial calls succeeded, so the breaker closed.',
      pace: 3,
      shows: [{ node: 'caller', mode: 'closed' }],
    },
    {
      atSec: 28,
      caption: 'Requests succeed again, and nobody had to reset the breaker.',
      text: 'Trade-off: it rejected 58 calls while dependency was already healthy.',
      shows: [
        { node: 'caller', mode: 'closed' },
        { metric: 'caller.refusedByBreaker', stat: 'count', fromSec: 15, atMost: 58, atLeast: 58 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 18, atMost: 0 },
      ],
    },
  ],
};
