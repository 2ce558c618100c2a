import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { standbyParams } from '../../toolkit/params/standby';

const repeats = { param: 'delivery', is: ['atLeastOnce'] };

export const queueParams = {
  consumers: ref({
    title: 'Consumers',
    help: 'The group of consumers that take messages.',
    restarts: true,
  }),
  delivery: choice({
    title: 'Delivery',
    help: 'What happens to a message that its consumer does not acknowledge.',
    options: [
      {
        value: 'atLeastOnce',
        title: 'at least once',
        help: 'the message is redelivered, so it can be processed twice',
      },
      {
        value: 'atMostOnce',
        title: 'at most once',
        help: 'the queue deletes a message on delivery: it can be lost, and ordering is not guaranteed',
      },
    ],
    default: 'atLeastOnce',
  }),
  visibilityTimeoutMs: real({
    title: 'Visibility timeout',
    help: 'How long a delivered message is hidden from other consumers. If shorter than the work, the message is processed twice; if much longer, a crash delays it.',
    unit: 'ms',
    min: 1,
    max: 43_200_000,
    default: 30_000,
    low: 'every message would be redelivered before a consumer can process it.',
    high: 'after a crash, a message would stay hidden for more than twelve hours.',
    logScale: true,
  }),
  deadLetters: onOff({
    title: 'Dead-letter queue',
    help: 'A message that has used up its attempts moves to a separate queue. Without one, it is redelivered until it is acknowledged.',
    default: true,
    when: repeats,
  }),
  maxAttempts: int({
    title: 'Max attempts',
    help: 'How many times a message is delivered before it goes to the dead-letter queue.',
    unit: '',
    min: 1,
    max: 1000,
    default: 3,
    high: 'more than a thousand attempts do not help.',
    logScale: true,
    when: [repeats, { param: 'deadLetters', is: [true] }],
  }),
  backoffMs: real({
    title: 'Retry backoff',
    help: 'Wait after the first rejection of a message. It doubles with each further attempt.',
    unit: 'ms',
    min: 0,
    max: 120_000,
    default: 2000,
    logScale: true,
    when: repeats,
  }),
  returnsAtOnce: onOff({
    title: 'Requeue at once',
    help: 'When a consumer is killed, its messages go to the others without a backoff, as in RabbitMQ. It gets no more until it polls again.',
    default: true,
  }),
  order: choice({
    title: 'Ordering',
    help: 'Whether messages of the same group are delivered in order.',
    options: [
      {
        value: 'none',
        title: 'none',
        help: 'any free consumer gets the next message; later messages can overtake a failed one',
      },
      {
        value: 'groups',
        title: 'in groups',
        help: 'the next message of a group is delivered when the previous one is processed or dead-lettered',
      },
    ],
    default: 'none',
    when: repeats,
  }),
  handsOutAhead: onOff({
    title: 'Deliver ahead',
    help: 'The next message of a group is delivered while the previous one is in progress, so they can finish in any order.',
    default: false,
    breaks: 'the messages of a group are delivered in order, but can finish in another order',
    when: [repeats, { param: 'order', is: ['groups'] }],
  }),
  everyoneGets: onOff({
    title: 'Broadcast messages',
    help: 'Every consumer gets each message. The message is done when all have acknowledged it, and one failure sends it to all again.',
    default: false,
    breaks: 'a work queue is used as a broadcast',
  }),
  memoryOnly: onOff({
    title: 'Keep in memory only',
    help: 'A message is acknowledged before it is on disk. A crash of the queue loses all messages.',
    default: false,
    breaks: 'messages are acknowledged before they are on disk',
  }),
  storeTimeMs: real({
    title: 'Store time',
    help: 'Time to write a message to disk before it is acknowledged to its producer.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 5,
    high: 'producers would time out first.',
    when: { param: 'memoryOnly', is: [false] },
  }),
  capacity: int({
    title: 'Capacity',
    help: 'Number of messages that can be queued. Further messages are rejected.',
    unit: '',
    min: 1,
    max: 1_000_000,
    default: 10_000,
    high: 'a million queued messages fill the memory.',
    logScale: true,
  }),
  ...standbyParams,
  hidesDelivery: onOff({
    title: 'Plain card',
    help: 'The card leaves out its slots, and the kind of delivery, such as at least once.',
    default: false,
  }),
};
