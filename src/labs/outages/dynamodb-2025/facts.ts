import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://aws.amazon.com/message/101925/',
  patterns: ['service-discovery', 'distributed-lock'],
  cures: ['distributed-lock', 'service-discovery'],
  leftOut: [
    'The later phases: the leases of EC2 hosts and their congestive collapse, the backlog of network changes, and the failing health checks of load balancers.',
    'Planner, enactors and Route 53 are one registry here, with one record. AWS had three enactors and many endpoints.',
    'The late plan is only one or two plans old here. At AWS it was many generations old.',
    'The fix is one step here, and the automation goes on after it. AWS applied temporary mitigations before the full fix. It also turned the automation off.',
    'One app represents all customers and AWS services, and keeps no connections open. At AWS, new connections failed in one region, us-east-1.',
    'Plans list servers here. At AWS they listed load balancers with weights.',
  ],
  words: {
    keywords: ['DNS', 'race condition', 'stale check', 'empty record', 'automation'],
    products: ['AWS', 'Amazon', 'DynamoDB', 'Route 53', 'us-east-1'],
    symptoms: ['name does not resolve', 'healthy servers get no traffic', 'cannot connect'],
  },
};
