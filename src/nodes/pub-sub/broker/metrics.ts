import { counter, gauge } from '../../../kernel/index';

export const brokerMetrics = {
  published: counter('messages', 'messages received from publishers', 'more'),
  pushed: counter('messages', 'messages sent to subscribers'),
  delivered: counter('messages', 'messages acknowledged', 'more'),
  lost: counter('messages', 'messages lost before a subscriber received them', 'less'),
  waiting: gauge('messages', 'messages queued for delivery', 'less', 'knowledge'),
  held: gauge('messages', 'messages queued or unacknowledged', 'less', 'knowledge'),
  away: gauge('subscribers', 'subscribers that are not connected', 'less', 'knowledge'),
};
