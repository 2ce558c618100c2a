import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import { errorRateNumber, lasting, loadNumber, outageNumber } from '../numbers';

export const SQS_DEAD_LETTERS = {
  title: 'Amazon SQS Developer Guide: Dead-letter queues',
  url: 'https://github.com/awsdocs/amazon-sqs-developer-guide/blob/39de636dd410/doc_source/sqs-dead-letter-queues.md',
};

/** That of the consumers at the start. A worker is also busy while it waits for the ledger. */
function capacityPerSec({ setting, present }: ConfiguredSystem): number {
  const ledgerMs = 2 * setting('links.consumers-ledger') + setting('ledger.serviceTimeMs');
  const workers = present('consumers').length * setting('consumers.workers');
  return (1000 * workers) / (setting('consumers.serviceTimeMs') + ledgerMs);
}

const load = { ...loadNumber('producers.ratePerSec', capacityPerSec), default: 0.4 };

const attempts: SituationNumber = {
  id: 'attempts',
  name: 'number of attempts',
  unit: 'count',
  from: 1,
  to: 20,
  setting: 'queue.maxAttempts',
};

const groups: SituationNumber = {
  id: 'groups',
  name: 'number of groups',
  unit: 'count',
  from: 1,
  to: 1000,
  setting: 'producers.keys',
};

/** A full queue would reject jobs, which no figure counts. */
const ROOMY = { 'queue.capacity': 100_000 };
const GIVEN = ['consumers.serviceTimeMs', 'queue.backoffMs', 'queue.visibilityTimeoutMs'];

/** Long enough for a steady share, if the counted event happens so often. */
function samplingSec(eventsPerSec: number): number {
  return Math.max(30, Math.min(180, Math.ceil(30 / eventsPerSec)));
}

