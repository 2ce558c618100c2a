import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'A dead server and a slow one',
  stops: [
    {
      atSec: 10,
      caption: 'Four servers share 40 req/s.',
      text: 'Each dot is a request or its response. The load balancer, lb, picks the servers in turn: round robin.',
      look: { nodes: ['lb'] },
      pace: 0.1,
      task: { says: 'Crash s2.', does: 'crash s2' },
      shows: [
        { metric: 'lb.healthyServers', stat: 'now', atLeast: 4, atMost: 4 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 10.8,
      caption: 's2 is down, but lb still sends it requests.',
      text: 'lb asks each server twice a second whether it is alive. That is a health check.',
      look: { nodes: ['s2'] },
      question: {
        asks: 'What happens to the requests of the clients?',
        answers: [
          { text: 'None fails', when: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }] },
          {
            text: 'Some fail, then it recovers',
            when: [
              { metric: 'errorsPerSec', stat: 'count', atLeast: 1 },
              { metric: 'errorsPerSec', stat: 'count', fromSec: 14, atMost: 0 },
            ],
          },
          {
            text: 'They keep failing',
            when: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 14, atLeast: 1 }],
          },
        ],
      },
      shows: [
        { node: 's2', up: false },
        { metric: 'lb.healthyServers', stat: 'now', atLeast: 4, atMost: 4 },
      ],
    },
    {
      atSec: 17,
      caption: '15 requests failed. Then lb stopped using s2.',
      text: 'It took three failed health checks in a row to find the crash.',
      look: { nodes: ['clients', 'lb'] },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', atMost: 15, atLeast: 15 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 14, atMost: 0 },
        { metric: 'lb.healthyServers', stat: 'now', atLeast: 3, atMost: 3 },
      ],
    },
    {
      run: { inputs: ['10s slow s3 5'] },
      atSec: 10.1,
      caption: 'We start again. This time s3 becomes five times slower.',
      text: 'That has only just begun. It still passes its health checks.',
      question: {
        asks: 'Where do requests pile up?',
        answers: [
          {
            text: 's1',
            node: 's1',
            when: [{ metric: 's1.queueLength', stat: 'mean', fromSec: 15, atLeast: 6 }],
          },
          {
            text: 's3',
            node: 's3',
            when: [{ metric: 's3.queueLength', stat: 'mean', fromSec: 15, atLeast: 6 }],
          },
          {
            text: 'Nowhere: lb avoids s3',
            when: [
              { metric: 's3.queueLength', stat: 'mean', fromSec: 15, atMost: 5.9 },
              { metric: 's1.queueLength', stat: 'mean', fromSec: 15, atMost: 5.9 },
            ],
          },
        ],
      },
      shows: [{ metric: 'lb.healthyServers', stat: 'now', atLeast: 4, atMost: 4 }],
    },
    {
      atSec: 20,
      caption: 'Round robin gives s3 more than it can serve. 79 requests failed.',
      text: 'Another strategy, least connections, picks the server with the fewest requests in flight.',
      look: { nodes: ['s3'] },
      pace: 2,
      task: { says: 'Switch lb to least connections.', does: 'set lb.strategy leastConnections' },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', fromSec: 10, atMost: 79, atLeast: 79 },
        { metric: 's3.queueLength', stat: 'now', atLeast: 9 },
        { metric: 'lb.healthyServers', stat: 'now', atLeast: 4, atMost: 4 },
      ],
    },
    {
      atSec: 36,
      caption: 'Now s3 gets fewer requests, and far fewer fail.',
      text: 's3 is still slow, so a few of its requests still time out. Story, at the top, has more strategies.',
      look: { nodes: ['s3'], chart: 'share' },
      shows: [
        { metric: 's3.requests.arrived', stat: 'rate', fromSec: 26, atMost: 6 },
        { metric: 's3.queueLength', stat: 'mean', fromSec: 26, atMost: 3 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 26, atLeast: 1, atMost: 20 },
      ],
    },
  ],
};
