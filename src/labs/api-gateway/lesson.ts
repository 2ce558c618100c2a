import type { FixLesson } from '../../scenario/lesson';

const FAILED = {
  says: 'requests of users failed',
  metric: 'users.requests.{failed,rejected,timedOut,dropped}',
  stat: 'count',
} as const;

export const lesson: FixLesson = {
  opening: { 'gateway.order': 'kong' },
  invitation: {
    is: 'The gateway asks auth about each token before it applies any limit.',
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
        'The flood fills {auth} before any limit sees it. The tokens of {users} cannot be checked: {#total requests} failed.',
    },
  },
  impact: FAILED,
  cure: {
    button: 'Limit by address first',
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
        'Now the limit by user comes before the token check. The forged tokens of {bot} carry the name ann.',
      outcome:
        '{bot} uses up the limit of ann, so she is refused. Failed: {#total.before with the user limit last}, {#total with it earlier}.',
    },
  },
};
