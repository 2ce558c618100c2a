import type { ConfiguredSystem, SituationTemplate } from '../../scenario/lab/situation-template';

export const AZURE = {
  title: 'Azure Architecture Center: Understand data models',
  url: 'https://github.com/MicrosoftDocs/architecture-center/blob/53d151d98ca72e563e1f7babf9f8d825429992ba/docs/data-guide/technology-choices/understand-data-store-models.md',
};

const KLEPPMANN = {
  title: 'Kleppmann: Designing Data-Intensive Applications, chapter 2 (a reader’s notes)',
  url: 'https://github.com/keyvanakbary/learning-notes/blob/ce15cdc2f516/books/designing-data-intensive-applications.md',
};

/** More load than any database can serve, so that throughput is capacity. */
export const SATURATED = { 'shards.workers': 1, 'app.users': 30, 'app.thinkTimeMs': 0 };

export const DATABASES = ['relational', 'document', 'key-value', 'wide-column', 'graph', 'search'];
export const SHARD_CRASH = ['0s crash shard2'];
export const TEXT_SEARCH = ['0s set app.workload text'];

const GIVEN = ['shards.serviceTimeMs', 'shards.rowTimeMs', 'shards.pageTimeMs', 'shards.workers'];

/** The initial posts, divided by the shards. */
const POSTS_PER_SHARD = 1000;

/** Transfers and friends of friends belong to this workload. */
function onRecords({ choice }: ConfiguredSystem): string[] {
  return choice('app.workload') === 'records' ? [] : ['0s set app.workload records'];
}

/** The time in which the users begin so many tasks. */
function tasksSec(tasks: number, { setting }: ConfiguredSystem): number {
  return Math.max(3, (tasks * setting('app.thinkTimeMs')) / 1000 / setting('app.users'));
}

const byKey: SituationTemplate = {
  id: 'by-key',
  title: 'Access by key',
  caption: 'Peak load on whole records; {write-share} are writes',
  numbers: [
    { id: 'write-share', name: 'share of writes', unit: 'ratio', from: 0, to: 1, setting: 'app.writeRatio' },
    { id: 'page-time', name: 'time per page', unit: 'ms', from: 0, to: 5, setting: 'shards.pageTimeMs' },
    {
      id: 'workers',
      name: 'workers per shard',
      unit: 'count',
      from: 1,
      to: 32,
      default: 1,
      setting: 'shards.workers',
      reach: 'column',
    },
  ],
  // On slowed links the users would spend their time on the way, and leave the shards idle.
  distances: 'real',
  given: GIVEN,
  assumes: 'Users send without a pause, and are enough to keep the shards busy.',
  run: ({ workers }, { setting }) => ({
    inputs: ['app.workload keys', `app.users ${24 + 6 * workers}`, 'app.thinkTimeMs 0'].map(
      (change) => `0s set ${change}`,
    ),
    // Users first end the pause that they are in.
    toSec: Math.max(4, (3 * setting('app.thinkTimeMs')) / 1000),
  }),
  figure: { name: 'throughput', better: 'higher', signal: 'throughput' },
  expected: {
    ordering: [['key-value', 'wide-column'], ['document'], ['relational', 'search'], ['graph']],
    why: 'Key-value and wide-column touch one record. The others also update indexes, several tables, or edges on other shards.',
    source: AZURE,
  },
};

const transactions: SituationTemplate = {
  id: 'transactions',
  title: 'Transactions',
  caption: 'A shard crashes during money transfers',
  numbers: [],
  run: (_, system) => ({
    inputs: [...onRecords(system), ...SHARD_CRASH],
    toSec: tasksSec(120, system) + (2 * system.setting('databases.timeoutMs')) / 1000,
  }),
  isTotalOutage: true,
  figure: {
    name: 'transfers left half done',
    better: 'lower',
    metric: 'app.halfTransfers',
    per: 'app.transfers',
    unit: 'ratio',
    stat: 'count',
  },
  expected: {
    ordering: [
      ['relational', 'document', 'graph'],
      ['key-value', 'wide-column', 'search'],
    ],
    why: 'A transaction applies the debit and the credit, or neither. With two single writes, the debit stays when the credit fails.',
    differs: 'The source makes only one document atomic; this document store has transactions, like MongoDB.',
    source: AZURE,
  },
};

