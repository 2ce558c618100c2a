import type { FixLesson } from '../../scenario/lesson';
import type { Opening } from '../../scenario/types';

const usual: Opening = {
  cards: ['users', 'shop', 'attacker'],
  columns: [1, 1, 1],
  unused: [['users', 'attacker']],
  opened: [
    { id: 'users', apart: 136 },
    { id: 'shop', wide: 3, apart: 60 },
  ],
};
const attacked: Opening = {
  cards: ['attacker', 'shop'],
  columns: [1, 1],
  opened: [
    { id: 'attacker', apart: 136 },
    { id: 'shop', wide: 3.4 },
  ],
};

export const lesson: FixLesson = {
  picture: { opening: usual },
  invitation: {
    is: 'Users search their own orders in a shop. It concatenates the search text into its SQL.',
    try: 'Let an attacker type SQL into the search box.',
  },
  broken: {
    'injection-stopped': 'The attacker read the orders of others',
    'script-stopped': 'The attacker’s script ran in a browser',
  },
  break: {
    button: 'Inject SQL',
    inputs: ['0s do attacker injection'],
    words: {
      breaks: 'injection-stopped',
      picture: { opening: attacked },
      trouble: 'SQL injection',
      atSec: 4,
      during: '{attacker} types SQL into the search box of {shop}. Attempts that got through: {#total}.',
      outcome:
        '{shop} concatenated it into its query, and ran it as SQL. {#total searches} showed the orders of other people.',
    },
  },
  impact: { says: 'injections got through', metric: 'injection.through', stat: 'count' },
  cure: {
    button: 'Use bound parameters',
    setting: 'bound parameters',
    knobs: { 'shop.binds': true },
    words: {
      atSec: 4,
      picture: { opening: attacked },
      now: 'with them',
      during:
        'Same input, but {shop} binds it as a value. Got through: {#total.before without bound parameters}, {#total with them}.',
      outcome:
        'The text is now only a value, and finds no order. Got through: {#total.before without bound parameters}, {#total with them}.',
    },
  },
  price: {
    button: 'Plant a script',
    inputs: ['0s do attacker script'],
    isLimit: true,
    figure: { says: 'scripts got through', metric: 'script.through', stat: 'count' },
    words: {
      breaks: 'script-stopped',
      trouble: 'scripts in comments',
      atSec: 5,
      picture: {
        opening: {
          cards: ['attacker', 'shop', 'users'],
          columns: [1, 1, 1],
          unused: [['users', 'attacker']],
          opened: [
            { id: 'attacker', apart: 110, isSpare: true },
            { id: 'shop', wide: 2.5, apart: 130 },
            { id: 'users' },
          ],
        },
      },
      during:
        'Now {attacker} posts comments with scripts. Scripts that ran in the browsers of readers: {#total}.',
      outcome:
        'The limit: bound parameters protect only SQL, so {#total scripts} ran in browsers. Each attack needs its own defence.',
    },
  },
};
