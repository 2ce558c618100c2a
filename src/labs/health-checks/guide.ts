import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'When a restart does not help',
  stops: [
    {
      atSec: 5,
      caption: 'The orchestrator, ops, probes four servers for liveness and readiness.',
      text: 'A server that is not ready gets no requests. One that is not alive is restarted.',
      look: { nodes: ['ops'] },
      pace: 2,
      task: { says: 'Crash s2.', does: 'crash s2' },
      shows: [{ metric: 'ops.readyServers', stat: 'now', atLeast: 4, atMost: 4 }],
    },
    {
      atSec: 18,
      caption: 'ops noticed the crash and restarted s2. All four servers are ready again.',
      text: 'This is the whole system. The servers need db, and can do without recs.',
      look: { views: ['topology'], nodes: ['s2'] },
      pace: 0.05,
      task: { says: 'Crash db, which all servers need.', does: 'crash db' },
      shows: [
        { metric: 'ops.restarts', stat: 'count', atLeast: 1, atMost: 1 },
        { metric: 'ops.readyServers', stat: 'now', atLeast: 4, atMost: 4 },
      ],
    },
    {
      atSec: 18.2,
      caption: 'The servers still run, but they cannot reach db.',
      question: {
        asks: 'What does ops do with them?',
        answers: [
          {
            text: 'It restarts them',
            when: [{ metric: 'ops.restarts', stat: 'count', fromSec: 18, atLeast: 1 }],
          },
          {
            text: 'It stops their traffic',
            when: [
              { metric: 'ops.restarts', stat: 'count', fromSec: 18, atMost: 0 },
              { metric: 'ops.readyServers', stat: 'now', atMost: 0 },
            ],
          },
          {
            text: 'Nothing',
            when: [
              { metric: 'ops.restarts', stat: 'count', fromSec: 18, atMost: 0 },
              { metric: 'ops.readyServers', stat: 'now', atLeast: 4, atMost: 4 },
            ],
          },
        ],
      },
      look: { views: ['topology'] },
      shows: [{ node: 'db', up: false }],
    },
    {
      atSec: 25,
      caption: 'The servers are alive but not ready. ops restarts none of them.',
      text: 'A restart would not bring db back.',
      look: { nodes: ['ops'] },
      shows: [
        { metric: 'ops.restarts', stat: 'count', fromSec: 18, atMost: 0 },
        { metric: 'ops.readyServers', stat: 'now', atMost: 0 },
      ],
    },
    {
      run: { knobs: { 'servers.deepLiveness': true }, inputs: ['5s crash db'] },
      atSec: 5.2,
      caption: 'db crashes again. This time the liveness probe also checks db.',
      look: { views: ['topology'] },
      shows: [{ node: 'db', up: false }],
    },
    {
      atSec: 15,
      caption: 'ops restarted running servers 8 times. It did not help.',
      text: 'Check dependencies for readiness only. A liveness probe should check only that the process works.',
      look: { nodes: ['ops'], chart: 'interventions' },
      shows: [
        { metric: 'ops.restarts', stat: 'count', atMost: 8, atLeast: 8 },
        { promise: 'never-all-restarted', held: false },
      ],
    },
  ],
};
