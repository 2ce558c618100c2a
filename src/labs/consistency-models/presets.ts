import type { LabPreset } from '../../scenario/lab/types';

/** Guarantees of some well-known stores, according to their documentation. */
export const presets: readonly LabPreset[] = [
  {
    id: 'zookeeper',
    title: 'ZooKeeper',
    help: 'One leader accepts all writes, and any server serves reads. A session never moves to a server that is behind it.',
    knobs: { 'c.model': 'sequential' },
  },
  {
    id: 'mongodb',
    title: 'MongoDB, causal session',
    help: 'The driver sends the time of the last response with each request, and a member waits until it has reached that time.',
    knobs: { 'c.model': 'causal', 'c.means': 'token' },
  },
  {
    id: 'dynamodb',
    title: 'DynamoDB with default reads',
    help: 'Any replica responds with the version that it has, unless a read asks for stronger consistency.',
    knobs: { 'c.model': 'eventual' },
  },
  {
    id: 'sticky',
    title: 'Sticky sessions',
    help: 'A session stays with one replica, and sends no token.',
    knobs: { 'c.model': 'readYourWrites', 'c.means': 'sticky' },
  },
];
