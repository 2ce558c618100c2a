import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://github.blog/2018-10-30-oct21-post-incident-analysis/',
  patterns: ['replication', 'multi-region'],
  cures: ['replication'],
  leftOut: [
    'GitHub had many MySQL clusters, and a cluster could have dozens of read replicas. The model has two databases, and the primary serves all reads.',
    'Orchestrator is a group of nodes that agree by Raft. Here it is one node, and a lease stops the old primary.',
    'The report says that the applications could not cope with the round trip. The workers, the five calls of a page and the delays of the model are our own.',
    'GitHub restored terabytes from backups, which took hours. Here east-db copies everything from west-db in seconds.',
    'After the primaries were back in the East, read replicas were hours behind and showed stale data. More replicas helped them to catch up, and a last failover followed at 16:24 UTC.',
    'Paused webhooks and Pages builds piled up, and about 200,000 webhook payloads expired. Here paused jobs leave no backlog.',
  ],
  words: {
    keywords: [
      'failover',
      'split brain',
      'network partition',
      'diverged replicas',
      'failback',
      'cross-region latency',
    ],
    products: ['GitHub', 'MySQL', 'Orchestrator'],
    symptoms: [
      'the site is slow after a failover',
      'both databases have writes that the other lacks',
      'we cannot fail back',
    ],
  },
};
