import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'synchronous',
    'asynchronous',
    'request-reply',
    '202 accepted',
    'polling',
    'status resource',
    'temporal coupling',
    'availability',
    'thread pool',
    "little's law",
    'backlog',
    'outbox',
  ],
  products: ['grpc', 'rest', 'rabbitmq', 'sqs', 'kafka', 'celery'],
  symptoms: [
    'orders fail when another service is down',
    'long chain of calls',
    'the request takes too long',
    'long running request',
    'services are tightly coupled',
    'distributed monolith',
    'call or queue',
    'fire and forget',
    'event driven',
    'accepted but never done',
    'microservices',
  ],
};
