import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'auth.tokenSec': 3600 },
  invitation: {
    is: 'gateway checks the token of every request. A token from auth lasts an hour.',
    try: 'Steal the token of ann. Which check stops the thief?',
  },
  chart: {
    opposite: { says: 'user answers', metric: 'requests.completed', less: 'ann.stolenAnswers' },
    beside: { says: 'thief refused', metric: 'ann.requests.{failed,rejected}' },
  },
  break: {
    button: 'Steal ann’s token',
    inputs: ['0s do ann steal'],
    words: {
      trouble: 'token stolen',
      during:
        'A thief has the token of {ann}, and reads with it from his own device. Answers to him so far: {#total}.',
      outcome:
        'The stolen token is signed and has not expired. The thief passes every check: {#total answers} so far.',
    },
  },
  impact: {
    says: 'answers to the thief in the last 3 s',
    metric: 'ann.stolenAnswers',
    stat: 'count',
    fromSec: 5,
    toSec: 8,
  },
  cure: {
    button: 'Let tokens expire soon',
    setting: 'short tokens',
    knobs: { 'auth.tokenSec': 3, 'gateway.leewaySec': 0 },
    words: {
      now: 'with them',
      during:
        'Same theft, but a token lasts 3 s. Answers to the thief: {#total.before without short tokens}, {#total with them}.',
      outcome:
        'The token expired, and the thief cannot log in. Answers to him: {#total.before without short tokens}, {#total with them}.',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'new logins', metric: 'auth.logins', stat: 'count' },
    words: {
      during:
        'Now there is no thief. Logins at {auth} so far: {#total.before without short tokens}, {#total with them}.',
      outcome:
        'The price: everybody needs a new token again and again. New logins: {#total.before without short tokens}, {#total with them}.',
    },
  },
};
