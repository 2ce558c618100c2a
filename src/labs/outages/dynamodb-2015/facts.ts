import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://aws.amazon.com/message/5467D2/',
  patterns: ['retries', 'cascading-failure'],
  cures: ['backpressure', 'retries'],
  leftOut: [
    'In the model all servers drop out. At AWS many renewals still succeeded, and the error rate settled at about 55 %.',
    'All memberships have one size here. At AWS some had grown with global secondary indexes.',
    'The model has no tables, partitions or replicas. A request goes to any storage server.',
    'One request adds the capacity here, and it waits in the same queue as the renewals.',
    'The impact on SQS, Auto Scaling, CloudWatch and the console, and the errors that remained until Monday.',
    'At AWS the fix took about two hours, and customer traffic was off from 5:45 to 7:10 am.',
    'The timeouts, the rate of retries and the number of attempts are our own.',
  ],
  words: {
    keywords: ['retry storm', 'metastable failure', 'membership', 'metadata service', 'lease renewal'],
    products: ['AWS', 'Amazon', 'DynamoDB'],
    symptoms: ['does not recover after a network blip', 'cannot add capacity', 'healthy servers drop out'],
  },
};
