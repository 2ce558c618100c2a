/** Faults and figures name the nodes of AP. Their roles carry them to the other stores. */
import type {
  ConfiguredSystem,
  SituationNumber,
  SituationRun,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';
import { lasting, outageNumber } from '../numbers';

export const TAKADA = {
  title: 'Takada: Distributed Systems for Fun and Profit, chapter 2',
  url: 'https://github.com/mixu/distsysbook/blob/4c86e54b1e60/input/2_abstractions.md',
};

const ISOLATE_NORTH = 'partition north-ap,ap1 | ap2,ap3,south-ap';

const FAILED_REQUESTS: MetricFigure = {
  name: 'failed requests',
  better: 'lower',
  metric: '{north-ap,south-ap}.{failed,unknown}',
  per: '{north-ap,south-ap}.{answered,failed,unknown}',
  stat: 'count',
  unit: 'ratio',
};

/** Each side has as many users as the setting says, until the fault divides them anew. */
function usersIn({ setting }: ConfiguredSystem): number {
  return Math.max(1, 2 * setting('south-ap.sessions'));
}

const cutOffUsers: SituationNumber = {
  id: 'cut-off-users',
  name: 'share of users cut off',
  unit: 'ratio',
  from: 0.05,
  to: 0.95,
  default: 0.5,
  setting: 'north-ap.sessions',
  scale: usersIn,
  reach: 'fault',
};

const writeShare: SituationNumber = {
  id: 'write-share',
  name: 'share of writes',
  unit: 'ratio',
  from: 0.01,
  to: 0.9,
  setting: 'clients.writeRatio',
};

const keys: SituationNumber = {
  id: 'keys',
  name: 'number of keys',
  unit: 'count',
  from: 1,
  to: 1000,
  default: 20,
  setting: 'clients.keys',
  reach: 'column',
};

const distance: SituationNumber = {
  id: 'replica-distance',
  name: 'round trip between north and south',
  unit: 'ms',
  from: 0.5,
  to: 300,
  setting: 'links.ap1-ap2',
  scale: () => 0.5,
  reach: 'column',
};

/** A user sends a request once its last one must have ended. */
function roundSec({ setting }: ConfiguredSystem): number {
  return (setting('clients.timeoutMs') + setting('clients.thinkTimeMs')) / 1000;
}

function partitionAndHeal(outageMs: number, system: ConfiguredSystem): SituationRun {
  return { inputs: [lasting(outageMs, ISOLATE_NORTH)], toSec: outageMs / 1000 + 4 * roundSec(system) };
}

const partition: SituationTemplate = {
  id: 'partition',
  title: 'Partition',
  caption: 'One of three replicas is cut off, with {cut-off-users} of the users',
  numbers: [cutOffUsers, writeShare],
  knobs: { 'clients.sessions': 10 },
  run: (numbers, system) => {
    const north = Math.round(numbers['cut-off-users'] * usersIn(system));
    return {
      inputs: [
        `0s set north-ap.sessions ${north}`,
        `0s set south-ap.sessions ${usersIn(system) - north}`,
        `0s ${ISOLATE_NORTH}`,
      ],
      toSec: 10 * roundSec(system),
    };
  },
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [['ap'], ['cp'], ['ca']],
    why: 'AP serves both sides. CP serves only the side with a majority. CA needs every replica, so it serves neither.',
    source: TAKADA,
  },
};

/** The partition ends within the run, so that CA serves reads too, and its share is not one of nothing. */
const healedPartition: SituationTemplate = {
  id: 'partition-heals',
  title: 'Partition that heals',
  caption: 'North is cut off for {outage}; {write-share} of requests are writes',
  numbers: [outageNumber(12_000), writeShare],
  given: ['clients.keys'],
  assumes: 'The measurement goes on for a few requests of each user after the partition.',
  run: ({ outage }, system) => partitionAndHeal(outage, system),
  figure: {
    name: 'stale reads',
    better: 'lower',
    metric: '{north-ap,south-ap}.outdatedReads',
    per: '{north-ap,south-ap}.reads',
    stat: 'count',
    unit: 'ratio',
  },
  expected: {
    ordering: [['cp', 'ca'], ['ap']],
    why: 'Each side of AP misses the other’s writes. CP and CA reject a read rather than return an old value.',
    source: TAKADA,
  },
};

const conflicts: SituationTemplate = {
  id: 'conflicts',
  title: 'Both sides write',
  caption: 'They share {keys} keys, and are partitioned for {outage}',
  numbers: [outageNumber(12_000), keys, writeShare],
  knobs: { 'clients.sessions': 10 },
  assumes: 'AP resolves a conflict by keeping the later write, so the other side’s write is lost.',
  run: ({ outage }, system) => ({
    ...partitionAndHeal(outage, system),
    obstacle:
      system.choice('ap.conflicts') === 'vectorClocks' && system.setting('ap.settlesConflicts')
        ? undefined
        : 'AP counts only the conflicts that it resolves. Choose vector clocks, and turn on Resolve conflicts.',
  }),
  figure: { name: 'write conflicts', better: 'lower', metric: '{ap1,ap2,ap3}.conflicts', stat: 'count' },
  expected: {
    ordering: [['cp', 'ca'], ['ap']],
    why: 'AP accepts writes of a key on both sides, and must reconcile them later. CA rejects writes instead, and CP those of the minority.',
    source: TAKADA,
  },
};

const replicaCrashes: SituationTemplate = {
  id: 'replica-crashes',
  title: 'A replica crashes',
  caption: 'No partition; users call the other two',
  numbers: [],
  run: (_, system) => ({ inputs: ['0s crash ap3'], toSec: 10 * roundSec(system) }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [['ap', 'cp'], ['ca']],
    why: 'Two of three replicas are still a majority. CA needs every replica, so it stops.',
    source: TAKADA,
  },
};

const healthy: SituationTemplate = {
  id: 'healthy',
  title: 'Healthy',
  caption: 'North and south are {replica-distance} apart, round trip',
  numbers: [distance, writeShare],
  distances: 'real',
  given: ['ap.writeTimeMs'],
  assumes: 'One replica is in the north and two are in the south. Each side has half of the users.',
  run: (_, system) => ({
    inputs: [],
    knobs: Object.fromEntries(
      ['ap', 'cp', 'ca'].flatMap((store) =>
        [2, 3].map((south) => [`links.${store}1-${store}${south}`, system.setting('links.ap1-ap2')]),
      ),
    ),
    toSec: 10 * roundSec(system),
  }),
  figure: {
    name: 'mean latency',
    better: 'lower',
    metric: '{north-ap,south-ap}.tookMs',
    stat: 'mean',
    unit: 'ms',
  },
  expected: {
    ordering: [['ap'], ['cp'], ['ca']],
    why: 'Consistency costs latency even without a partition: AP responds locally, CP waits for the nearest replica, CA for the farthest.',
    source: TAKADA,
  },
};

export const situations: readonly SituationTemplate[] = [
  partition,
  healedPartition,
  conflicts,
  replicaCrashes,
  healthy,
];
