import { int, onOff, real, ref } from '../../../kernel/index';
import { backoffParams } from '../../serving/backoff-params';
import { shapeParam } from '../../serving/distribution-params';

export const orderClientParams = {
  to: ref({
    title: 'Payment service',
    help: 'The payment service, or a group of payment services.',
    restarts: true,
  }),
  users: int({
    title: 'Customers',
    help: 'Number of customers. Each buys something, waits until it is paid, and buys again after a pause.',
    unit: '',
    min: 1,
    max: 10_000,
    default: 20,
    high: 'a run cannot show more than ten thousand customers.',
    logScale: true,
  }),
  thinkTimeMs: real({
    title: 'Think time',
    help: 'Mean pause of a customer between a payment and the next order.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 800,
    logScale: true,
  }),
  thinkShape: shapeParam('Think time distribution', 'exponential'),
  timeoutMs: real({
    title: 'Attempt timeout',
    help: 'How long the client waits for a response before it retries.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 600,
    logScale: true,
    advice: [
      { below: 200, says: 'The client retries while the service still works on the first attempt.' },
    ],
  }),
  attempts: int({
    title: 'Attempts',
    help: 'Largest number of attempts per payment, including the first one.',
    unit: '',
    min: 1,
    max: 1000,
    default: 12,
    high: 'no customer waits for a thousand attempts.',
    logScale: true,
    advice: [
      { below: 2, says: 'When a response is lost, the customer never learns whether the order was paid.' },
    ],
  }),
  ...backoffParams,
  capMs: { ...backoffParams.capMs, default: 1000 },
  keyBits: int({
    title: 'Random bits per key',
    help: 'Length of the keys. A random UUID has 122 random bits.',
    unit: 'bits',
    min: 1,
    max: 256,
    default: 122,
    advice: [{ below: 64, says: 'Two orders will get the same key at some point.' }],
  }),
  doubleRatio: real({
    title: 'Double clicks',
    help: 'Fraction of orders whose customer clicks *Pay* twice.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  }),
  changeRatio: real({
    title: 'Changed baskets',
    help: 'Fraction of orders whose amount changes before the next attempt, although the key stays the same. This is a client bug.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  }),
  newKeyEachTime: onOff({
    title: 'New key for each attempt',
    help: 'Every attempt gets a new key because the client creates the key together with the request.',
    default: false,
    breaks: 'The attempts of one order have different keys.',
  }),
};