/** It counts round trips, since a nearby latency would only show the lab's estimates for pages and rows. */
const relationships: SituationTemplate = {
  id: 'relationships',
  title: 'Links and ranges',
  caption: 'Friends of friends, or newest orders; Document has no join here',
  numbers: [],
  assumes:
    'This document database has no joins; MongoDB has them with $lookup. This key-value store has no sorted keys. A person has twenty friends, and twenty orders are read. Both tasks are equally frequent, and a multi-get reads all keys at once.',
  run: (_, system) => ({ inputs: onRecords(system), toSec: tasksSec(120, system) }),
  figure: {
    name: 'mean round trips',
    better: 'lower',
    metric: 'app.{friendsTrips,ordersTrips}',
    stat: 'mean',
  },
  beside: {
    name: 'lookups:',
    none: 'no task succeeds',
    better: 'lower',
    metric: 'app.lookups',
    stat: 'mean',
  },
  expected: {
    ordering: [['relational', 'graph'], ['document', 'wide-column', 'search'], ['key-value']],
    why: 'A join looks up each friend; a graph follows edges. The rest ask once per hop. Key-value cannot sort, so orders take two trips.',
    source: KLEPPMANN,
  },
};

const byField: SituationTemplate = {
  id: 'by-field',
  title: 'Non-key query',
  caption: 'Find the twenty people of a city among a thousand',
  numbers: [],
  assumes:
    'Each database that has secondary indexes has one for the city. The app keeps no list or table of its own for this query.',
  run: (_, system) => ({
    inputs: ['0s set app.workload fields', '0s set app.writeRatio 0'],
    toSec: tasksSec(50, system),
  }),
  figure: { name: 'number of profiles read', better: 'lower', metric: 'app.cityProfiles', stat: 'mean' },
  expected: {
    ordering: [
      ['relational', 'document', 'graph', 'search'],
      ['key-value', 'wide-column'],
    ],
    why: 'An index on the field finds just the matches. A store that knows only its keys scans all, until you redesign its data.',
    differs: 'The source gives wide-column stores limited secondary indexes; this one has none.',
    source: AZURE,
  },
};

const textSearch: SituationTemplate = {
  id: 'text-search',
  title: 'Full-text search',
  caption: 'Just after a post; only Search has a text index; a scan takes {scan}',
  numbers: [
    {
      id: 'scan',
      name: 'time to scan a shard',
      unit: 'ms',
      from: 1,
      to: 5000,
      setting: 'shards.rowTimeMs',
      scale: () => 1 / POSTS_PER_SHARD,
      reach: 'column',
    },
  ],
  distances: 'real',
  // Fewer users than a shard has workers, so that long scans do not queue.
  knobs: { 'app.users': 12 },
  given: GIVEN,
  assumes: 'One post in eleven has the word, and the index reads only those. Timeouts grow with the scan.',
  run: ({ scan }, system) => {
    const timeoutMs = 10 * scan;
    const hasty = ['app', ...DATABASES].filter((id) => system.setting(`${id}.timeoutMs`) < timeoutMs);
    return {
      inputs: TEXT_SEARCH,
      knobs: Object.fromEntries(hasty.map((id) => [`${id}.timeoutMs`, timeoutMs])),
      toSec: tasksSec(50, system) + (12 * scan) / 1000,
    };
  },
  figure: { name: 'mean latency', better: 'lower', metric: 'app.searchMs', unit: 'ms', stat: 'mean' },
  beside: {
    name: 'post missed:',
    none: 'no data',
    better: 'lower',
    metric: 'app.missedPosts',
    per: 'app.requests.completed',
    unit: 'ratio',
    stat: 'count',
  },
  expected: {
    ordering: [['search'], ['relational', 'document', 'wide-column', 'graph'], ['key-value']],
    why: 'An inverted index reads only matches, but lacks the newest posts. The others scan; key-value sends every post to the app.',
    source: AZURE,
  },
};

export const situations: readonly SituationTemplate[] = [
  byKey,
  byField,
  transactions,
  relationships,
  textSearch,
];
