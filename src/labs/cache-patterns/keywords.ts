import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: [
    'cache-aside',
    'look-aside',
    'read-through',
    'write-through',
    'write-behind',
    'write-back',
    'write-around',
    'refresh-ahead',
    'lease',
    'stale read',
    'lost write',
    'hit ratio',
  ],
  products: [
    'redis',
    'memcached',
    'hazelcast',
    'dynamodb dax',
    'ehcache',
    'spring cache',
    'elasticache',
    'ignite',
    'valkey',
  ],
  symptoms: [
    'cache and database disagree',
    'cache is out of sync',
    'writes lost when the cache crashed',
    'race between cache and database',
    'caching strategy',
    'lazy loading',
    'reads are slow',
    'take load off the database',
  ],
};
