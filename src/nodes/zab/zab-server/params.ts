import { int, onOff, real, ref, US_PER_MS, type ParamsOf } from '../../../kernel/index';
import type { ZabSettings } from '../../../patterns/zab/index';

export const zabServerParams = {
  group: ref({
    title: 'Cluster',
    help: 'The group of servers in the cluster. Its members are the servers that are present at the start.',
    restarts: true,
    meet: true,
  }),
  tickMs: int({
    title: 'Tick time',
    help: 'The unit of the time limits. The leader pings each follower at least this often.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 200,
    low: 'a new leader would give up before its followers can respond.',
    high: 'a dead leader would be detected only after minutes.',
    logScale: true,
  }),
  pingsPerTick: int({
    title: 'Pings per tick',
    help: 'How many times the leader pings each follower in one tick. ZooKeeper does it twice.',
    unit: 'pings',
    min: 1,
    max: 10,
    default: 1,
    high: 'more pings do not shorten the sync limit.',
  }),
  silentTicks: int({
    title: 'Sync limit',
    help: 'After this many ticks without a message, leader and follower consider each other dead. A new leader has twice as long for discovery and synchronization.',
    unit: 'ticks',
    min: 2,
    max: 100,
    default: 5,
    low: 'every ping would come too late.',
    high: 'a dead leader would be detected only after minutes.',
  }),
  settleMs: int({
    title: 'Election finalize wait',
    help: 'When a majority agrees on a leader, a server waits this long before it decides.',
    unit: 'ms',
    min: 1,
    max: 10_000,
    default: 200,
    low: 'servers would decide before the best vote has reached them.',
    high: 'every election would be an outage.',
    logScale: true,
  }),
  keepsEpoch: onOff({
    title: 'The leader keeps its epoch',
    help: 'On: a server that has accepted a later epoch cannot join, as in ZooKeeper. Off: the leader steps down for it.',
    default: false,
  }),
  diskMs: real({
    title: 'Disk write latency',
    help: 'How long one write to the disk takes. A crash loses the writes that are not finished.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 0,
    high: 'a new leader would not finish synchronization in time.',
  }),
  keptChanges: int({
    title: 'Transactions kept in the log',
    help: 'Older transactions go into a snapshot. A follower that needs them gets the whole snapshot.',
    unit: 'transactions',
    min: 1,
    max: 5000,
    default: 500,
    low: 'every follower that was away would need a snapshot.',
    logScale: true,
  }),
  counterBits: int({
    title: 'Bits of the zxid counter',
    help: 'The size of the counter in a zxid. When it overflows, the leader steps down, and a new epoch begins.',
    unit: 'bits',
    min: 1,
    max: 32,
    default: 32,
    low: 'there would be an election after every write.',
  }),
  acksEarly: onOff({
    title: 'Acknowledge the leader early',
    help: 'A follower acknowledges a new leader before the history of that leader is on its disk.',
    default: false,
    breaks: 'a committed transaction may be on one disk only, and can be lost',
  }),
  writesEpochFirst: onOff({
    title: 'Write the epoch first',
    help: 'A follower writes the epoch of a new leader to its disk before the history of that leader.',
    default: false,
    breaks: 'after a crash between the two writes, a stale history can win an election',
  }),
  ignoresGaps: onOff({
    title: 'Ignore gaps',
    help: 'A server continues when a message of its connection is missing.',
    default: false,
    breaks: 'the log of a follower can have a hole for ever',
  }),
  ignoresSeen: onOff({
    title: 'Serve every client',
    help: 'A server also serves a client that has seen newer transactions than the server has.',
    default: false,
    breaks: 'a client that moves to another server can read an older value than before',
  }),
};

type ZabParams = ParamsOf<typeof zabServerParams>;

export function zabSettings(params: ZabParams): ZabSettings {
  const { silentTicks, keptChanges, counterBits, acksEarly, writesEpochFirst, ignoresGaps, ignoresSeen } =
    params;
  return {
    $shared: true,
    tickUs: params.tickMs * US_PER_MS,
    settleUs: params.settleMs * US_PER_MS,
    pingsPerTick: params.pingsPerTick,
    keepsEpoch: params.keepsEpoch,
    silentTicks,
    keptChanges,
    counterBits,
    acksEarly,
    writesEpochFirst,
    ignoresGaps,
    ignoresSeen,
  };
}
