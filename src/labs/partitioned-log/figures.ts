import type { Counter, FigureOption, Shown, StoryFigure } from '../../scenario/lab/story-figure';
import { consumers, emails, flow, LAG, LOST_ACK, partitions, PRODUCER, WITH_IDS } from './figure-parts';
import { topic } from './figure-system';

/** No records until the clients have found the brokers. */
const WARM_UP = '0s..3s spike producer 0x';
const stopAt = (sec: number): string => `${sec}s..60s spike producer 0x`;

type Bounds = { atLeast?: number; atMost?: number; fromSec?: number; atSec?: number };
const count = (metric: string, bounds: Bounds): Shown => ({ metric, stat: 'count', ...bounds });
const lag = (bounds: Bounds): Shown => ({ metric: 'group.lag', stat: 'now', ...bounds });

const SENT: Counter = {
  metric: 'results.effects',
  stat: 'count',
  says: 'emails sent',
  saysOne: 'email sent',
  colour: 'good',
};
const TWICE: Counter = { metric: 'results.repeats', stat: 'count', says: 'sent twice', colour: 'warn' };
const SKIPPED: Counter = { metric: 'results.skipped', stat: 'count', says: 'never sent', colour: 'bad' };

const log: StoryFigure = {
  id: 'log',
  alt: 'A producer appends numbered records to a log. The consumer is down, so the records from its bookmark on are waiting.',
  system: topic({ partitions: 1, consumers: 1 }),
  knobs: { 'consumers.serviceTimeMs': 200 },
  inputs: [WARM_UP],
  fromSec: 3.7,
  toSec: 18,
  stillSec: 11.25,
  control: {
    is: 'button',
    label: 'Stop the consumer',
    inputs: ['0s crash c1'],
    atSec: 7.6,
    undo: { label: 'Start it again', inputs: ['0s restart c1'], atSec: 11.4 },
    shows: [
      lag({ atSec: 11.3, atLeast: 4 }),
      count('producer.acknowledged', { fromSec: 8, atSec: 11, atLeast: 3 }),
      lag({ atMost: 2 }),
      count('results.skipped', { atMost: 0 }),
    ],
  },
  counters: [SENT, LAG],
  parts: [
    {
      ...flow([PRODUCER, ...partitions(1), ...consumers(1)], 140, 330),
      colours: [
        { says: 'email sent', colour: 'calm' },
        { says: 'waiting', colour: 'calm', isHollow: true },
      ],
    },
  ],
};

/** Two orders a second, and a second for each email. */
const BUSY = { 'producer.ratePerSec': 2, 'consumers.serviceTimeMs': 1000 };

function present(members: number, shows: readonly Shown[]): FigureOption {
  return { label: String(members), knobs: { 'consumers.present': members }, shows };
}

const ONE_AT_WORK = [count('results.effects', { atLeast: 8, atMost: 8 }), lag({ atLeast: 9 })];
const idle = (id: string): Shown => count(`${id}.handled`, { atMost: 0 });

const moreConsumers: StoryFigure = {
  id: 'more-consumers',
  alt: 'Three consumers share one log. One works, two are idle, and unprocessed records pile up.',
  system: topic({ partitions: 1, consumers: 3 }),
  knobs: BUSY,
  inputs: [WARM_UP],
  fromSec: 3.3,
  toSec: 13.25,
  stillSec: 10.75,
  control: {
    is: 'slider',
    label: 'Consumers',
    initial: 2,
    options: [
      present(1, ONE_AT_WORK),
      present(2, [...ONE_AT_WORK, idle('c2')]),
      present(3, [...ONE_AT_WORK, idle('c2'), idle('c3')]),
    ],
  },
  counters: [SENT, LAG],
  parts: [flow([PRODUCER, ...partitions(1), ...consumers(3)], 220, 330)],
};

const partitioned: StoryFigure = {
  id: 'partitions',
  alt: 'The log is split into three partitions. Each has its own offsets and bookmark. Each of three consumers reads one, and few records wait.',
  system: topic({ partitions: 3, consumers: 4 }),
  knobs: BUSY,
  inputs: [WARM_UP],
  fromSec: 3.3,
  toSec: 15.25,
  stillSec: 13.25,
  control: {
    is: 'slider',
    label: 'Consumers',
    initial: 2,
    options: [
      present(1, [lag({ atLeast: 11 })]),
      present(2, [lag({ atLeast: 5, atMost: 8 })]),
      present(3, [lag({ atMost: 4 }), lag({ atMost: 4, atSec: 40 })]),
      present(4, [lag({ atMost: 4 }), idle('c4')]),
    ],
  },
  counters: [SENT, LAG],
  parts: [flow([PRODUCER, ...partitions(3), ...consumers(4)], 280, 400)],
};

