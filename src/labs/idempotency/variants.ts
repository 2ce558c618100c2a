import type { ExpectedFailure, Variant, VariantFault, Variants } from '../../scenario/lab/variants';
import { AMAZON, IDEMPO, situations } from './situations';

export const NO_KEYS: Variant['knobs'] = { 'payments.keys': 'none' };

const RESTART: VariantFault = { button: 'Crash pay1 for 1.5 s', inputs: ['0s..1.5s crash pay1'] };

const KEY_APART_FROM_CHARGE: ExpectedFailure = {
  of: ['charged-once'],
  after: ['payments', 'ledger'],
  why: 'The key and the charge are not one transaction, so a retry can find the charge made and no key.',
};

export const inDatabase: Variant = {
  id: 'keys-in-database',
  title: 'Keys in the database',
  summary: 'The ledger stores each key in the same transaction as its charge: both are written, or neither.',
  brief: 'Shared; commits with the charge.',
  chooseWhen: { says: 'a retry must never repeat its effect', source: AMAZON },
  knobs: { 'payments.keys': 'ledger' },
  code: ['chargeOnce', 'checkKey', 'saveResponse'],
};

export const inMemory: Variant = {
  id: 'keys-in-memory',
  title: 'Keys in memory',
  summary: 'Each instance of the service keeps its own keys in memory, and loses them in a crash.',
  brief: 'Per instance; lost in a crash.',
  chooseWhen: { says: 'one process runs, and may lose its keys', source: IDEMPO },
  knobs: { 'payments.keys': 'memory' },
  expectedFailures: [KEY_APART_FROM_CHARGE],
  fault: RESTART,
  code: ['checkKey', 'saveResponse'],
};

export const onDisk: Variant = {
  id: 'keys-on-disk',
  title: 'Keys on local disk',
  summary: 'Each instance writes its keys to its own disk, in a separate step from the charge.',
  brief: 'Per instance; durable, not atomic.',
  chooseWhen: {
    says: 'one host must keep keys across restarts',
    source: {
      title: 'cell_skin: FileIdempotencyStore',
      url: 'https://pub.dev/documentation/cell_skin/latest/cell_skin_io/FileIdempotencyStore-class.html',
    },
  },
  knobs: { 'payments.keys': 'disk' },
  expectedFailures: [KEY_APART_FROM_CHARGE],
  fault: RESTART,
  code: ['checkKey', 'saveResponse'],
};

export const variants: Variants = {
  title: 'Key store',
  question: 'Where should idempotency keys be stored?',
  situations,
  list: [
    {
      id: 'no-keys',
      title: 'No keys',
      summary: 'The service cannot tell a retry from a new payment, so it charges every request.',
      brief: 'Charges every request.',
      chooseWhen: {
        says: 'a repeat is harmless, as with PUT',
        source: {
          title: 'MDN: Idempotent',
          url: 'https://developer.mozilla.org/docs/Glossary/Idempotent',
        },
      },
      exception: { kind: 'baseline', says: 'Nothing detects a repeated request.' },
      knobs: {},
      when: NO_KEYS,
      expectedFailures: [
        {
          of: ['charged-once', 'repeats-answered-alike'],
          why: 'Nothing detects the retry of a payment that was charged. That is the subject of the lab.',
        },
      ],
    },
    inDatabase,
    inMemory,
    onDisk,
  ],
};
