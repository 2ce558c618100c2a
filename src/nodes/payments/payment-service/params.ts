import { choice, onOff, real, ref } from '../../../kernel/index';

const kept = { param: 'keys', is: ['memory', 'disk', 'ledger'] };
const own = { param: 'keys', is: ['memory', 'disk'] };

export const paymentServiceParams = {
  ledger: ref({ title: 'Ledger', help: 'The ledger that charges the payments.', restarts: true }),
  keys: choice({
    title: 'Idempotency keys',
    help: 'Where the service stores the keys of payments, to recognise duplicate ones.',
    options: [
      { value: 'none', title: 'none', help: 'every request is charged, even a duplicate one' },
      { value: 'memory', title: 'in memory', help: 'fast, but lost in a crash' },
      {
        value: 'disk',
        title: 'on its own disk',
        help: 'survives a crash, but is not written together with the charge',
      },
      { value: 'ledger', title: 'in the ledger', help: 'written in the same transaction as the charge' },
    ],
    default: 'ledger',
    advice: [
      { is: ['none'], says: 'When a response is lost, the payment is charged twice.' },
      { is: ['memory'], says: 'After a restart, the service no longer knows which payments were made.' },
      {
        is: ['disk'],
        says: 'After a crash between charge and key, nobody knows whether the payment was charged.',
      },
    ],
  }),
  locks: onOff({
    title: 'In-flight lock',
    help: 'While a payment is in progress, another request with its key is rejected for now (409).',
    default: true,
    when: kept,
  }),
  doubt: choice({
    title: 'On unknown outcome',
    help: 'What happens to a key when the service does not know whether the payment was charged, after a crash or a ledger timeout.',
    options: [
      {
        value: 'again',
        title: 'charge again',
        help: 'the next attempt is charged, perhaps for the second time',
      },
      { value: 'done', title: 'treat as paid', help: 'a bug: the payment may never have been charged' },
      { value: 'locked', title: 'keep locked', help: 'safe, but the client never gets a result' },
    ],
    default: 'again',
    when: [own, { param: 'locks', is: [true] }],
  }),
  compares: onOff({
    title: 'Payload fingerprint',
    help: 'Rejects a known key with a different payment (422).',
    default: true,
    when: kept,
  }),
  ttlSec: real({
    title: 'Key TTL',
    help: 'After this time, a key expires.',
    unit: 's',
    min: 0.1,
    max: 2_592_000,
    default: 86_400,
    low: 'a key must outlive the first attempt.',
    logScale: true,
    when: kept,
    advice: [{ below: 60, says: 'A client that retries after this time pays twice.' }],
  }),
  refusesRepeats: onOff({
    title: 'Reject duplicates',
    help: 'A duplicate payment is rejected as a duplicate. Normally it gets the same response as the first.',
    default: false,
    breaks: 'A duplicate payment does not get the same response as the first.',
    when: kept,
  }),
  checkTimeMs: real({
    title: 'Check time',
    help: 'Time to check a payment whose key is new.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 10,
    logScale: true,
  }),
  diskTimeMs: real({
    title: 'Disk time',
    help: 'Time to look up or write a key on disk.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 10,
    logScale: true,
    when: { param: 'keys', is: ['disk'] },
  }),
  ledgerTimeoutMs: real({
    title: 'Ledger timeout',
    help: 'How long the service waits for the ledger.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 800,
    logScale: true,
  }),
  balances: ref({
    title: 'Prepaid balances',
    help: 'The ledger with the balances of prepaid accounts. Each write of a client is then a use of the account that its key names.',
    restarts: true,
  }),
  bills: onOff({
    title: 'Billing',
    help: 'Each use takes €1 from the balance. When that is empty, the card is first charged €10: auto-recharge.',
    default: false,
  }),
  failsSafe: onOff({
    title: 'Fail-safe',
    help: 'No card is charged while its balance is missing or cannot be written.',
    default: false,
    when: { param: 'bills', is: [true] },
  }),
};
