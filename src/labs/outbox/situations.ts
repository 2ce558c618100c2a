import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';
import { lasting, outageNumber } from '../numbers';

export const DEBEZIUM = {
  title: 'Debezium: Features',
  url: 'https://github.com/debezium/debezium/blob/v3.6.0.Final/documentation/modules/ROOT/pages/features.adoc',
};

const rate: SituationNumber = {
  id: 'order-rate',
  name: 'rate of orders',
  unit: 'perSec',
  from: 0.1,
  to: 200,
  setting: 'clients.ratePerSec',
};

const pollInterval: SituationNumber = {
  id: 'poll-interval',
  name: 'poll interval',
  unit: 'ms',
  from: 10,
  to: 30_000,
  setting: 'relay.pollMs',
};

/** A dual write pauses for so long between two attempts. */
const PAUSE_MS = 200;

/** Enough orders and polls for a steady mean. */
function samplingSec(ordersPerSec: number, pollMs: number): number {
  return Math.max(20, Math.min(300, Math.ceil(100 / ordersPerSec)), (10 * pollMs) / 1000);
}

export const situations: readonly SituationTemplate[] = [
  {
    id: 'broker-crash',
    title: 'The broker crashes',
    caption: 'Down for {outage}; orders at {order-rate}; dual write makes {attempts} attempts',
    numbers: [
      outageNumber(5000),
      rate,
      {
        id: 'attempts',
        name: 'number of attempts',
        unit: 'count',
        from: 1,
        to: 100,
        default: 3,
        setting: 'orders.attempts',
      },
    ],
    given: ['orders.brokerTimeoutMs'],
    run: ({ outage, attempts }, { setting }) => ({
      inputs: [lasting(outage, 'crash broker')],
      toSec: (outage + attempts * (setting('orders.brokerTimeoutMs') + PAUSE_MS)) / 1000 + 1,
    }),
    figure: {
      name: 'stored orders whose event is lost',
      better: 'lower',
      metric: 'orders.halfDone',
      stat: 'count',
    },
    expected: {
      ordering: [['polled-outbox', 'change-data-capture'], ['dual-write']],
      why: 'A dual write loses the event after its last attempt, or if it crashes after the commit. An outbox keeps it, but may send it twice.',
      source: { title: 'NestJS: Outbox', url: 'https://docs.nestjs.com/reliability/outbox' },
    },
  },
  {
    id: 'healthy',
    title: 'Healthy',
    caption: 'The relay polls every {poll-interval}; orders at {order-rate}',
    numbers: [pollInterval, rate],
    distances: 'real',
    // The relay takes no time for an event, so the service takes none either.
    knobs: { 'orders.stepTimeMs': 0 },
    given: ['broker.storeTimeMs', 'database.queryTimeMs'],
    assumes:
      'Neither the service nor the relay spends time on an event. A real log connector adds its own delay.',
    run: (numbers) => ({ inputs: [], toSec: samplingSec(numbers['order-rate'], numbers['poll-interval']) }),
    figure: {
      name: 'mean delay from commit to broker',
      better: 'lower',
      metric: 'relay.delayMs',
      metrics: { 'dual-write': 'orders.delayMs' },
      stat: 'mean',
      unit: 'ms',
    },
    expected: {
      ordering: [['dual-write', 'change-data-capture'], ['polled-outbox']],
      why: 'A dual write and the log both pass a commit on at once. In a table, the event waits for the next poll.',
      source: DEBEZIUM,
    },
  },
  {
    id: 'quiet',
    title: 'Quiet hours',
    caption: 'Orders at {quiet-rate}; the relay polls every {poll-interval}',
    numbers: [{ ...rate, id: 'quiet-rate', default: 1, reach: 'column' }, pollInterval],
    // Slowed links would stretch each round of polling, and so save queries.
    distances: 'real',
    given: ['relay.batch'],
    run: (numbers) => ({ inputs: [], toSec: samplingSec(numbers['quiet-rate'], numbers['poll-interval']) }),
    figure: {
      name: 'database transactions per order',
      better: 'lower',
      metric: '{database.committed,relay.queries}',
      per: 'database.committed',
      stat: 'count',
    },
    expected: {
      ordering: [['dual-write', 'change-data-capture'], ['polled-outbox']],
      why: 'Polling queries the table even when it is empty, and marks each batch as published. Tailing the log needs no query.',
      source: DEBEZIUM,
    },
  },
  {
    id: 'long-outage',
    title: 'Long outage',
    caption: 'Relay down for {long-outage}; orders of {rows} rows, at {order-rate}',
    numbers: [
      { ...outageNumber(30_000), id: 'long-outage', name: 'long outage', from: 1000, to: 600_000 },
      {
        id: 'rows',
        name: 'number of rows per order',
        unit: 'count',
        from: 1,
        to: 100,
        setting: 'database.rowsPerChange',
      },
      rate,
    ],
    run: (numbers) => ({ inputs: ['0s crash relay'], toSec: numbers['long-outage'] / 1000 }),
    figure: {
      name: 'number of rows and log records kept on disk',
      better: 'lower',
      metric: 'database.retained',
      stat: 'last',
    },
    expected: {
      ordering: [['dual-write'], ['polled-outbox'], ['change-data-capture']],
      why: 'A table keeps only the events. For CDC the database keeps its whole log, which can fill the disk. A dual write has no relay.',
      source: {
        title: 'PostgreSQL: Logical decoding concepts',
        url: 'https://github.com/postgres/postgres/blob/06f40fbc891771aa5b7a1667f16dff6da2bc5756/doc/src/sgml/logicaldecoding.sgml',
      },
    },
  },
];
