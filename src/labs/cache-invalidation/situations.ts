import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';

/** One TTL for all variants, short enough to run out several times. The lab's own catalogue has 60 keys in 10 tags. */
const SHOP = { 'apps.ttlMs': 5000, 'clients.keys': 60, 'apps.tags': 10 };
const SHARED = { knobs: SHOP, given: ['clients.ratePerSec', 'apps.capacity'] };

const STALE_READS: MetricFigure = {
  name: 'stale reads',
  better: 'lower',
  metric: 'staleReads',
  per: 'reads',
  stat: 'count',
  unit: 'ratio',
};

/** The share of stale reads does not show how wrong they are. */
const STALENESS: SituationTemplate['beside'] = {
  name: 'stale for up to',
  better: 'lower',
  metric: 'staleForMs',
  stat: 'max',
  unit: 'ms',
  none: 'no stale read',
};

export const BACKPLANE = {
  title: 'FusionCache: Backplane',
  url: 'https://github.com/ZiggyCreatures/FusionCache/blob/cfe63399fc20/docs/Backplane.md',
};
export const UPDATE_OR_INVALIDATE = {
  title: 'UC Berkeley, CS 258: Update versus Invalidate',
  url: 'https://people.eecs.berkeley.edu/~culler/cs258-s99/slides/lec08/tsld045.htm',
};
export const TAGGING = {
  title: 'FusionCache: Tagging',
  url: 'https://github.com/ZiggyCreatures/FusionCache/blob/cfe63399fc20/docs/Tagging.md',
};
export const RFC_9111 = {
  title: 'RFC 9111, 4.2: Freshness',
  url: 'https://httpwg.org/specs/rfc9111.html#expiration.model',
};

const WRITES = { unit: 'ratio', setting: 'clients.writeRatio', reach: 'column' } as const;

const writeShare: SituationNumber = {
  ...WRITES,
  id: 'write-share',
  name: 'share of writes',
  from: 0.001,
  to: 0.5,
  default: 0.05,
};
const ttl: SituationNumber = {
  id: 'ttl',
  name: 'TTL',
  unit: 'ms',
  from: 100,
  to: 3_600_000,
  setting: 'apps.ttlMs',
};
const keys: SituationNumber = {
  id: 'keys',
  name: 'number of keys',
  unit: 'count',
  from: 1,
  to: 100_000,
  setting: 'clients.keys',
};

/** Entries of every age occur, and under a deadline each part of its period counts equally. */
const severalTtls: SituationTemplate['run'] = (numbers) => ({
  inputs: [],
  toSec: (Math.max(2, Math.ceil(30_000 / numbers.ttl)) * numbers.ttl) / 1000,
});

const pricesChange: SituationTemplate = {
  id: 'prices-change',
  title: 'Prices change',
  caption: '{write-share} writes; TTL {ttl}; the bus is fast, and loses nothing',
  numbers: [writeShare, ttl, keys],
  ...SHARED,
  run: severalTtls,
  figure: STALE_READS,
  beside: STALENESS,
  expected: {
    ordering: [
      ['event-based', 'tag-based', 'write-update'],
      ['ttl-only', 'absolute-expiry'],
      ['sliding-expiry'],
    ],
    why: 'An entry is stale until the message arrives, which here is before the next read. Without one, it is stale until it expires.',
    source: BACKPLANE,
  },
};

const relatedPages: SituationTemplate = {
  id: 'related-pages',
  title: 'Related pages',
  caption: '{write-share} writes; TTL {ttl}; one user in {related} reads a related page',
  numbers: [
    writeShare,
    ttl,
    {
      id: 'related',
      name: 'users per reader of a related page',
      unit: 'count',
      from: 1,
      to: 50,
      default: 5,
      setting: 'apps.relatedEvery',
      reach: 'column',
    },
    keys,
  ],
  ...SHARED,
  run: severalTtls,
  figure: STALE_READS,
  expected: {
    ordering: [
      ['tag-based'],
      ['event-based', 'write-update'],
      ['ttl-only', 'absolute-expiry'],
      ['sliding-expiry'],
    ],
    why: 'Other pages show the price too. A message for one key leaves them stale until they expire; only a tag reaches them.',
    source: TAGGING,
  },
};

