import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { keysParam, sessionParams } from '../../toolkit/client-sessions';

/** Models that tokens, sticky sessions and the primary can implement, more or less completely. */
const OF_SESSIONS = [
  'readYourWrites',
  'monotonicReads',
  'monotonicWrites',
  'writesFollowReads',
  'causal',
] as const;

export const roamingClientParams = {
  to: ref({
    title: 'Replicas',
    help: 'The group of replicas that the clients use. Some models need a primary: it is the first replica.',
    restarts: true,
  }),
  model: choice({
    title: 'Consistency model',
    help: 'What is guaranteed to each session, whichever replica it uses.',
    restarts: true,
    options: [
      { value: 'eventual', title: 'eventual', help: 'all replicas converge after writes and faults stop' },
      { value: 'readYourWrites', title: 'read your writes', help: 'a session sees its own earlier writes' },
      {
        value: 'monotonicReads',
        title: 'monotonic reads',
        help: 'a session never reads an older value than before',
      },
      {
        value: 'monotonicWrites',
        title: 'monotonic writes',
        help: 'all replicas apply the writes of a session in their order',
      },
      {
        value: 'writesFollowReads',
        title: 'writes follow reads',
        help: 'no replica has a reply without its question',
      },
      {
        value: 'bounded',
        title: 'bounded staleness',
        help: 'no read is stale for longer than the bound',
      },
      { value: 'causal', title: 'causal', help: 'all four session guarantees together' },
      {
        value: 'sequential',
        title: 'sequential',
        help: 'all writes have one total order, and any replica can serve reads',
      },
      {
        value: 'linearizable',
        title: 'linearizable',
        help: 'the primary serves all requests and always has the newest value',
      },
    ],
    default: 'causal',
  }),
  means: choice({
    title: 'Enforced by',
    help: 'How the guarantees of a session are ensured.',
    restarts: true,
    options: [
      {
        value: 'token',
        title: 'a session token',
        help: 'the session sends what it has seen; the replica waits until it has the same data',
      },
      {
        value: 'sticky',
        title: 'a sticky session',
        help: 'the session keeps its replica as long as the replica responds',
      },
      {
        value: 'primary',
        title: 'the primary',
        help: 'the session uses only the primary, which gets every write first',
      },
    ],
    default: 'token',
    when: { param: 'model', is: OF_SESSIONS },
    advice: [
      {
        is: ['sticky'],
        says: 'This works only while the replica is up. Other sessions can still see a reply before its question.',
      },
    ],
  }),
  boundMs: int({
    title: 'Staleness bound',
    help: 'A read sees every write that is older than this.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    low: 'no replica is always that up to date.',
    logScale: true,
  }),
  ...sessionParams,
  keys: keysParam,
  moveRatio: real({
    title: 'Replica switch rate',
    help: 'Fraction of operations for which a session uses another replica than before. With 0, it moves only to fail over, and returns when its replica is back, unless it is sticky.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.5,
  }),
  timeoutMs: int({
    title: 'Request timeout',
    help: 'How long a session waits for a response. A write that times out may still have been applied.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 2000,
    logScale: true,
  }),
  avoidMs: int({
    title: 'Replica ejection time',
    help: 'After a timeout, a session does not use the replica for this time if another one is possible.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 2000,
    logScale: true,
  }),
  remembersOneKey: onOff({
    title: 'Token for one key only',
    help: 'When a session uses another key, it forgets its token for the previous key.',
    default: false,
    breaks: 'a session can miss its own write to a key after it has used another key',
  }),
};
