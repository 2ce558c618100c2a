import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { cacheParams } from '../cache/params';

const { capacity, policy, ttlMs, ttlMode, startsWarm, lookupTimeMs } = cacheParams;

export const cacheLevelParams = {
  next: ref({
    title: 'Next level',
    port: { type: 'requests', required: true },
    help: 'The next cache level or the database: one node or a group.',
  }),
  spread: choice({
    title: 'Routing',
    help: 'Which instance of the next level gets a request.',
    options: [
      {
        value: 'first',
        title: 'first instance',
        help: 'one node gets all requests; the others are on standby',
      },
      {
        value: 'inTurn',
        title: 'round robin',
        help: 'any instance can get any key, as behind a load balancer',
      },
      {
        value: 'byKey',
        title: 'by key',
        help: 'sharded: each key has one instance, so no key is stored twice',
      },
    ],
    default: 'inTurn',
  }),
  around: ref({
    title: 'Fallback',
    help: 'The node that gets the request when the next level does not respond. Empty means none.',
  }),
  on: onOff({
    title: 'Level enabled',
    help: 'On: the level caches responses. Off: it only forwards requests, and does not retry a rejected one.',
    default: true,
  }),
  capacity,
  policy,
  ttlMs,
  ttlMode: choice({
    title: ttlMode.title,
    help: 'Whether an entry’s TTL counts from its write or its last hit, or ends at a fixed clock time.',
    options: [
      ...ttlMode.options,
      {
        value: 'deadline',
        title: 'a deadline',
        help: 'all entries expire together, at each multiple of the TTL',
      },
    ],
    default: 'absolute',
  }),
  startsWarm: { ...startsWarm, when: { param: 'isPrivate', is: [false] } },
  lookupTimeMs,
  isPrivate: onOff({
    title: 'Private',
    help: 'Each client has its own entries, as in a browser.',
    default: false,
    restarts: true,
  }),
  takes: choice({
    title: 'Inclusion policy',
    help: 'What this level receives when the next level has the key.',
    options: [
      {
        value: 'copy',
        title: 'inclusive',
        help: 'this level gets a copy, and the next level keeps its entry',
      },
      {
        value: 'entry',
        title: 'exclusive',
        help: 'the entry moves here; the next level later receives the entries evicted here',
      },
    ],
    default: 'copy',
  }),
  copiesToPeers: onOff({
    title: 'Replicated',
    help: 'Sends the entries it reads or writes to the other members of its group.',
    default: false,
  }),
  peers: ref({
    title: 'Group',
    help: 'The group of this node. Its members exchange entries.',
    restarts: true,
  }),
  onWrite: choice({
    title: 'On a write',
    help: 'What happens to the entry here after a write has passed this level.',
    options: [
      { value: 'update', title: 'update the entry', help: 'the next read finds the new value' },
      { value: 'delete', title: 'delete the entry', help: 'the next read misses' },
      { value: 'nothing', title: 'keep the entry', help: 'reads get the stale value until it expires' },
    ],
    default: 'update',
  }),
  tells: ref({
    title: 'Publishes writes to',
    help: 'The topic or broker that is told about every write that passed this level. Empty means none.',
    restarts: true,
  }),
  onNews: choice({
    title: 'On a remote write',
    help: 'What this level does when another node has written a key.',
    options: [
      { value: 'ignore', title: 'do nothing', help: 'stale values stay until they expire' },
      {
        value: 'invalidate',
        title: 'delete the entry',
        help: 'write-invalidate: the next read loads the new value',
      },
      { value: 'update', title: 'store the new value', help: 'write-update: the next read is a hit' },
      {
        value: 'tag',
        title: 'invalidate by tag',
        help: 'all keys with the same tag are deleted together',
      },
    ],
    default: 'ignore',
  }),
  tags: int({
    title: 'Tags',
    help: 'Number of tags. Each key has one tag.',
    unit: '',
    min: 1,
    max: 10_000,
    default: 10,
    high: 'with more tags than keys, each tag has only one key.',
    logScale: true,
    when: { param: 'onNews', is: ['tag'] },
  }),
  relatedEvery: int({
    title: 'Related page for every nth client',
    help: 'These clients read a value on a related page, such as a product list. It has its own cache key, which a write does not name, and the same tag. 0 means none.',
    unit: '',
    min: 0,
    max: 100,
    default: 0,
  }),
  forgetsNews: onOff({
    title: 'Allow stale sets',
    help: 'Deletes an entry, but then caches the next response for its key, even a stale one.',
    default: false,
    breaks: 'a response that was in flight during the write puts the stale value back',
  }),
  versioned: onOff({
    title: 'Revalidate each read',
    help: 'Queries the next level for the current version of a key before each read, and returns only that version.',
    default: false,
  }),
  isOrigin: onOff({
    title: 'Part of the database',
    help: 'All writes pass this level, so its entries are always current and are served with an age of 0.',
    default: false,
    restarts: true,
  }),
  agesAnew: onOff({
    title: 'Reset age of entries',
    help: 'Treats every received entry as new, even if other levels have stored it for a long time.',
    default: false,
    breaks: 'the TTLs of all levels add up, so responses are older than any level allows',
  }),
  timeoutMs: real({
    title: 'Timeout',
    help: 'How long this level waits for the next level.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
};
