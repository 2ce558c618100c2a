import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'How long a dead instance stays listed',
  stops: [
    {
      atSec: 5,
      caption: 'Three instances send heartbeats to the registry. balancer caches its list.',
      text: 'Each heartbeat renews a lease: the time for which the instance stays listed.',
      look: { nodes: ['registry'] },
      task: { says: 'Crash s2.', does: 'crash s2' },
      shows: [{ metric: 'registry.listed', stat: 'now', atLeast: 3, atMost: 3 }],
    },
    {
      atSec: 10,
      caption: 'Requests to s2 fail. Its lease has not expired, so every list still has it.',
      look: { nodes: ['s2'] },
      question: {
        asks: 'Soon the registry evicts s2. When do requests stop failing?',
        answers: [
          {
            text: 'At that moment',
            when: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 15, atMost: 0 }],
          },
          {
            text: 'Seconds later',
            when: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 15, atLeast: 1 }],
          },
        ],
      },
      shows: [
        { metric: 'registry.listed', stat: 'now', atLeast: 3 },
        { metric: 'errorsPerSec', stat: 'count', atLeast: 20 },
      ],
    },
    {
      atSec: 15.6,
      caption: 'The registry has evicted s2. Its response cache and both callers still list it.',
      text: 'The table also has app, a second caller. Requests go on failing.',
      look: { views: ['beliefs'], nodes: ['balancer', 'app'] },
      pace: 2,
      shows: [
        { metric: 'registry.listed', stat: 'now', atMost: 2 },
        { metric: 'registry.answered', stat: 'now', atLeast: 3 },
        { metric: 'balancer.listed', stat: 'now', atLeast: 3 },
        { metric: 'app.listed', stat: 'now', atLeast: 3 },
      ],
    },
    {
      atSec: 30,
      caption: 'Now s2 is in no list, and every request succeeds.',
      text: 'Four delays add up: the lease, the eviction sweep, the response cache, and the callers’ next fetch.',
      look: { views: ['beliefs'] },
      shows: [
        { metric: 'balancer.listed', stat: 'now', atMost: 2 },
        { metric: 'app.listed', stat: 'now', atMost: 2 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 20, atMost: 0 },
      ],
    },
    {
      run: {},
      atSec: 5,
      caption: 'We start again. This time s2 deregisters first, and stops 7 s later.',
      look: { nodes: ['s2'] },
      pace: 1.5,
      task: { says: 'Shut s2 down.', does: 'do s2 shutDown' },
      shows: [{ node: 's2', up: true }],
    },
    {
      atSec: 15,
      caption: 'No request failed. s2 kept serving until it was in no list.',
      text: 'This wait is called draining.',
      pace: 1.5,
      task: { says: 'Crash the registry.', does: 'crash registry' },
      shows: [
        { node: 's2', up: false },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 25,
      caption: 'Every request still succeeds: callers use their cached lists.',
      text: 'The caches that kept a dead instance now keep the system alive. But they learn of no change.',
      look: { nodes: ['balancer'] },
      shows: [
        { node: 'registry', up: false },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
  ],
};
