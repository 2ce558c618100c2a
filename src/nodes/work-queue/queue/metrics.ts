import { counter, gauge, histogram, type ParamValues } from '../../../kernel/index';

/** The messages of a dead primary count at the standby that takes over. */
const kept = ({ standby }: Readonly<ParamValues>) => (standby ? 'memory' : 'disk');

/** Gauges are where messages are, on its disk, counters what has become of them. */
export const queueMetrics = {
  waiting: gauge('messages', 'messages ready for delivery', 'less', kept),
  postponed: gauge('messages', 'rejected messages that wait for a retry', 'less', kept),
  inFlight: gauge('messages', 'messages delivered but not acknowledged yet', 'neither', kept),
  dead: gauge('messages', 'messages in the dead-letter queue', 'less', kept),
  lost: gauge('messages', 'all messages that were delivered at most once and never processed', 'less', kept),
  accepted: counter('messages', 'messages acknowledged to their producers', 'more'),
  done: counter('messages', 'messages acknowledged by consumers', 'more'),
  deliveries: counter('deliveries', 'messages delivered'),
  redeliveries: counter('deliveries', 'messages redelivered', 'less'),
  refusals: counter('messages', 'rejections after which a message is retried', 'less'),
  timeouts: counter('deliveries', 'deliveries not acknowledged within the visibility timeout', 'less'),
  lateAnswers: counter('messages', 'messages acknowledged after their visibility timeout', 'less'),
  deaths: counter('messages', 'messages dead-lettered after too many attempts', 'less'),
  losses: counter(
    'messages',
    'messages delivered at most once that the queue has dropped and no consumer has processed',
    'less',
  ),
  redriven: counter('messages', 'messages redriven from the dead-letter queue'),
  timeToDoneMs: histogram(
    'ms',
    'time from accepting a message to its acknowledgement, by the clock of the queue',
    'less',
  ),
};
