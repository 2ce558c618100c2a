import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'command query responsibility segregation',
    'read model',
    'projection',
    'materialized view',
    'event bus',
    'subscription',
    'eventual consistency',
    'projection lag',
    'read your own writes',
    'stale read',
    'idempotent consumer',
    'reordering',
    'duplicates',
    'rebuild',
    'replay',
  ],
  products: ['axon', 'mediatr', 'marten', 'elasticsearch', 'eventstoredb', 'kafka streams', 'materialize'],
  symptoms: [
    'i saved it but cannot see it',
    'the list does not show my change',
    'the search index is behind',
    'the read model is stale',
    'the change shows only after a refresh',
    'separate reads and writes',
    'the view lags behind',
  ],
};
