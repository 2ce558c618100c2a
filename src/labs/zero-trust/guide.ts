import type { Fact, Guide } from '../../scenario/formats/guides/guide';

function toThief(fromSec: number, bounds: { atLeast?: number; atMost?: number }): Fact {
  return { metric: 'ann.stolenAnswers', stat: 'count', fromSec, ...bounds };
}

export const guide: Guide = {
  id: 'tour',
  title: 'A stolen token',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'Each request from ann and staff carries a token, which auth has signed.',
      text: 'gateway checks the token, and asks the policy engine whether the user may do this. Only then is the request served.',
      task: { says: 'Let a thief steal ann’s token.', does: 'do ann steal' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 14,
      caption: 'Now a thief sends requests as ann. Her token is real, so he is served.',
      text: 'He does not have her password.',
      look: { nodes: ['gateway'] },
      pace: 3,
      question: {
        asks: 'Nobody notices the theft. Is he still served 20 s later?',
        answers: [
          { text: 'Yes', when: [toThief(32, { atLeast: 1 })] },
          { text: 'No', when: [toThief(32, { atMost: 0 })] },
        ],
      },
      shows: [toThief(10, { atLeast: 20 })],
    },
    {
      atSec: 34,
      caption: 'The token has expired, and the thief cannot get a new one.',
      text: 'A token lasts 20 s here. gateway returns 401: log in again.',
      look: { nodes: ['gateway'] },
      shows: [toThief(24, { atMost: 0 }), { metric: 'gateway.expired', stat: 'count', atLeast: 50 }],
    },
    {
      run: { inputs: ['10s do ann steal'] },
      atSec: 12.4,
      caption: 'We start again with the same theft. This time somebody notices it.',
      task: { says: 'Tell auth to revoke the token: to invalidate it early.', does: 'do auth revoke' },
      pace: 0.7,
      shows: [toThief(10, { atLeast: 10 })],
    },
    {
      atSec: 14.9,
      caption: 'auth has revoked the token. gateway does not know yet, and serves the thief.',
      text: 'gateway checks tokens by itself. It fetches revocations only every 3 s.',
      look: { views: ['beliefs'], chart: 'thief' },
      pace: 1.5,
      shows: [toThief(13, { atLeast: 10 }), { metric: 'gateway.revoked', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'gateway has fetched the revocation, and now rejects the thief.',
      text: 'Faster still is to raise ann’s risk score at policy, because gateway queries policy on every request.',
      look: { nodes: ['gateway'] },
      shows: [toThief(16, { atMost: 0 }), { metric: 'gateway.revoked', stat: 'count', atLeast: 30 }],
    },
  ],
};
