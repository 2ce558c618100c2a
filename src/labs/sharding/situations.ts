import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import { lasting, loadNumber, outageNumber } from '../numbers';

export const FAILED = 'app.requests.{failed,rejected,timedOut,dropped}';

export const AZURE = {
  title: 'Azure Architecture Center: Sharding pattern',
  url: 'https://github.com/MicrosoftDocs/architecture-center/blob/0433e52e49d27e7d30deeeceb95ea5da34378ba2/docs/patterns/sharding-content.md',
};

export const HASH_RING = {
  title: 'Holt: Basic Hash Ring',
  url: 'https://github.com/gholt/ring/blob/76a793e37f4c/BASIC_HASH_RING.md',
};

/** The lab has one more machine, which can join. */
const shards: SituationNumber = {
  id: 'shards',
  name: 'number of shards',
  unit: 'count',
  from: 2,
  to: 5,
  setting: 'shards.present',
  reach: 'column',
};

const entryKeys: SituationNumber = {
  id: 'entry-keys',
  name: 'keys per directory entry',
  unit: 'count',
  from: 10,
  to: 1000,
  setting: 'planner.entryKeys',
};

function capacityOf({ setting, present }: ConfiguredSystem): number {
  return (1000 * present('shards').length * setting('shards.workers')) / setting('shards.serviceTimeMs');
}

const ORDERS_MS = 8000;

const sequentialKeys: SituationTemplate = {
  id: 'sequential-keys',
  title: 'Sequential keys',
  caption: 'Orders with increasing numbers need {load} of {shards} shards’ capacity',
  numbers: [
    { ...loadNumber('app.ratePerSec', capacityOf), default: 0.36, reach: 'fault' },
    shards,
    entryKeys,
  ],
  given: ['shards.workers', 'shards.serviceTimeMs', 'shards.queueCapacity', 'router.shardTimeoutMs'],
  run: (numbers, system) => {
    const keys = system.setting('planner.keys');
    const lastRange = Math.floor(keys / numbers.shards);
    const orders = {
      keyOrder: 'loop',
      keys: lastRange,
      firstKey: keys - lastRange,
      writeRatio: 1,
      ratePerSec: Number((numbers.load * capacityOf(system)).toPrecision(4)),
    };
    return {
      inputs: Object.entries(orders).map(([param, value]) => lasting(ORDERS_MS, `set app.${param} ${value}`)),
      toSec: (ORDERS_MS + system.setting('app.timeoutMs')) / 1000,
    };
  },
  figure: { name: 'failed orders', better: 'lower', metric: FAILED, stat: 'count' },
  expected: {
    ordering: [['hash', 'consistent-hash'], ['directory'], ['range']],
    why: 'All new keys fall in the last range. A hash spreads them; in a directory the hot spot moves on with each entry.',
    source: AZURE,
  },
};

const rangeScans: SituationTemplate = {
  id: 'range-scans',
  title: 'Range scans',
  caption: 'Each reads {scan-length} neighbouring keys of {planner.keys}, on {shards} shards',
  numbers: [
    {
      id: 'scan-length',
      name: 'length of a scan',
      unit: 'count',
      from: 2,
      to: 4000,
      setting: 'reports.keysAtOnce',
      reach: 'column',
    },
    shards,
    entryKeys,
  ],
  run: (numbers, { setting }) => ({
    // A scan begins so early that all its keys exist.
    knobs: { 'reports.keys': Math.max(1, setting('planner.keys') - numbers['scan-length']) },
    inputs: ['0s set reports.ratePerSec 10'],
    toSec: 5,
  }),
  figure: { name: 'number of shards per scan', better: 'lower', metric: 'router.shardsAScan', stat: 'mean' },
  expected: {
    ordering: [['range'], ['directory'], ['hash', 'consistent-hash']],
    why: 'Ranges keep neighbours together, and a directory those of one entry. After hashing, a scan must query every shard.',
    source: AZURE,
  },
};

/** Twice the time to move all rows, one batch after the other, and to hand keys over between all pairs of shards. */
function migrationSec({ setting, present }: ConfiguredSystem): number {
  const shards = present('shards').length;
  const [rows, moves] = [setting('planner.keys'), shards * shards];
  // A batch is read at one shard and written at another, and a handover takes about as long as three batches.
  const batches = rows / setting('planner.batchRows') + 3 * moves;
  return (
    (2 * (batches * 4 * setting('links.planner-shards') + rows * 2 * setting('shards.copyTimeMs'))) / 1000
  );
}

const newShard: SituationTemplate = {
  id: 'new-shard',
  title: 'Adding a shard',
  caption: '{shards} shards with {planner.keys} rows get one more',
  numbers: [
    shards,
    {
      id: 'virtual-nodes',
      name: 'number of virtual nodes',
      unit: 'count',
      from: 1,
      to: 1000,
      setting: 'planner.virtualNodes',
    },
    // A directory moves whole entries, and with few of them the figure would show how their number is rounded.
    { ...entryKeys, default: 10 },
  ],
  given: ['planner.rebalances'],
  run: (_, system) => {
    const joining = system.absent('shards').slice(0, 1);
    return {
      inputs: joining.map((id) => `0s join ${id}`),
      toSec: migrationSec(system),
      ...(joining.length === 0 && {
        obstacle: 'All shards are present, so none can join: lower their number.',
      }),
    };
  },
  figure: { name: 'rows moved', better: 'lower', metric: 'planner.rowsMoved', stat: 'count' },
  expected: {
    ordering: [['range', 'directory', 'consistent-hash'], ['hash']],
    why: 'Modulo 5 gives four of five keys another shard. The others move only the share of the new shard, about a fifth.',
    source: HASH_RING,
  },
};

const mapOutage: SituationTemplate = {
  id: 'map-outage',
  title: 'Lookup service is down',
  caption: 'The server of the shard map is down for {outage}, at {traffic}',
  numbers: [
    outageNumber(5000),
    { id: 'traffic', name: 'traffic', unit: 'perSec', from: 1, to: 400, setting: 'app.ratePerSec' },
  ],
  given: ['router.shardTimeoutMs', 'router.tries'],
  assumes: 'With a directory, the router caches no entry.',
  run: ({ outage }, { setting }) => ({
    inputs: [lasting(outage, 'crash planner')],
    toSec: (outage + setting('app.timeoutMs')) / 1000,
  }),
  figure: { name: 'failed requests', better: 'lower', metric: FAILED, stat: 'count' },
  expected: {
    ordering: [['range', 'hash', 'consistent-hash'], ['directory']],
    why: 'An uncached directory is asked on every request. The router holds the small map of ranges, or computes a hash.',
    source: {
      title: 'OneUptime: How to Create Directory-Based Sharding',
      url: 'https://oneuptime.com/blog/post/2026-01-30-directory-based-sharding/view',
    },
  },
};

export const situations: readonly SituationTemplate[] = [sequentialKeys, rangeScans, newShard, mapOutage];
