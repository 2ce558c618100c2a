import type { Variant, Variants } from '../../scenario/lab/variants';
import { MYSQL, situations } from './situations';

const PATRONI = {
  title: 'Patroni: Replication modes',
  url: 'https://github.com/patroni/patroni/blob/v4.1.4/docs/replication_modes.rst',
};

const code = ['acknowledgeUpTo'];

const asynchronous: Variant = {
  id: 'asynchronous',
  title: 'Asynchronous',
  summary: 'The primary acknowledges a write at once, before any replica has it.',
  brief: 'Waits for no replica.',
  chooseWhen: { says: 'you can afford to lose the latest writes', source: PATRONI },
  usual: MYSQL,
  waives: ['primary-has-acknowledged-writes'],
  keywords: ['asynchronous replication', 'async replication'],
  knobs: {},
  when: { 'dbs.waitsFor': 'none' },
  code,
};

export const semiSynchronous: Variant = {
  id: 'semi-synchronous',
  title: 'Semi-synchronous',
  summary:
    'The primary waits for the ack of one replica, whichever is first, before it acknowledges a write.',
  brief: 'Waits for one of two replicas.',
  chooseWhen: { says: 'one failure must lose no write', source: MYSQL },
  waives: ['primary-has-acknowledged-writes'],
  keywords: ['semi-synchronous replication', 'semi-sync'],
  knobs: { 'dbs.waitsFor': 'some', 'dbs.shipEveryMs': 0, 'witness.answers': 2 },
  when: { 'dbs.waitsFor': 'some', 'dbs.waitsForCount': 1 },
  // The lesson's crash waits for acknowledged writes that are not sent yet, and here there are none.
  fault: { button: 'Crash the primary', inputs: ['0s crash db1'] },
  code,
};

export const synchronous: Variant = {
  id: 'synchronous',
  title: 'Synchronous',
  summary: 'The primary waits for the ack of every replica before it acknowledges a write.',
  brief: 'Waits for both replicas.',
  chooseWhen: { says: 'even two failures must lose no write', source: MYSQL },
  keywords: ['synchronous replication', 'sync replication'],
  knobs: { 'dbs.waitsFor': 'all', 'dbs.shipEveryMs': 0 },
  when: { 'dbs.waitsFor': 'all' },
  fault: { button: 'Crash a replica', inputs: ['0s crash db3'] },
  figure: { says: 'writes waiting for an ack', metric: 'db*.waiting', stat: 'last' },
  code,
};

export const variants: Variants = {
  title: 'Replication',
  question: 'How many replicas should a write wait for?',
  situations,
  list: [asynchronous, semiSynchronous, synchronous],
};
