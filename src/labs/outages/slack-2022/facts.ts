import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://slack.engineering/slacks-incident-on-2-22-22/',
  patterns: ['cache-stampede', 'sharding', 'retries'],
  cures: ['rate-limiting', 'sharding'],
  leftOut: [
    'Consul, and the control plane that replaced cache nodes with empty ones. Here a node is simply emptied.',
    'A real boot needed many keys, and one missing key was enough to query every shard. Here a boot needs one key, so the model must lose more of its cache.',
    'The daily peak of traffic. Here the traffic is steady.',
    'Slack changed the query to read only the missing data, and to use replicas too. Here the changed query hits one shard, and there are no replicas.',
    'A shard of the model also rejects queries when its queue is full.',
    'All sizes, rates and times are our own.',
    'Slack’s clients retried with backoff, which still added load. Here a boot gets two attempts.',
  ],
  words: {
    keywords: ['metastable failure', 'cold cache', 'scatter query', 'cascading failure', 'throttling'],
    products: ['Slack', 'Memcached', 'Vitess', 'Consul', 'MySQL'],
    symptoms: ['the cache does not fill again', 'the database stays overloaded', 'users cannot connect'],
  },
};
