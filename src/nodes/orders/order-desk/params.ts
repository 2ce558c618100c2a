import { int, onOff, real, ref } from '../../../kernel/index';

export const deskParams = {
  queue: ref({ title: 'Queue', help: 'The queue that gets the orders.' }),
  outbox: onOff({
    title: 'Outbox',
    help: 'When on, the desk accepts an order when it is on its own disk, and hands it to the queue later. When off, it waits for the queue.',
    default: false,
  }),
  outboxCapacity: int({
    title: 'Outbox size',
    help: 'Number of orders that can wait in the outbox. Further orders are rejected.',
    unit: 'orders',
    min: 1,
    max: 1_000_000,
    default: 10_000,
    high: 'a million queued orders fill the memory.',
    logScale: true,
    when: { param: 'outbox', is: [true] },
  }),
  serviceTimeMs: real({
    title: 'Service time',
    help: 'Time to validate and store an order.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 5,
  }),
  timeoutMs: real({
    title: 'Queue timeout',
    help: 'How long the desk waits for the queue. After a failure the outbox waits as long until it retries.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
  keepSec: real({
    title: 'Status retention',
    help: 'How long the desk knows the status of an order.',
    unit: 's',
    min: 1,
    max: 3600,
    default: 300,
    logScale: true,
  }),
};
