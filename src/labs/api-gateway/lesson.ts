import type { FixLesson } from '../../scenario/lesson';

const FAILED = {
  says: 'user requests failed',
  metric: 'users.requests.{failed,rejected,timedOut,dropped}',
  stat: 'count',
} as const;

export const lesson: FixLesson = {
  opening: { 'gateway.order': 'kong' },
  invitation: {
    is: 'The gateway calls auth to check each token before it applies any rate limit.',
    try: 'Let bot flood it with forged tokens. Who suffers?',
  },
  break: {
    button: 'Flood with forged tokens',
    inputs: ['0s do bot flood'],
    words: {
      trouble: 'bot floods',
      during:
        '{bot} floods {gateway} with forged tokens, and each one goes to {auth}. Requests of {users} failed: {#total}.',
      outcome:
        'The flood overloads {auth} before any limit sees it. The tokens of {users} cannot be checked: {#total requests} failed.',
    },
  },
  impact: FAILED,
  cure: {
    button: 'Rate-limit by IP first',
    setting: 'the limit first',
    knobs: { 'gateway.order': 'addressFirst' },
    words: {
      before: 'with the token first',
      now: 'with the limit first',
      during:
        'Same flood, other order. Requests of {users} failed: {#total.before with the token first}, {#total with the limit first}.',
      outcome:
        'The cheap limit stops the flood before {auth}. Failed: {#total.before with the token first}, {#total with the limit first}.',
    },
  },
  price: {
    button: 'Move the user limit up too',
    inputs: ['0s do bot flood'],
    pitfall: { 'gateway.order': 'nginx' },
    figure: FAILED,
    words: {
      trouble: 'bot floods',
      before: 'with the user limit last',
      now: 'with it earlier',
      during:
        'Now the per-user limit comes before the token check. The forged tokens of {bot} carry the name ann.',
      outcome:
        '{bot} uses up ann’s rate limit, so she is rejected. Failed: {#total.before with the user limit last}, {#total with it earlier}.',
    },
  },
};
