/** The cases that run in a process of Node and in a worker of a browser. */
import { checkerMs } from './checker-case';
import { lruOurs, lruPeer, raceSec } from './eviction-case';
import { holdKinds, mm1Bare, mm1Stack } from './kernel-cases';
import { partitionedLog } from './log-case';
import { paxosSearch } from './paxos-case';
import { raftSearch, raftWhole } from './raft-case';
import { rebuildSec } from './projection-case';
import { holdOurs, holdTinyqueue, resetsObjectHeap, resetsOurs } from './queue-cases';
import { ringLookups } from './ring-case';
import { slowestSeek } from './seek-case';
import { shardSplit } from './shard-case';
import { wholeSweep } from './sweep-case';
import { retryStorm } from './storm-case';
import { zabElections } from './zab-case';

/**
 * The cases by name. Units: millions of operations per second, milliseconds for `seek` and `checker`, simulated
 * seconds per second for `partitioned-log`, `retry-storm` and `shard-split`, or seconds for `sweep`, `evictions` and
 * `rebuild`.
 */
export const cases: Readonly<Record<string, () => number | Promise<number>>> = {
  checker: checkerMs,
  evictions: raceSec,
  'hold-1000': () => holdOurs(1_000),
  'hold-1000-tinyqueue': () => holdTinyqueue(1_000),
  'hold-100000': () => holdOurs(100_000),
  'hold-100000-tinyqueue': () => holdTinyqueue(100_000),
  'kinds-1000': holdKinds,
  lru: lruOurs,
  'lru-peer': lruPeer,
  'mm1-bare': mm1Bare,
  'mm1-stack': mm1Stack,
  'partitioned-log': partitionedLog,
  resets: resetsOurs,
  'resets-heap': resetsObjectHeap,
  'paxos-search': paxosSearch,
  'raft-search': raftSearch,
  'raft-whole': raftWhole,
  'zab-elections': zabElections,
  rebuild: rebuildSec,
  'retry-storm': retryStorm,
  'ring-lookup': ringLookups,
  seek: slowestSeek,
  'shard-split': shardSplit,
  sweep: wholeSweep,
};
