import { counter, gauge } from '../../../kernel/index';

export const brokerMetrics = {
  published: counter('messages', 'messages received from publishers', 'more'),
  pushed: counter('messages', 'copies sent to subscribers'),
  delivered: counter('messages', 'copies acknowledged', 'more'),
  lost: counter('messages', 'copies lost before a subscriber received them', 'less'),
  waiting: gauge('messages', 'copies that wait to be sent', 'less', 'knowledge'),
  held: gauge('messages', 'copies that wait to be sent or acknowledged', 'less', 'knowledge'),
  away: gauge('subscribers', 'subscribers that are not connected', 'less', 'knowledge'),
};
