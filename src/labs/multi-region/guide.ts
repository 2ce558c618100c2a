import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'A region is lost',
  stops: [
    {
      run: {},
      atSec: 10.9,
      caption: 'Region east is the primary: it takes all writes. west replicates them once a second.',
      text: 'west is a standby with half of its servers. dns health-checks both regions, and sends all users to east.',
      look: { nodes: ['east'] },
      task: { says: 'Crash east.', does: 'crash east' },
      shows: [
        { node: 'east', mode: 'primary' },
        { metric: 'west.runningServers', stat: 'now', atLeast: 4, atMost: 4 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 19.5,
      caption: 'dns marks east unhealthy only after three failed health checks. west takes over.',
      text: 'A witness in a third site picks the new primary, so that there are never two.',
      look: { nodes: ['dns', 'west'] },
      question: {
        asks: 'When dns sends all users to west, will all requests succeed at once?',
        answers: [
          { text: 'Yes', when: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 22, atMost: 0 }] },
          { text: 'No', when: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 22, atLeast: 1 }] },
        ],
      },
      shows: [
        { metric: 'dns.alarms', stat: 'count', atLeast: 1 },
        { node: 'west', mode: 'warmingUp' },
      ],
    },
    {
      atSec: 23,
      caption: 'dns now returns “west”, but users cache the old address for up to six seconds.',
      text: 'This is the time to live (TTL) of a DNS record. And west is still starting its other servers.',
      look: { nodes: ['dns'] },
      pace: 2,
      shows: [
        { metric: 'dns.switches', stat: 'count', atLeast: 1 },
        { metric: 'west.runningServers', stat: 'now', atMost: 4 },
      ],
    },
    {
      atSec: 42,
      caption: 'west serves all users now. But the last writes of east never reached it.',
      text: 'The bar shows the steps of the recovery. Users were told that the lost writes were saved.',
      look: { views: ['recovery'], nodes: ['west'] },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', fromSec: 32, atMost: 0 },
        { promise: 'primary-has-acknowledged-writes', held: false },
      ],
    },
    {
      run: { knobs: { 'regions.waitsFor': 'all', 'regions.readiness': 'activeActive' } },
      atSec: 10.9,
      caption: 'We start again. Now west runs all its servers, and replication is synchronous.',
      pace: 3,
      task: { says: 'Crash east again.', does: 'crash east' },
      shows: [{ metric: 'west.runningServers', stat: 'now', atLeast: 8 }],
    },
    {
      atSec: 39,
      caption: 'No write is lost, and west has enough servers. Detection and TTL still take time.',
      text: 'Trade-off: each write waited 81 ms for the other region, and most servers were idle.',
      shows: [
        { promise: 'primary-has-acknowledged-writes', held: true },
        { metric: 'west.overloaded', stat: 'count', atMost: 0 },
        { metric: 'east.waitsForReplicasMs', stat: 'mean', atLeast: 79, atMost: 81 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 29, atMost: 0 },
      ],
    },
  ],
};
