import type { FixLesson } from '../../scenario/lab/lesson';
import { THEFT } from './situations';
import { opening, shortLived, tokenDiagram, variants } from './variants';

export const lesson: FixLesson = {
  opening,
  variants,
  picture: { opening: tokenDiagram },
  invitation: {
    is: 'gateway checks the token of every request. A token from auth lasts an hour.',
    try: 'Steal ann’s token. Which check stops the thief?',
  },
  chart: {
    title: 'Served to the thief',
    opposite: { says: 'users served', metric: 'requests.completed' },
    beside: { says: 'thief rejected', metric: 'ann.stolenRejected' },
  },
  broken: { 'nobody-beyond-rights': 'An unauthorised request was served' },
  break: {
    button: 'Steal ann’s token',
    inputs: [THEFT],
    words: {
      trouble: 'token stolen',
      during:
        'A thief has {ann}’s token, and reads with it from his own device. Requests served so far: {#total}.',
      outcome:
        'The stolen token is signed and has not expired. The thief passes every check: {#total requests} so far.',
    },
  },
  impact: {
    says: 'requests served to the thief in the last 3 s',
    metric: 'ann.stolenAnswers',
    stat: 'count',
    fromSec: 5,
    toSec: 8,
  },
  cure: {
    button: 'Use short-lived tokens',
    setting: 'short-lived tokens',
    knobs: shortLived.knobs,
    words: {
      before: 'with 1 h tokens',
      now: 'with 3 s tokens',
      during:
        'Same theft, but a token lasts 3 s. Served to the thief: {#total.before with 1 h tokens}, {#total with 3 s tokens}.',
      outcome:
        'The token expired, and the thief cannot log in. Served to him: {#total.before with 1 h tokens}, {#total with 3 s tokens}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    inputs: [],
    figure: { says: 'logins', metric: 'auth.logins', stat: 'count' },
    words: {
      before: 'with 1 h tokens',
      now: 'with 3 s tokens',
      during:
        'Now there is no thief. Logins at {auth}: {#total.before with 1 h tokens}, {#total with 3 s tokens}.',
      outcome:
        'Trade-off: users must log in for each new token. Logins: {#total.before with 1 h tokens}, {#total with 3 s tokens}.',
    },
  },
};
