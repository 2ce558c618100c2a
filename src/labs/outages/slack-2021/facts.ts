import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://slack.engineering/slacks-outage-on-january-4th-2021/',
  patterns: ['scaling', 'cascading-failure'],
  cures: ['scaling', 'health-checks'],
  leftOut: [
    'The real gateway dropped more packets as its load grew. Here the loss is set manually, and stays on: the real network was bad until 10:40, after Slack was serving again.',
    'The real provisioning service failed under very many new servers on a slow network, at an open files limit and an AWS quota. Here the slow network alone uses up its open files.',
    'The report does not say how that service was fixed. Here its limit is raised.',
    'Failed health checks, the replacement of unhealthy servers, the panic mode of the load balancers, and circuit breakers.',
    'The dashboards, which were down as well.',
    'A retry represents a retransmitted packet. All sizes, rates and times are our own.',
  ],
  words: {
    keywords: ['autoscaling', 'packet loss', 'thread exhaustion', 'provisioning', 'scale down'],
    products: ['Slack', 'AWS Transit Gateway', 'Apache'],
    symptoms: [
      'the autoscaler removes servers during an outage',
      'new servers never serve',
      'CPU is low but requests fail',
    ],
  },
};
