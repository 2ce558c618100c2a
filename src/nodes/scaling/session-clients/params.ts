import { onOff, ref } from '../../../kernel/index';
import { sourceParams } from '../../serving/traffic-source/params';

const { ratePerSec, shape, peak, periodSec, clients, timeoutMs } = sourceParams;

export const sessionClientsParams = {
  to: ref({ title: 'Sends to', help: 'The node that gets the requests.', restarts: true }),
  alsoTo: ref({
    title: 'Also sends to',
    help: 'A second system that gets the same requests, for comparison. Empty means none.',
    restarts: true,
  }),
  mirrors: onOff({
    title: 'Mirror traffic',
    help: 'Sends a copy of each request to the second system. Throughput and errors then count both.',
    default: false,
  }),
  ratePerSec: { ...ratePerSec, when: [] },
  shape: { ...shape, when: [] },
  peak,
  periodSec,
  clients: { ...clients, default: 60 },
  timeoutMs: { ...timeoutMs, atMost: undefined, advice: undefined },
};
