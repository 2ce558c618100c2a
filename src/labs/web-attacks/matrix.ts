import type { LabMatrix } from '../../scenario/lab/view-specs';

const ATTACKS = [
  { id: 'injection', title: 'SQL injection', help: 'reads others’ orders' },
  { id: 'script', title: 'Stored XSS', help: 'runs in a reader’s page' },
  { id: 'forgery', title: 'CSRF', help: 'pays in a user’s name' },
  { id: 'guessing', title: 'Password guessing', help: 'tries common ones', badWords: 'were tried' },
  { id: 'object', title: 'IDOR', help: 'another’s order, by id' },
];

export const matrix: LabMatrix = {
  title: 'Attempts stopped by each defence alone',
  untilSec: 10,
  columns: [
    { title: 'WAF', knob: 'edge.filters', value: true },
    { title: 'Validation', knob: 'shop.validates', value: true },
    { title: 'Bound parameters', knob: 'shop.binds', value: true },
    { title: 'Output encoding', knob: 'shop.output', value: 'encoded' },
    { title: 'CSP', knob: 'shop.csp', value: 'strict' },
    { title: 'SameSite cookie', knob: 'shop.sameSite', value: 'Lax' },
    { title: 'Owner check', knob: 'shop.checksOwner', value: true },
    { title: 'Account lockout', knob: 'shop.limitsLogins', value: true },
  ],
  rows: ATTACKS.map(({ id, ...words }) => ({
    ...words,
    does: `do attacker ${id}`,
    good: `${id}.stopped`,
    bad: `${id}.through`,
  })),
  price: {
    title: 'False positives',
    metric: 'users.requests.rejected',
    of: 'users.requests.arrived',
  },
  own: { title: 'Your shop', button: 'Attack', good: 'stopped', bad: 'got through' },
};
