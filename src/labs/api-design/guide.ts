import type { Guide } from '../../scenario/formats/guides/guide';
import { problemDetails } from './variants';

const ERRORS = { metric: 'errorsPerSec', stat: 'count' } as const;

export const guide: Guide = {
  id: 'tour',
  title: 'What 200 OK does not tell',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'Four clients use api, the HTTP API of a shop.',
      look: { views: ['matrix'], cards: ['api'] },
      text: 'The table says what each one does, and counts its responses by status code.',
      task: { says: 'Crash db, which api needs for every product.', does: 'crash db' },
      pace: 0.05,
      shows: [{ ...ERRORS, atMost: 0 }],
    },
    {
      atSec: 10.2,
      caption: 'db is down, so api can serve no product.',
      text: 'It reports each failure with status 200 OK, and “success: false” in the body.',
      pace: 2,
      question: {
        asks: 'How many requests will the clients count as failed?',
        answers: [
          { text: 'Nearly all', when: [{ ...ERRORS, atLeast: 1 }] },
          { text: 'None', when: [{ ...ERRORS, atMost: 0 }] },
        ],
      },
      shows: [{ node: 'db', up: false }],
    },
    {
      atSec: 22,
      caption: 'Every response is wrong, and no client counts an error.',
      text: 'Charts, retries and caches read only the status code. The shoppers’ cache even stores the failures.',
      shows: [
        { ...ERRORS, atMost: 0 },
        { metric: 'shoppers.failuresFromCache', stat: 'count', atLeast: 1 },
        { promise: 'failures-have-their-status', held: false },
      ],
    },
    {
      run: { knobs: problemDetails.knobs, inputs: ['10s crash db'] },
      atSec: 22,
      caption: 'We start again: db is down, and api returns an error status.',
      text: 'With 503 the clients count errors and retry.',
      shows: [
        { metric: 'requests.completed', stat: 'count', fromSec: 12, atMost: 0 },
        { ...ERRORS, atLeast: 50 },
        { promise: 'failures-have-their-status', held: true },
      ],
    },
    {
      run: { knobs: problemDetails.knobs },
      atSec: 10,
      caption: 'We start again, without a fault. exporter lists all products, page by page.',
      text: 'A cursor says where the next page begins: “after product 81”. An offset says “skip the first 20”.',
      look: { views: ['topology'], nodes: ['exporter'] },
      task: { says: 'Set Pagination to “by offset”.', does: 'set api.paging offset' },
      pace: 2,
      shows: [{ promise: 'pages-complete', held: true }],
    },
    {
      atSec: 22,
      caption: 'exporter now gets some products twice, and misses others.',
      text: 'supplier adds and removes products, and that shifts all later pages. A cursor’s trade-off: no client can jump to page 7.',
      look: { views: ['topology'], nodes: ['exporter', 'supplier'] },
      shows: [
        { metric: 'exporter.listedTwice', stat: 'count', atLeast: 1 },
        { promise: 'pages-complete', held: false },
      ],
    },
  ],
};
