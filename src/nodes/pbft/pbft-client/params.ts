import { onOff, real, ref } from '../../../kernel/index';
import { userParams } from '../../serving/traits/users';

const time = { unit: 'ms', min: 1, max: 600_000, logScale: true };

export const params = {
  to: ref({ title: 'Cluster', help: 'The group of replicas that the client uses.', restarts: true }),
  ...userParams,
  timeoutMs: real({
    ...time,
    title: 'Client timeout',
    help: 'After this time without an answer, the client sends its request to all replicas.',
    default: 400,
    low: 'every request would go to all replicas many times.',
    high: 'a silent primary would stay unnoticed for minutes.',
  }),
  giveUpAfterMs: real({
    ...time,
    title: 'Give up after',
    help: 'At the first timeout after this time, the client gives the request up. It may still be executed.',
    default: 6000,
  }),
  believesFirst: onOff({
    title: 'Believe the first reply',
    help: 'The client does not wait for f + 1 equal replies.',
    default: false,
    breaks: 'One fast liar deceives the client, although the replicas agree.',
  }),
};
