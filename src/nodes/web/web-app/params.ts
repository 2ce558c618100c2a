import { choice, int, onOff, ref } from '../../../kernel/index';
import { timeoutParam } from '../calling';

export const webAppParams = {
  database: ref({
    title: 'Database',
    help: 'Each request that passes the first checks takes one query there.',
  }),
  validates: onOff({
    title: 'Input validation',
    help: 'Input may have only letters, digits and some punctuation. Some legitimate names have others.',
    default: false,
  }),
  binds: onOff({
    title: 'Bound parameters',
    help: 'A parameterised query: the database gets the search text as a value, separately from the SQL statement.',
    default: true,
    breaks: 'The search text is concatenated into the statement, and can change it.',
  }),
  output: choice({
    title: 'Output encoding',
    help: 'How the text of a comment gets into the page.',
    options: [
      { value: 'raw', title: 'none', help: 'a script in a comment runs in the reader’s browser' },
      { value: 'encoded', title: 'encoded', help: 'HTML characters are shown as text' },
      { value: 'sanitised', title: 'sanitised', help: 'harmless HTML stays, the rest is removed' },
    ],
    default: 'encoded',
  }),
  csp: choice({
    title: 'Content security policy',
    help: 'CSP: a header that tells browsers which scripts they may run.',
    options: [
      { value: 'off', title: 'none', help: 'every script runs' },
      { value: 'unsafeInline', title: 'with unsafe-inline', help: 'inline scripts still run' },
      { value: 'strict', title: 'strict', help: 'only script files of the shop run' },
    ],
    default: 'strict',
  }),
  sameSite: choice({
    title: 'SameSite cookie',
    help: 'When a browser sends the session cookie with a request that another site has caused.',
    options: [
      { value: 'None', title: 'None', help: 'always' },
      { value: 'Lax', title: 'Lax', help: 'only on top-level GET navigation, such as a link' },
      {
        value: 'Strict',
        title: 'Strict',
        help: 'never; after a link from elsewhere the user seems logged out',
      },
    ],
    default: 'Lax',
  }),
  postOnly: onOff({
    title: 'Payments need POST',
    help: 'A GET request changes nothing.',
    default: true,
    breaks: 'A link can make a payment, and SameSite=Lax sends the cookie with it.',
  }),
  checksOwner: onOff({
    title: 'Owner check',
    help: 'An order is shown only to its customer.',
    default: true,
    breaks: 'Every user can read every order by its number.',
  }),
  limitsLogins: onOff({
    title: 'Account lockout',
    help: 'After some wrong passwords an account accepts no logins for a while, not even from its owner.',
    default: true,
  }),
  wrongPerMinute: int({
    title: 'Failed logins allowed',
    help: 'Too few lock out users who mistype. Too many let an attacker guess.',
    unit: 'a minute',
    min: 1,
    max: 1000,
    default: 5,
    logScale: true,
    when: { param: 'limitsLogins', is: [true] },
  }),
  timeoutMs: timeoutParam(500),
};
