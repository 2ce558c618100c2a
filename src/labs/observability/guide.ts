import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Detect a problem, then locate it',
  stops: [
    {
      atSec: 12,
      caption: 'A trace shows one request. Each row is the time in one service: a span.',
      text: 'front calls auth and catalog, and catalog calls stock. One request in four is an order, and also needs orders and pay.',
      task: { says: 'Make pay ten times slower.', does: 'slow pay 10' },
      pace: 0.1,
      look: { views: ['waterfall'] },
      shows: [
        { metric: 'collector.kept', stat: 'count', atLeast: 80 },
        { metric: 'metrics.p50Ms', stat: 'now', atMost: 450 },
        { metric: 'metrics.p99Ms', stat: 'now', atMost: 800 },
      ],
    },
    {
      atSec: 12.3,
      caption: 'pay is slow now.',
      text: 'Half of all requests take longer than p50. One in a hundred takes longer than p99.',
      look: { views: ['waterfall'], nodes: ['pay'] },
      pace: 2,
      question: {
        asks: 'Which of the two rises sharply?',
        answers: [
          { text: 'Both', when: [{ metric: 'metrics.p50Ms', stat: 'now', atLeast: 600 }] },
          {
            text: 'Only p99',
            when: [
              { metric: 'metrics.p50Ms', stat: 'now', atMost: 450 },
              { metric: 'metrics.p99Ms', stat: 'now', atLeast: 1200 },
            ],
          },
          { text: 'Neither', when: [{ metric: 'metrics.p99Ms', stat: 'now', atMost: 900 }] },
        ],
      },
      shows: [{ node: 'pay', up: true }],
    },
    {
      atSec: 23,
      caption: 'p99 says that something is slow. Its trace says where: pay.',
      text: 'Most requests do not need pay, so p50 stays. Click the amber row to read its span.',
      look: { views: ['waterfall'] },
      shows: [
        { metric: 'metrics.p99Ms', stat: 'now', atLeast: 1200 },
        { metric: 'pay.responseTimeMs', stat: 'mean', fromSec: 13, atLeast: 400 },
      ],
    },
    {
      run: { inputs: ['10s crash pay'] },
      atSec: 21,
      caption: 'We start again and crash pay. Orders fail, and an alert fires.',
      text: 'One request in a thousand may fail: the error budget. The burn rate is the error rate divided by that budget.',
      look: { views: ['waterfall'], nodes: ['pay'] },
      shows: [
        { metric: 'metrics.burnAlerts', stat: 'count', atLeast: 1 },
        { metric: 'metrics.burnAlertsEnded', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: {
        knobs: { 'metrics.forgetsTargets': true, 'metrics.alertsOnSilence': false },
        inputs: ['3s crash registry', '10s crash pay'],
      },
      atSec: 21,
      caption: 'We start again. The same orders fail, but no alert fires.',
      text: 'This monitoring discovers its targets in a registry, which crashed first. So it scrapes nothing. Roblox was blind in this way in 2021.',
      look: { views: ['waterfall'] },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', atLeast: 10 },
        { metric: 'metrics.alerts', stat: 'count', atMost: 0 },
        { metric: 'metrics.unwatched', stat: 'now', atLeast: 6 },
      ],
    },
    {
      run: { inputs: ['3s crash registry', '10s crash pay'] },
      atSec: 21,
      caption: 'Once more, but the monitoring keeps its last list. It sees pay fail.',
      text: 'The table has the metrics of each service. Monitoring must not depend on what it watches.',
      look: { views: ['matrix'] },
      shows: [
        { node: 'registry', up: false },
        { metric: 'metrics.firing', stat: 'now', atLeast: 2 },
      ],
    },
  ],
};
