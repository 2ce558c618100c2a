import type { Opening } from '../../scenario/types';
import type { KnobConditions, Variant, Variants } from '../../scenario/variants';
import { lab } from './lab';

/** The database stays closed, so that the bus is level with all servers. */
export const diagram: Opening = {
  ...lab.opening,
  opened: lab.opening?.opened?.filter(({ id }) => id !== 'db'),
};

const UNMIXED: KnobConditions = { 'apps.ttlMode': 'absolute', 'apps.versioned': false };
const EXPIRY: KnobConditions = { ...UNMIXED, 'apps.onNews': 'ignore', 'apps.ttlMs': { above: 0 } };

export const eventBased: Variant = {
  id: 'event-based',
  title: 'Event-based',
  summary: 'Each write is published, and the other servers delete their entry for that key.',
  keywords: ['write-invalidate'],
  knobs: { 'apps.onNews': 'invalidate' },
  when: { ...UNMIXED, 'apps.onNews': 'invalidate' },
  code: ['applyRemoteWrite'],
};

export const variants: Variants = {
  title: 'Strategy',
  list: [
    {
      id: 'ttl-only',
      title: 'TTL only',
      summary:
        'An entry is served for a fixed time after it was loaded, even if another server changes the value.',
      keywords: ['time-based invalidation'],
      knobs: {},
      when: EXPIRY,
      code: ['lookup'],
    },
    eventBased,
    {
      id: 'tag-based',
      title: 'Tag-based',
      summary: 'Each write is published, and the other servers delete all entries that share the key’s tag.',
      knobs: { 'apps.onNews': 'tag', 'apps.tags': 2 },
      when: { ...UNMIXED, 'apps.onNews': 'tag' },
      code: ['applyRemoteWrite'],
    },
    {
      id: 'write-update',
      title: 'Write-update',
      summary:
        'Each write is published with its new value, which the other servers store in place of the old one.',
      knobs: { 'apps.onNews': 'update' },
      when: { ...UNMIXED, 'apps.onNews': 'update' },
      code: ['applyRemoteWrite'],
    },
    {
      id: 'sliding-expiry',
      title: 'Sliding expiry',
      summary: 'Every hit restarts the TTL, so an entry expires only when nobody reads it.',
      keywords: ['sliding expiration'],
      knobs: { 'apps.ttlMode': 'sliding' },
      when: { ...EXPIRY, 'apps.ttlMode': 'sliding' },
      code: ['lookup'],
    },
  ],
};
