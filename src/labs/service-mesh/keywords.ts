import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'sidecar',
    'istio',
    'envoy',
    'linkerd',
    'control plane',
    'canary',
    'mtls',
    'certificate',
    'retry budget',
    'cloudflare outage',
    'canary analysis',
  ],
  products: ['istio', 'envoy', 'linkerd', 'cilium', 'consul connect', 'kuma', 'app mesh', 'kubernetes'],
  symptoms: [
    'retries multiply',
    'retry amplification',
    'certificate expired',
    'tls handshake fails',
    'bad config pushed everywhere',
    'canary release',
    'blue green deploy',
    'traffic splitting',
    'no healthy upstream',
    'mutual tls',
    'proxy adds latency',
    'microservices',
  ],
};
