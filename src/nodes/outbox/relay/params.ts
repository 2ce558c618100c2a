import { choice, int, onOff, real, ref } from '../../../kernel/index';

const asks = { param: 'reads', is: ['table'] };

export const relayParams = {
  database: ref({
    title: 'Database',
    help: 'The database whose outbox events are published.',
    restarts: true,
  }),
  broker: ref({ title: 'Broker', help: 'The broker that receives the events.', restarts: true }),
  reads: choice({
    title: 'Relay mode',
    help: 'How the relay finds new events.',
    options: [
      {
        value: 'table',
        title: 'polling',
        help: 'the relay queries the table regularly: simple, but with delay and load on the database',
      },
      {
        value: 'log',
        title: 'log tailing (CDC)',
        help: 'the relay reads the transaction log of the database and sees every commit: change data capture',
      },
    ],
    default: 'table',
  }),
  pollMs: real({
    title: 'Poll interval',
    help: 'How long the relay waits after it has found no more events or a query has failed.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 500,
    low: 'the database would do little else.',
    high: 'events would be published ten minutes late.',
    logScale: true,
  }),
  batch: int({
    title: 'Batch size',
    help: 'Largest number of events read by one query.',
    unit: '',
    min: 1,
    max: 10_000,
    default: 100,
    high: 'ten thousand events do not fit into the relay’s memory.',
    logScale: true,
  }),
  ticksOffFirst: onOff({
    title: 'Mark sent before publish',
    help:
      'On: the relay marks events as sent before it publishes them, so a crash in between loses them ' +
      '(at-most-once). Off: it marks them after the broker’s ack.',
    default: false,
    breaks: 'events are marked as published before they are published',
  }),
  goesByNumber: onOff({
    title: 'Track the last sequence number',
    help: 'The relay treats all events up to the highest published sequence number as published. But a slow transaction can commit later with a lower number.',
    default: false,
    breaks: 'the order of numbers is mistaken for the order of commits',
    when: asks,
  }),
  timeoutMs: real({
    title: 'Timeout',
    help: 'How long the relay waits for a response from the database or the broker.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
};
