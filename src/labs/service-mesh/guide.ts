import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'One place controls every call',
  stops: [
    {
      atSec: 6,
      caption: 'Each instance has a sidecar: a proxy for its calls. control gives it routes.',
      text: 'canary is a new version of orders, and gets a tenth of the requests. pay and bank are behind orders.',
      look: { views: ['topology'], nodes: ['control', 'canary'] },
      pace: 1.5,
      task: { says: 'Let canary fail every fifth request.', does: 'set canary.failureRatio 0.2' },
      shows: [{ metric: 'control.canaryPercent', stat: 'now', atLeast: 10, atMost: 10 }],
    },
    {
      atSec: 18,
      caption: 'canary failed three checks in a row. control now routes no requests to it.',
      look: { views: ['topology'], nodes: ['canary'] },
      shows: [
        { metric: 'control.badChecks', stat: 'count', atLeast: 3, atMost: 3 },
        { metric: 'canary.requests.arrived', stat: 'count', fromSec: 15.5, atMost: 0 },
      ],
    },
    {
      run: { inputs: ['5s crash control'] },
      atSec: 5.2,
      caption: 'We start again, and crash control. It is not on the path of the requests.',
      text: 'It also renews the certificates, with which sidecars prove who they are.',
      look: { views: ['topology'], nodes: ['control'] },
      pace: 3.5,
      question: {
        asks: 'When do requests fail?',
        answers: [
          { text: 'At once', when: [{ metric: 'throughputPerSec', stat: 'count', fromSec: 7, atMost: 0 }] },
          {
            text: 'After a while',
            when: [
              { metric: 'throughputPerSec', stat: 'count', fromSec: 7, atLeast: 1 },
              { metric: 'errorsPerSec', stat: 'count', atLeast: 1 },
            ],
          },
          { text: 'Never', when: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }] },
        ],
      },
      shows: [{ node: 'control', up: false }],
    },
    {
      atSec: 33,
      caption: 'Calls went on until the certificates expired. Now every request fails.',
      pace: 3,
      task: { says: 'Restart control.', does: 'restart control' },
      look: { views: ['topology'] },
      shows: [
        { metric: 'throughputPerSec', stat: 'count', fromSec: 23, atMost: 0 },
        { metric: 'web.certificateLeftSec', stat: 'now', atMost: 0 },
      ],
    },
    {
      atSec: 45,
      caption: 'control has renewed the certificates. Every request succeeds again.',
      look: { views: ['topology'] },
      shows: [{ metric: 'errorsPerSec', stat: 'count', fromSec: 35, atMost: 0 }],
    },
    {
      run: { knobs: { 'control.loadsUnchecked': true } },
      atSec: 5,
      caption: 'We start again. Sidecars need a proxy config, and now load it unvalidated.',
      look: { views: ['topology'], nodes: ['control'] },
      pace: 3,
      task: { says: 'Push an oversized file.', does: 'do control pushDoubled' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 16,
      caption: 'One push broke every sidecar at once. Every request fails.',
      text: 'The fix: validate each file, and roll it out to one instance first.',
      look: { views: ['topology'] },
      shows: [{ metric: 'throughputPerSec', stat: 'count', fromSec: 6, atMost: 0 }],
    },
  ],
};
