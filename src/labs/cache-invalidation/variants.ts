import type { Opening } from '../../scenario/lab/types';
import type { KnobConditions, Variant, Variants } from '../../scenario/lab/variants';
import { BACKPLANE, RFC_9111, situations, TAGGING, UPDATE_OR_INVALIDATE } from './situations';

const BUILDERS_LIBRARY = {
  title: 'Amazon Builders’ Library: Caching challenges and strategies',
  url: 'https://aws.amazon.com/builders-library/caching-challenges-and-strategies/',
};
const CAFFEINE = {
  title: 'Caffeine: Eviction',
  url: 'https://github.com/ben-manes/caffeine/wiki/Eviction',
};

export const overview: Opening = {
  cards: ['clients', 'lb', 'apps', 'db', 'bus'],
  columns: [2, 1, 2],
  opened: [
    { id: 'clients', shows: ['cache-level:price'], wide: 1, apart: 108, isSpare: true },
    { id: 'apps', wide: 2.9, apart: 190 },
    { id: 'db', shows: ['values'], wide: 0.9 },
    { id: 'bus', wide: 0.9, isSpare: true },
  ],
};

/** The database stays closed, so that the bus is level with all servers. */
export const diagram: Opening = {
  ...overview,
  opened: overview.opened?.filter(({ id }) => id !== 'db'),
};

/** Even with invalidation, reads are stale while its message is in flight. */
const WAIVED = ['no-stale-read'];

const UNMIXED: KnobConditions = { 'apps.ttlMode': 'absolute', 'apps.versioned': false };
const EXPIRY: KnobConditions = { ...UNMIXED, 'apps.onNews': 'ignore', 'apps.ttlMs': { above: 0 } };

export const eventBased: Variant = {
  id: 'event-based',
  title: 'Event-based',
  summary: 'Each write is published, and the other servers delete their entry for that key.',
  brief: 'A message deletes the key.',
  chooseWhen: { says: 'every server must see a change quickly', source: BACKPLANE },
  keywords: ['write-invalidate'],
  waives: WAIVED,
  knobs: { 'apps.onNews': 'invalidate' },
  when: { ...UNMIXED, 'apps.onNews': 'invalidate' },
  code: ['applyRemoteWrite'],
};

export const writeUpdate: Variant = {
  id: 'write-update',
  title: 'Write-update',
  summary:
    'Each write is published with its new value, which the other servers store in place of the old one.',
  brief: 'A message carries the new value.',
  chooseWhen: { says: 'all servers will read each new value', source: UPDATE_OR_INVALIDATE },
  knobs: { 'apps.onNews': 'update' },
  waives: WAIVED,
  when: { ...UNMIXED, 'apps.onNews': 'update' },
  code: ['applyRemoteWrite'],
};

export const slidingExpiry: Variant = {
  id: 'sliding-expiry',
  title: 'Sliding expiry',
  summary: 'Every hit restarts the TTL, so an entry expires only when nobody reads it.',
  brief: 'Every hit restarts the TTL.',
  chooseWhen: { says: 'entries end when idle, as sessions do', source: CAFFEINE },
  keywords: ['sliding expiration'],
  waives: [...WAIVED, 'no-copy-too-old'],
  knobs: { 'apps.ttlMode': 'sliding' },
  when: { ...EXPIRY, 'apps.ttlMode': 'sliding' },
  code: ['lookup'],
};

export const sharedDeadline: Variant = {
  id: 'absolute-expiry',
  title: 'Shared deadline',
  summary: 'All entries expire at the same fixed clock time, however late they were loaded.',
  brief: 'All expire at one clock time.',
  chooseWhen: { says: 'you know when the data will change', source: RFC_9111 },
  waives: WAIVED,
  keywords: ['scheduled expiry', 'EXPIREAT'],
  knobs: { 'apps.ttlMode': 'deadline' },
  when: { ...EXPIRY, 'apps.ttlMode': 'deadline' },
  code: ['nextDeadline', 'lookup'],
};

export const variants: Variants = {
  title: 'Strategy',
  question: 'Which strategy keeps caches fresh, at what cost?',
  situations,
  list: [
    {
      id: 'ttl-only',
      title: 'TTL only',
      summary:
        'An entry is served for a fixed time after it was loaded, even if another server changes the value.',
      keywords: ['time-based invalidation', 'absolute expiry', 'absolute expiration'],
      brief: 'Expires a fixed time after a load.',
      chooseWhen: { says: 'a value may be stale for a whole TTL', source: BUILDERS_LIBRARY },
      usual: BUILDERS_LIBRARY,
      waives: WAIVED,

      knobs: {},
      when: EXPIRY,
      code: ['lookup'],
    },
    eventBased,
    {
      id: 'tag-based',
      title: 'Tag-based',
      summary: 'Each write is published, and the other servers delete all entries that share the key’s tag.',
      brief: 'A message deletes a group of keys.',
      chooseWhen: { says: 'one change affects several entries', source: TAGGING },
      waives: WAIVED,
      knobs: { 'apps.onNews': 'tag', 'apps.tags': 2 },
      when: { ...UNMIXED, 'apps.onNews': 'tag' },
      code: ['applyRemoteWrite'],
    },
    writeUpdate,
    slidingExpiry,
    sharedDeadline,
  ],
};
