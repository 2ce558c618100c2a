import type { ConfiguredSystem, SituationTemplate } from '../../scenario/lab/situation-template';
import type { SituationFigure } from '../../scenario/lab/situations';
import { lasting, loadNumber, outageNumber, timeoutNumber } from '../numbers';

const doubleCharges: SituationFigure = {
  name: 'double charges',
  better: 'lower',
  metric: 'ledger.chargedAgain',
  stat: 'count',
};

export const IDEMPO = {
  title: 'Idempo: idempotency keys in memory, in the database or in Redis',
  url: 'https://github.com/julik/idempo/blob/55715b4dee24/README.md',
};

export const AMAZON = {
  title: 'Amazon Builders’ Library: Making retries safe with idempotent APIs',
  url: 'https://aws.amazon.com/builders-library/making-retries-safe-with-idempotent-APIs/',
};

const timeout = timeoutNumber('clients.timeoutMs');
const outage = outageNumber(1000);
const GIVEN = ['clients.users', 'clients.attempts'];

/** A payment that the fault has hit is sent again after its timeout and a wait. It may need a second retry. */
function untilRetriedSec(faultMs: number, { setting }: ConfiguredSystem): number {
  const retryMs = setting('clients.timeoutMs') + setting('clients.capMs');
  return (faultMs + 2 * retryMs + setting('payments.ledgerTimeoutMs')) / 1000;
}

/** The customers who would keep the ledger fully busy without keys, if none of them had to queue. */
function customersAtCapacity({ setting }: ConfiguredSystem): number {
  const tripsMs = 2 * (setting('links.clients-payments') + setting('links.payments-ledger'));
  const orderMs =
    setting('clients.thinkTimeMs') +
    tripsMs +
    setting('payments.checkTimeMs') +
    setting('ledger.serviceTimeMs');
  return (setting('ledger.workers') * orderMs) / setting('ledger.serviceTimeMs');
}

export const situations: readonly SituationTemplate[] = [
  {
    id: 'lost-responses',
    title: 'Responses are lost',
    caption: 'For {outage}; customers retry after {timeout}',
    numbers: [outage, timeout],
    given: GIVEN,
    run: (numbers, system) => ({
      inputs: [lasting(numbers.outage, 'cut pay1->clients')],
      toSec: untilRetriedSec(numbers.outage, system),
    }),
    figure: doubleCharges,
    expected: {
      ordering: [['keys-in-database', 'keys-in-memory', 'keys-on-disk'], ['no-keys']],
      why: 'While one instance stays up, any key store recognises a retry. Without keys, each retry is a new payment.',
      source: { title: 'Stripe: Idempotent requests', url: 'https://docs.stripe.com/idempotency' },
    },
  },
  {
    id: 'crash',
    title: 'The service crashes',
    caption: 'Loses {loss} of responses, then is down for {outage}; timeout {timeout}',
    numbers: [
      timeout,
      outage,
      { id: 'loss', name: 'share of lost responses', unit: 'ratio', from: 0.01, to: 1, default: 0.5 },
    ],
    given: GIVEN,
    run: (numbers, system) => ({
      inputs: [`0s..1s loss pay1->clients ${numbers.loss}`, `1s..${1000 + numbers.outage}ms crash pay1`],
      toSec: untilRetriedSec(1000 + numbers.outage, system),
    }),
    figure: doubleCharges,
    expected: {
      ordering: [['keys-in-database'], ['keys-on-disk'], ['keys-in-memory'], ['no-keys']],
      why: 'Memory loses all keys. A disk misses only those of payments in progress. The database commits key and charge together.',
      source: AMAZON,
    },
  },
  {
    id: 'two-instances',
    title: 'Two instances',
    caption: 'Responses are lost for {outage}; a retry may reach either',
    numbers: [outage, timeout],
    knobs: { 'payments.present': 2 },
    given: GIVEN,
    run: (numbers, system) => ({
      inputs: ['pay1', 'pay2'].map((instance) => lasting(numbers.outage, `cut ${instance}->clients`)),
      toSec: untilRetriedSec(numbers.outage, system),
    }),
    figure: doubleCharges,
    expected: {
      ordering: [['keys-in-database'], ['keys-in-memory', 'keys-on-disk'], ['no-keys']],
      why: 'An instance cannot see the keys in the memory or on the disk of another. Only the database is shared.',
      source: IDEMPO,
    },
  },
  {
    id: 'peak-load',
    title: 'Peak load, no faults',
    caption: 'Database {load} busy without keys; a key takes it {key-time}',
    numbers: [
      { ...loadNumber('clients.users', customersAtCapacity), default: 0.7, reach: 'column' },
      {
        id: 'key-time',
        name: 'time for a key',
        unit: 'ms',
        from: 0.1,
        to: 1000,
        setting: 'ledger.keyTimeMs',
      },
    ],
    distances: 'real',
    given: ['ledger.serviceTimeMs', 'payments.diskTimeMs'],
    run: (_, { setting }) => ({
      inputs: [],
      toSec: Math.max(5, (5 * setting('clients.thinkTimeMs')) / 1000),
    }),
    figure: { name: 'mean latency', better: 'lower', metric: 'responseTimeMs', stat: 'mean', unit: 'ms' },
    expected: {
      ordering: [['no-keys', 'keys-in-memory'], ['keys-on-disk'], ['keys-in-database']],
      why: 'A disk adds two accesses to each payment. In the database the key makes each transaction longer, so payments queue.',
      source: {
        title: 'Design Gurus: How do you build idempotent consumers without hurting throughput?',
        url: 'https://www.designgurus.io/answers/detail/how-do-you-build-idempotent-consumers-without-hurting-throughput',
      },
    },
  },
];