export const situations: readonly SituationTemplate[] = [
  {
    id: 'outage',
    title: 'Consumers fail',
    caption: 'Their database is down for {outage}; {load} busy; DLQ after {attempts} attempts',
    numbers: [outageNumber(10_000), attempts, load],
    knobs: ROOMY,
    given: [...GIVEN, 'consumers.ledgerTimeoutMs'],
    run: ({ outage }, { setting }) => ({
      inputs: [lasting(outage, 'crash ledger')],
      // Jobs of the backlog can still time out after the outage.
      toSec:
        (outage + setting('consumers.ledgerTimeoutMs') + 3 * setting('queue.visibilityTimeoutMs')) / 1000,
    }),
    figure: {
      name: 'good jobs lost, or parked until a redrive',
      better: 'lower',
      metric: 'queue.{losses,deaths}',
      stat: 'count',
    },
    expected: {
      ordering: [
        ['at-least-once', 'fifo-groups'],
        ['dead-letter-queue', 'fifo-with-dead-letter-queue'],
        ['at-most-once'],
      ],
      why: 'Without acks a failed job is gone. A DLQ keeps good jobs that ran out of attempts, but someone has to redrive them.',
      source: SQS_DEAD_LETTERS,
    },
  },
  {
    id: 'lost-acks',
    title: 'Acks are lost',
    caption: '{ack-loss} do not reach the queue; visibility timeout {visibility-timeout}',
    numbers: [
      { id: 'ack-loss', name: 'share of lost acks', unit: 'ratio', from: 0.001, to: 0.5, default: 0.1 },
      {
        id: 'visibility-timeout',
        name: 'visibility timeout',
        unit: 'ms',
        from: 100,
        to: 60_000,
        setting: 'queue.visibilityTimeoutMs',
      },
      load,
    ],
    knobs: { ...ROOMY, 'autoscaler.on': false },
    given: GIVEN,
    assumes: 'The producers stop before the end, so that the last duplicates count too.',
    run: (numbers, { setting, present }) => {
      const sendsSec = samplingSec(setting('producers.ratePerSec') * numbers['ack-loss']);
      return {
        inputs: [
          ...present('consumers').map((id) => `0s loss ${id}->queue ${numbers['ack-loss']}`),
          `${sendsSec}s traffic off`,
        ],
        toSec: sendsSec + (5 * numbers['visibility-timeout']) / 1000,
      };
    },
    figure: {
      name: 'duplicate runs per job',
      better: 'lower',
      metric: 'ledger.repeatsKeptOut',
      per: 'ledger.effects',
      stat: 'count',
      unit: 'ratio',
    },
    expected: {
      ordering: [
        ['at-most-once'],
        ['at-least-once', 'dead-letter-queue', 'fifo-groups', 'fifo-with-dead-letter-queue'],
      ],
      why: 'A queue cannot tell a lost ack from a crash, so it redelivers a finished job. Consumers must be idempotent.',
      source: {
        title: 'RabbitMQ: Reliability Guide',
        url: 'https://github.com/rabbitmq/rabbitmq-website/blob/0acf2a429b51/versioned_docs/version-4.3/reliability.md',
      },
    },
  },
  {
    id: 'poison',
    title: 'Poison jobs',
    caption: '{poison-share} of jobs always fail; {groups} groups; counted after {duration}',
    numbers: [
      { ...errorRateNumber('consumers.poisonRatio', 0.05), id: 'poison-share', name: 'share of poison jobs' },
      groups,
      { id: 'duration', name: 'duration', unit: 'ms', from: 1000, to: 600_000, default: 40_000 },
      attempts,
    ],
    knobs: ROOMY,
    given: ['producers.ratePerSec', ...GIVEN],
    run: (numbers) => ({
      inputs: [`0s set consumers.poisonRatio ${numbers['poison-share']}`],
      toSec: numbers.duration / 1000,
    }),
    figure: {
      name: 'number of jobs lost, still retrying or blocked',
      better: 'lower',
      metric: 'queue.{lost,postponed,waiting}',
      stat: 'last',
    },
    beside: {
      name: 'poison parked',
      none: 'no data',
      better: 'lower',
      metric: 'queue.deaths',
      stat: 'count',
    },
    expected: {
      ordering: [
        ['dead-letter-queue'],
        ['at-most-once', 'at-least-once', 'fifo-with-dead-letter-queue'],
        ['fifo-groups'],
      ],
      why: 'Without a DLQ, poison jobs are dropped or retried for ever. In FIFO each blocks its group: for ever, or until it is parked.',
      source: SQS_DEAD_LETTERS,
    },
  },
  {
    id: 'order',
    title: 'Order matters',
    caption: 'Jobs of {groups} groups; {error-rate} of attempts fail; consumers {load} busy',
    numbers: [groups, errorRateNumber('consumers.failureRatio', 0.05), load],
    knobs: ROOMY,
    given: GIVEN,
    run: (numbers, { setting }) => ({
      inputs: [`0s set consumers.failureRatio ${numbers['error-rate']}`],
      // A retried job comes late, so the run spans several backoffs.
      toSec: Math.max(
        samplingSec(setting('producers.ratePerSec') / numbers.groups),
        (5 * setting('queue.backoffMs') + 10 * setting('consumers.serviceTimeMs')) / 1000,
      ),
    }),
    figure: {
      name: 'jobs out of order in their group',
      better: 'lower',
      metric: 'ledger.outOfOrder',
      per: 'ledger.effects',
      stat: 'count',
      unit: 'ratio',
    },
    expected: {
      ordering: [
        ['fifo-groups', 'fifo-with-dead-letter-queue'],
        ['at-most-once', 'at-least-once', 'dead-letter-queue'],
      ],
      why: 'Parallel consumers overtake each other, and a retry comes late. FIFO holds a job back until the one before it is done.',
      source: {
        title: 'Amazon SQS Developer Guide: FIFO queue delivery logic',
        url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/FIFO-queues-understanding-logic.html',
      },
    },
  },
];
