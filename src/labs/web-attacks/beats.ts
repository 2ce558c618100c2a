import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'Users search their own orders in shop. It pastes the search text into its SQL.',
    try: 'Let attacker type SQL into the search box.',
  },
  broken: {
    'injection-stopped': 'The attacker read the orders of others',
    'script-stopped': 'A script of the attacker ran in a browser',
  },
  break: {
    button: 'Inject SQL',
    inputs: ['0s do attacker injection'],
    words: {
      breaks: 'injection-stopped',
      trouble: 'SQL injection',
      atSec: 4,
      during: '{attacker} types SQL into the search box of {shop}. Tries that got through: {#total}.',
      outcome:
        '{shop} pasted the text into its query, and ran it as SQL. {#total tries} read the orders of other people.',
    },
  },
  harm: { says: 'injections got through', metric: 'injection.through', stat: 'count' },
  cure: {
    button: 'Bind the values',
    setting: 'bound values',
    knobs: { 'shop.binds': true },
    words: {
      atSec: 4,
      now: 'with them',
      during:
        'Same texts, but {shop} sends them beside the query. Got through: {#total.before without bound values}, {#total with them}.',
      outcome:
        'The text is now only a value, and finds no order. Got through: {#total.before without bound values}, {#total with them}.',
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
        'Bound values protect only SQL: {#total scripts} ran in the browsers of readers. Each attack needs its own defence.',
    },
  },
};
