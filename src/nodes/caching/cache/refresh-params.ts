import { onOff, real } from '../../../kernel/index';

/** Protection of the database when a copy expires and many requests miss it. */
export const refreshParams = {
  graceMs: real({
    title: 'Grace period',
    help:
      'Stale-while-revalidate: how long an expired entry is still served while it is reloaded in the ' +
      'background. 0 switches this off.',
    unit: 'ms',
    min: 0,
    max: 86_400_000,
    default: 0,
    logScale: true,
  }),
  earlyRefresh: real({
    title: 'Early refresh',
    help: 'β of XFetch: readers refresh an entry at random before it expires. Slow loads start earlier. 0 switches this off.',
    unit: '×',
    min: 0,
    max: 10,
    default: 0,
    high: 'entries would be refreshed much too early.',
  }),
  ttlJitterRatio: real({
    title: 'TTL jitter',
    help: 'The TTL of each entry is shortened by a random fraction, up to this value.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  }),
  missingTtlMs: real({
    title: 'Negative cache TTL',
    help: 'How long the cache remembers that a key does not exist; 0 switches this off.',
    unit: 'ms',
    min: 0,
    max: 86_400_000,
    default: 2000,
    logScale: true,
  }),
  singleFlight: onOff({
    title: 'Single flight',
    help: 'Read-through: the cache loads a missing key once for all requests that wait for it.',
    default: false,
  }),
  forgetsMissing: onOff({
    title: 'No negative caching',
    help: 'The cache does not remember that a key does not exist.',
    default: false,
    breaks: 'every read of a key that does not exist goes to the database',
  }),
  servesTooOld: onOff({
    title: 'Unlimited grace period',
    help: 'An expired entry is served until a newer one is there.',
    default: false,
    breaks: 'while the database is down, the age of the entries has no limit',
  }),
};
