import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'leader election',
    'lease',
    'failover',
    'split brain',
    'renew deadline',
    'kubernetes',
    'leader elector',
    'etcd',
    'consul session',
    'active standby',
    'fencing token',
    'clock drift',
  ],
  products: ['kubernetes', 'etcd', 'consul', 'zookeeper', 'client-go', 'patroni', 'pacemaker', 'chubby'],
  symptoms: [
    'two leaders',
    'split brain',
    'two masters',
    'both nodes think they are the leader',
    'the old leader keeps writing',
    'leader election lost',
    'zombie leader',
    'only one instance may run',
    'singleton',
    'active passive',
    'stonith',
  ],
};