const mostlyReads: SituationTemplate = {
  id: 'mostly-reads',
  title: 'Mostly reads',
  caption: '{write-share} writes; TTL {ttl}; {keys} keys in {tags} tags',
  numbers: [
    writeShare,
    ttl,
    keys,
    { id: 'tags', name: 'number of tags', unit: 'count', from: 1, to: 10_000, setting: 'apps.tags' },
  ],
  ...SHARED,
  run: severalTtls,
  figure: { ...STALE_READS, name: 'reads from the database', metric: 'db.reads' },
  expected: {
    ordering: [
      ['sliding-expiry', 'write-update'],
      ['ttl-only'],
      ['event-based'],
      ['tag-based', 'absolute-expiry'],
    ],
    why: 'Updates and a sliding TTL keep hot keys cached. A tag deletes unchanged keys too. A deadline ends entries before a full TTL.',
    source: UPDATE_OR_INVALIDATE,
  },
};

const mostlyWrites: SituationTemplate = {
  id: 'mostly-writes',
  title: 'Mostly writes',
  caption: '{high-write-share} writes, of {value-size} kB each',
  numbers: [
    {
      id: 'value-size',
      name: 'kilobytes per value',
      unit: 'count',
      from: 1,
      to: 1000,
      default: 10,
      setting: 'clients.requestKb',
      reach: 'column',
    },
    { ...WRITES, id: 'high-write-share', name: 'high share of writes', from: 0.5, to: 1, default: 0.8 },
  ],
  ...SHARED,
  run: () => ({ inputs: [], toSec: 5 }),
  figure: { name: 'kilobytes sent by the bus', better: 'lower', metric: 'bus.passedOnKb', stat: 'count' },
  expected: {
    ordering: [
      ['ttl-only', 'sliding-expiry', 'absolute-expiry'],
      ['event-based', 'tag-based'],
      ['write-update'],
    ],
    why: 'Expiry needs no bus, and an invalidation is small. Write-update sends every value to every server, read or not.',
    source: {
      title: 'JBoss Cache: Invalidation',
      url: 'https://docs.jboss.org/jbosscache/2.1.0.GA/userguide_en/html/ch07s02.html',
    },
  },
};

const scheduledChange: SituationTemplate = {
  id: 'scheduled-change',
  title: 'Bus down, timed change',
  caption: 'Prices change for {change} just before the deadline; TTL {ttl}',
  numbers: [
    { id: 'change', name: 'length of the change', unit: 'ms', from: 100, to: 30_000, default: 500 },
    ttl,
    keys,
  ],
  ...SHARED,
  assumes: 'During the change every request is a write.',
  run: ({ change, ttl: ttlMs }, { setting, warmUpSec }) => {
    const hopsMs = ['clients-lb', 'lb-apps', 'apps-db'].reduce(
      (sum, pair) => sum + setting(`links.${pair}`),
      0,
    );
    // The last write is acknowledged before the deadline, which is a multiple of the TTL since the start of the run.
    const leadMs = Math.ceil(change + 2 * hopsMs + setting('db.writeTimeMs'));
    const deadlineMs = Math.ceil(Math.ceil((1000 * warmUpSec + leadMs) / ttlMs) * ttlMs - 1000 * warmUpSec);
    const startMs = deadlineMs - leadMs;
    return {
      inputs: ['0s crash bus', `${startMs}ms..${startMs + change}ms set clients.writeRatio 1`],
      toSec: (deadlineMs + 2 * ttlMs) / 1000 + 1,
    };
  },
  figure: STALE_READS,
  beside: STALENESS,
  expected: {
    ordering: [
      ['absolute-expiry'],
      ['ttl-only', 'event-based', 'tag-based', 'write-update'],
      ['sliding-expiry'],
    ],
    why: 'Without the bus, only the TTL ends a stale entry, unless reads extend it. The deadline wins only because it follows the change.',
    source: RFC_9111,
  },
};

export const situations: readonly SituationTemplate[] = [
  pricesChange,
  scheduledChange,
  mostlyWrites,
  mostlyReads,
  relatedPages,
];
