import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'zookeeper',
    'atomic broadcast',
    'consensus',
    'leader election',
    'epoch',
    'zxid',
    'primary order',
    'primary-backup',
    'stale read',
    'session',
    'transaction log',
    'sync limit',
  ],
  products: ['zookeeper', 'curator', 'clickhouse keeper', 'hbase', 'hadoop', 'kafka'],
  symptoms: [
    'the ensemble has no leader',
    'session expired',
    'writes in a different order',
    'gaps in the log',
    'total order broadcast',
    'znode',
    'coordination service',
  ],
};