const keys: StoryFigure = {
  id: 'keys',
  alt: 'The records of customers A and B are spread over two partitions. One consumer is slow, so several emails go out after later ones for the same customer.',
  system: topic({ partitions: 2, consumers: 2 }),
  knobs: { 'producer.keys': 2, 'producer.ratePerSec': 1.25, 'c1.serviceTimeMs': 2400 },
  inputs: [WARM_UP, stopAt(11.2)],
  fromSec: 3.5,
  toSec: 18,
  stillSec: 14,
  control: {
    is: 'choice',
    label: 'Pick the partition',
    options: [
      { label: 'In turn', shows: [count('results.outOfOrder', { atLeast: 1 })] },
      {
        label: 'By customer',
        knobs: { 'producer.byKey': true },
        shows: [count('results.outOfOrder', { atMost: 0 }), count('results.overtaken', { atLeast: 1 })],
      },
    ],
  },
  counters: [{ metric: 'results.outOfOrder', stat: 'count', says: 'out of order', colour: 'bad' }],
  parts: [
    flow(
      [
        PRODUCER,
        ...partitions(2),
        ...consumers(2).map((one, i) => ({ ...one, label: ['c1, slow', 'c2'][i], phoneWidth: 88 })),
      ],
      190,
      340,
    ),
    {
      ...emails(),
      colours: [
        { says: 'customer A', colour: 0 },
        { says: 'customer B', colour: 2 },
        { says: 'sent after a later one', colour: 'bad' },
      ],
    },
  ],
};

const BATCHES = {
  'producer.ratePerSec': 2,
  'producer.batchRecords': 5,
  'producer.lingerMs': 5000,
  'consumers.pollRecords': 5,
  'consumers.commitEveryMs': 3000,
};

const commit: StoryFigure = {
  id: 'commit',
  alt: 'c1 crashed after three emails of a batch of five. c2 took over at the bookmark, and sent these three emails again.',
  system: topic({ partitions: 1, consumers: 2 }),
  knobs: { ...BATCHES, 'consumers.serviceTimeMs': 500 },
  inputs: [WARM_UP, stopAt(10.7), '10.7s crash c1'],
  fromSec: 5.3,
  toSec: 18.5,
  stillSec: 14.9,
  control: {
    is: 'choice',
    label: 'Commit',
    options: [
      {
        label: 'After the emails',
        shows: [count('results.repeats', { atLeast: 3, atMost: 3 }), count('results.skipped', { atMost: 0 })],
      },
      {
        label: 'Before the emails',
        knobs: { 'consumers.commits': 'before' },
        shows: [count('results.repeats', { atMost: 0 }), count('results.skipped', { atLeast: 2, atMost: 2 })],
      },
    ],
  },
  counters: [TWICE, SKIPPED],
  parts: [
    flow([PRODUCER, ...partitions(1), ...consumers(2)], 160, 330),
    {
      ...emails(),
      colours: [
        { says: 'sent again', colour: 'warn' },
        { says: 'skipped', colour: 'bad', isHollow: true },
      ],
    },
  ],
};

const once = (metric: string): Shown => count(metric, { atLeast: 1, atMost: 1 });
const written = (records: number): Shown => count('b1.written', { atLeast: records, atMost: records });

/** The third record is in the log at 6.45 s, and its ack is on the way until 6.9 s. */
const lostAck: StoryFigure = {
  id: 'lost-ack',
  alt: 'The ack for “shipped” was lost, so the producer sent it again. The log holds it twice, and the email has gone out twice.',
  system: topic({ partitions: 1, consumers: 1 }),
  knobs: { 'producer.requestTimeoutMs': 2000 },
  inputs: [WARM_UP, stopAt(6.5), '6.3s..7.2s cut b1->producer'],
  fromSec: 3.9,
  toSec: 10,
  stillSec: 9.6,
  pace: 0.65,
  control: {
    is: 'choice',
    label: 'The log',
    options: [
      {
        label: 'Appends everything',
        knobs: { 'producer.idempotent': false },
        shows: [once('producer.sentAgain'), once('results.repeats'), written(4)],
      },
      {
        label: 'Drops repeats',
        shows: [
          once('producer.sentAgain'),
          once('b1.repeatsKeptOut'),
          written(3),
          count('results.repeats', { atMost: 0 }),
        ],
      },
    ],
  },
  counters: [
    { metric: 'producer.sentAgain', stat: 'count', says: 'retries', saysOne: 'retry' },
    { ...TWICE, says: 'emails sent twice', saysOne: 'email sent twice' },
  ],
  parts: [LOST_ACK],
};

/** The batch begins with email 5. */
function crashAfter(email: number): FigureOption {
  const repeats = email - 4;
  return {
    label: String(email),
    inputs: [`${8780 + 500 * repeats}ms crash c1`],
    shows: [
      count('results.repeats', { atLeast: repeats, atMost: repeats }),
      count('results.effects', { atLeast: 15, atMost: 15, atSec: 30 }),
    ],
  };
}

const ids: StoryFigure = {
  id: 'ids',
  alt: 'After the crash of c1, c2 hands emails 5, 6 and 7 to the mail service again. The service has seen their IDs and ignores them, so each email has gone out once.',
  system: topic({ partitions: 1, consumers: 2, drawsResults: true }),
  knobs: { ...BATCHES, 'consumers.serviceTimeMs': 19 },
  inputs: [WARM_UP, stopAt(10.7)],
  fromSec: 8.5,
  toSec: 16.5,
  stillSec: 14.1,
  pace: 0.6,
  control: { is: 'choice', label: 'Crash c1 after email', initial: 2, options: [5, 6, 7].map(crashAfter) },
  counters: [{ ...TWICE, says: 'ignored by ID' }],
  parts: WITH_IDS,
};

export const figures: readonly StoryFigure[] = [log, moreConsumers, partitioned, keys, lostAck, commit, ids];
