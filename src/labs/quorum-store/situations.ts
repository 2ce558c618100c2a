import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';
import { lasting, outageNumber } from '../numbers';

export const RIAK = {
  title: 'Riak KV: Replication Properties',
  url: 'https://github.com/basho/basho_docs/blob/6409dd9c93b0/content/riak/kv/2.2.3/developing/app-guide/replication-properties.md',
};

/** It separates s3 from s1 and s5, the other replicas of the lesson's only key. Clients reach both sides. */
export const PARTITION = 'partition s2,s3 | s1,s4,s5';

/** The servers that store the lesson's key, in the order of the ring. The fifth, s4, coordinates. */
const REPLICAS = ['s1', 's3', 's5', 's2'];

function writeShare(share: number): SituationNumber {
  return {
    id: 'write-share',
    name: 'share of writes',
    unit: 'ratio',
    from: 0,
    to: 1,
    default: share,
    setting: 'clients.writeRatio',
    reach: 'column',
  };
}

const replicas: SituationNumber = {
  id: 'replicas',
  name: 'replication factor',
  unit: 'count',
  from: 1,
  to: 5,
  setting: 'nodes.replicas',
};

const distance: SituationNumber = {
  id: 'replica-distance',
  name: 'round trip between replicas',
  unit: 'ms',
  from: 0.1,
  to: 300,
  setting: 'links.nodes-nodes',
  scale: () => 0.5,
  reach: 'column',
};

/** Long enough for several requests of each user, even if each waits for a timeout. */
function severalRequestsSec({ setting }: ConfiguredSystem): number {
  const timeoutMs = Math.min(setting('nodes.replicaTimeoutMs'), setting('clients.timeoutMs'));
  return (10 * (timeoutMs + setting('clients.thinkTimeMs'))) / 1000;
}

const FAILED_REQUESTS: MetricFigure = {
  name: 'failed requests',
  better: 'lower',
  metric: 'c*.{failed,unknown}',
  per: 'c*.{answered,failed,unknown}',
  stat: 'count',
  unit: 'ratio',
};

const healthyReads: SituationTemplate = {
  id: 'healthy-reads',
  title: 'Healthy',
  caption: '{write-share} writes; replicas {replica-distance} apart, round trip',
  numbers: [writeShare(0), distance, replicas],
  distances: 'real',
  given: ['nodes.writeTimeMs', 'links.latencyCv'],
  assumes: 'Users call any of five servers, which may be a replica itself.',
  run: (_, system) => ({ inputs: [], toSec: severalRequestsSec(system) }),
  figure: { name: 'mean latency', better: 'lower', metric: 'c*.tookMs', stat: 'mean', unit: 'ms' },
  expected: {
    ordering: [['one', 'write-all-read-one'], ['quorum', 'sloppy-quorum'], ['all']],
    why: 'A read waits for the fastest replica, for the second fastest, or for the slowest.',
    source: RIAK,
  },
};

const replicaCrashes: SituationTemplate = {
  id: 'replica-crashes',
  title: 'A replica crashes',
  caption: 'Replication factor {replicas}; {write-share} of requests are writes',
  numbers: [writeShare(0.4), replicas],
  // A request to a crashed coordinator would time out at every level.
  knobs: { 'clients.to': 's4' },
  assumes: 'Users call a server that stays up.',
  run: (numbers, system) => ({
    inputs: ['0s crash $victim'],
    victims: REPLICAS.slice(0, numbers.replicas),
    toSec: severalRequestsSec(system),
  }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [['one', 'quorum', 'sloppy-quorum'], ['write-all-read-one'], ['all']],
    why: 'Two replicas are still a quorum. Every request that waits for all three fails: the writes, or the reads too.',
    source: RIAK,
  },
};

const partition: SituationTemplate = {
  id: 'partition',
  title: 'Partition',
  caption: 'Servers split two to three; replication factor {replicas}; {write-share} writes',
  numbers: [replicas, writeShare(1)],
  // With many keys, a side has none, one, two or all of a key's replicas.
  knobs: { 'clients.keys': 20 },
  assumes: 'Users call both sides.',
  run: (_, system) => ({ inputs: [`0s ${PARTITION}`], toSec: severalRequestsSec(system) }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [['sloppy-quorum'], ['one'], ['quorum'], ['all', 'write-all-read-one']],
    why: 'A side takes a write only if it has enough of the key’s replicas. With a sloppy quorum, any two servers will do.',
    source: RIAK,
  },
};

/**
 * The partition ends within the run, so that ALL serves reads too, and its share is not one of nothing. It lasts for some
 * hundred reads: stale ones come in streaks, so the share of a short partition scatters widely.
 */
const healedPartition: SituationTemplate = {
  id: 'partition-heals',
  title: 'Partition that heals',
  caption: 'Servers split two to three for {outage}; {write-share} writes',
  numbers: [replicas, outageNumber(20_000), writeShare(0.4)],
  given: ['clients.keys'],
  assumes:
    'Users call both sides. The measurement goes on for a few requests of each user after the partition.',
  run: ({ outage }, system) => ({
    inputs: [lasting(outage, PARTITION)],
    toSec: outage / 1000 + 0.4 * severalRequestsSec(system),
  }),
  figure: {
    name: 'stale reads',
    better: 'lower',
    metric: 'c*.outdatedReads',
    per: 'c*.reads',
    stat: 'count',
    unit: 'ratio',
  },
  beside: { name: 'failed:', none: 'no data', better: 'lower', signal: 'errorRate' },
  expected: {
    ordering: [
      ['quorum', 'all', 'write-all-read-one'],
      ['one', 'sloppy-quorum'],
    ],
    why: 'Only R + W > N without stand-ins meets every acknowledged write. A failed write stays on some replicas, so reads can still differ.',
    source: RIAK,
  },
};

export const situations: readonly SituationTemplate[] = [
  healthyReads,
  replicaCrashes,
  partition,
  healedPartition,
];
