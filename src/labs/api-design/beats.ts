import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'shoppers read products from api. When api fails, it answers 200 OK with “success: false” in the body.',
    try: 'Crash db. What does the dashboard of shoppers show?',
  },
  break: {
    button: 'Crash the database',
    inputs: ['0s crash db'],
    words: {
      trouble: 'db is down',
      during:
        '{db} is down, and {api} reports each failure in the body only. Failures sent as 200 OK: {#total}.',
      outcome:
        '{api} sent {#total failures} as 200 OK. {shoppers} read only the status, so their dashboard shows no error.',
    },
  },
  harm: { says: 'failures sent as 200', metric: 'api.failuresAs200', stat: 'count' },
  cure: {
    button: 'Answer with 503',
    setting: 'an error status',
    knobs: { 'api.errors': 'problem' },
    words: {
      during:
        'Same crash, but {api} answers 503. Hidden failures: {#total.before without an error status}, {#total with it}.',
      outcome:
        '{api} answers 503, and {shoppers} see that it fails. Hidden failures: {#total.before without an error status}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'retries', metric: '*.retries', stat: 'count' },
    words: {
      during:
        'A client that sees an error tries again. Retries of all clients: {#total.before without an error status}, {#total with it}.',
      outcome:
        'The price: clients now retry while {db} is down. Retries of all clients: {#total.before without an error status}, {#total with it}.',
    },
  },
};
