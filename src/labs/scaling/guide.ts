import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'One big server or many small ones',
  stops: [
    {
      run: { inputs: ['10.1s crash s2'] },
      atSec: 10,
      caption: 'One big server and four small ones get the same requests.',
      text: 'Buying a bigger machine is scaling up. Adding machines is scaling out. The big one has lower latency.',
      look: { views: ['topology'], chart: 'response-time' },
      pace: 0.05,
      task: { says: 'Crash big. To compare, we crash the small s2 too.', does: 'crash big' },
      shows: [
        { metric: 'clients.otherTimeMs', stat: 'mean', atLeast: 475, atMost: 485 },
        { metric: 'clients.timeMs', stat: 'mean', atLeast: 615, atMost: 625 },
      ],
    },
    {
      atSec: 10.4,
      caption: 'Each system has lost one machine.',
      look: { views: ['topology'], nodes: ['big', 's2'], cards: ['clients', 'big', 'lb', 'servers'] },
      question: {
        asks: 'After a few seconds, how many requests do the small servers serve?',
        answers: [
          { text: 'None', when: [{ metric: 'clients.answers', stat: 'count', fromSec: 15, atMost: 0 }] },
          {
            text: 'Only some',
            when: [
              { metric: 'clients.answers', stat: 'count', fromSec: 15, atLeast: 1 },
              { metric: 'clients.errors', stat: 'count', fromSec: 15, atLeast: 1 },
            ],
          },
          {
            text: 'All',
            when: [
              { metric: 'clients.answers', stat: 'count', fromSec: 15, atLeast: 1 },
              { metric: 'clients.errors', stat: 'count', fromSec: 15, atMost: 0 },
            ],
          },
        ],
      },
      shows: [
        { node: 'big', up: false },
        { node: 's2', up: false },
      ],
    },
    {
      atSec: 20,
      caption: 'The other small servers took over. Nothing can take over for big.',
      text: 'This works because sessions are kept in a shared store, so any server can serve any client.',
      look: { views: ['topology'], chart: 'answers' },
      shows: [
        { metric: 'clients.errors', stat: 'count', fromSec: 15, atMost: 0 },
        { metric: 'clients.otherAnswers', stat: 'count', fromSec: 11, atMost: 0 },
        { metric: 'clients.sessionsLost', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: {
        knobs: {
          'servers.inMemory': true,
          'big.inMemory': true,
          'lb.strategy': 'ipHash',
          'autoscaler.on': false,
        },
      },
      atSec: 12,
      caption: 'We start again. Now each server keeps the sessions of its clients in memory.',
      pace: 2,
      task: { says: 'Add a fifth small server, s5.', does: 'join s5' },
      shows: [{ metric: 'clients.sessionsLost', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 28,
      caption: 'Nothing crashed, but 14 clients were logged out.',
      text: 'lb sent them to s5, which lacked their sessions. To scale out, first move the state out of the servers.',
      look: { nodes: ['s5'], chart: 'trouble' },
      shows: [{ metric: 'clients.sessionsLost', stat: 'count', atMost: 14, atLeast: 14 }],
    },
  ],
};
