import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: [
    'registry',
    'eureka',
    'consul',
    'dns',
    'heartbeat',
    'lease',
    'graceful shutdown',
    'self-preservation',
    'dynamodb outage',
  ],
  products: [
    'consul',
    'eureka',
    'coredns',
    'kubernetes',
    'zookeeper',
    'etcd',
    'nacos',
    'cloud map',
    'route 53',
  ],
  symptoms: [
    'calls go to an instance that is gone',
    'connection refused',
    'stale endpoints',
    'old ip address',
    'errors during a rolling deploy',
    'no instances available',
    'unknown host',
    'dns cache',
    'how services find each other',
    '502 after a shutdown',
  ],
};
