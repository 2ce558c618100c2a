import type { Fact, Guide } from '../../scenario/formats/guides/guide';
import { AUTH_FIRST } from './variants';

function answersToUsers(bounds: { atLeast?: number; atMost?: number }): Fact {
  return { metric: 'users.requests.completed', stat: 'rate', fromSec: 12, ...bounds };
}

function answered(status: number, times: number): Fact {
  return { metric: `gateway.status${status}`, stat: 'count', atLeast: times, atMost: times };
}

const NO_ERRORS: Fact = { metric: 'errorsPerSec', stat: 'count', atMost: 0 };

export const guide: Guide = {
  id: 'tour',
  title: 'One entry point, and the order of its checks',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'Every request passes gateway on its way to a service.',
      text: 'It carries a token, which proves who sent it. auth can check 100 tokens a second.',
      task: { says: 'Let bot flood gateway with forged tokens.', does: 'do bot flood' },
      pace: 2,
      shows: [NO_ERRORS],
    },
    {
      atSec: 21,
      caption: 'bot sends 500 req/s and is rejected. All users are served.',
      text: 'gateway first rate-limits each IP address to 10 req/s. So auth hardly sees the flood.',
      look: { nodes: ['gateway'] },
      shows: [
        { metric: 'bot.requests.rejected', stat: 'rate', fromSec: 11, atLeast: 480, atMost: 520 },
        { metric: 'users.requests.rejected', stat: 'count', atMost: 0 },
        { metric: 'users.requests.failed', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: { knobs: AUTH_FIRST, inputs: ['10s do bot flood'] },
      atSec: 10.01,
      caption: 'We start again with the same flood. Now the token check comes before the rate limit.',
      pace: 2,
      question: {
        asks: 'How many user requests succeed?',
        answers: [
          { text: 'Nearly all', when: [answersToUsers({ atLeast: 24 })] },
          { text: 'About half', when: [answersToUsers({ atLeast: 10, atMost: 23.9 })] },
          { text: 'About one in five', when: [answersToUsers({ atMost: 9.9 })] },
        ],
      },
      shows: [NO_ERRORS],
    },
    {
      atSec: 22,
      caption: 'The flood overloads auth. Most user requests fail too.',
      text:
        'gateway cannot check their tokens and returns 503: Service Unavailable. Cheap checks belong before ' +
        'expensive ones.',
      look: { nodes: ['auth'] },
      shows: [
        answersToUsers({ atMost: 7.5 }),
        { metric: 'auth.queueLength', stat: 'mean', fromSec: 12, atLeast: 18 },
      ],
    },
    {
      run: {},
      atSec: 10,
      caption: 'We start again, without a flood. This table counts responses by path and status.',
      text: 'So far every status is 200: OK.',
      look: { views: ['matrix'] },
      task: { says: 'Let users send six bad requests.', does: 'do users wrong' },
      shows: [NO_ERRORS],
    },
    {
      atSec: 13,
      caption: 'Each mistake gets its own status, so the client knows what to change.',
      text: '401 asks for a valid token. 403 says that this user lacks permission. In the HTTP console you can write your own request.',
      look: { views: ['matrix'] },
      shows: [answered(401, 2), ...[403, 404, 405, 413].map((status) => answered(status, 1))],
    },
  ],
};
