import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: ['sql', 'nosql', 'relational', 'document', 'key-value', 'wide-column', 'join', 'shard key'],
  products: [
    'mongodb',
    'postgres',
    'mysql',
    'cassandra',
    'dynamodb',
    'redis',
    'sqlite',
    'bigtable',
    'hbase',
    'scylladb',
    'couchbase',
    'firestore',
    'cosmos db',
  ],
  symptoms: [
    'sql or nosql',
    'which database should i use',
    'postgres or mongodb',
    'transfer is half done',
    'money disappeared',
    'no transactions',
    'acid',
    'joins are slow',
    'data model',
    'denormalisation',
    'access patterns',
  ],
};
