import { onOff, real, ref } from '../../../kernel/index';
import { sourceParams } from '../../serving/traffic-source/params';

const { ratePerSec, arrivals, timeoutMs } = sourceParams;

export const statusClientParams = {
  to: ref({ title: 'Sends to', help: 'The node that gets the orders, and is polled for their status.' }),
  ratePerSec: { ...ratePerSec, title: 'Order rate', help: 'Number of orders per second.', when: undefined },
  arrivals: { ...arrivals, when: undefined },
  timeoutMs: {
    ...timeoutMs,
    help: 'How long a client waits for a response. Slow orders time out when this is short.',
    min: 1,
    atMost: undefined,
    advice: undefined,
  },
  without: ref({ title: 'Optional step', help: 'The service that some orders do not need.', talks: false }),
  withoutRatio: real({
    title: 'Orders that skip it',
    help: 'Fraction of orders that skip the optional step, as a download needs no stock.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  }),
  pollMs: real({
    title: 'First status poll',
    help: 'Wait after 202 Accepted until the client polls the status. The wait doubles each time, up to eight times this value.',
    unit: 'ms',
    min: 10,
    max: 60_000,
    default: 1000,
    low: 'clients would send little else.',
    logScale: true,
  }),
  patienceSec: real({
    title: 'Polling timeout',
    help: 'How long a client polls the status of an order.',
    unit: 's',
    min: 1,
    max: 3600,
    default: 300,
    logScale: true,
  }),
  showsAcceptedAsDone: onOff({
    title: 'Show 202 as done',
    help: 'The client tells its user that an order is done as soon as it is accepted.',
    default: false,
    breaks: 'orders are shown as done that are declined later',
  }),
};
