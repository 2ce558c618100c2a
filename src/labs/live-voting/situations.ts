import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';
import { outageNumber } from '../numbers';

export const STORM = {
  title: 'Apache Storm: Common topology patterns',
  url: 'https://github.com/apache/storm/blob/73da988d9ac3/docs/Common-patterns.md',
};
const KAFKA = {
  title: 'Kafka Streams: Architecture',
  url: 'https://github.com/apache/kafka/blob/3.8.0/docs/streams/architecture.html',
};

const TRAFFIC = { unit: 'perSec', from: 10, to: 1000, setting: 'voters.ratePerSec' } as const;

const partitions: SituationNumber = {
  id: 'partitions',
  name: 'number of partitions',
  unit: 'count',
  from: 2,
  to: 12,
  default: 3,
  setting: 'log-controller.partitions',
};

const FAVOURITE = 'With the lab’s key skew, the favourite gets three of five votes.';

/** A poll with repeats lasts a second for so many voters, so that more of them do not overload the tallies. */
const VOTERS_PER_SEC = 5;

export const situations: readonly SituationTemplate[] = [
  {
    id: 'spike',
    title: 'Spike with a favourite',
    caption:
      '{spike-rate} for {spike-length}, some repeats; {partitions} partitions; each counts {tally-rate}',
    numbers: [
      { ...TRAFFIC, id: 'spike-rate', name: 'traffic in the spike', from: 20, default: 250, reach: 'fault' },
      { id: 'spike-length', name: 'length of the spike', unit: 'ms', from: 1000, to: 300_000, default: 8000 },
      partitions,
      { ...TRAFFIC, id: 'tally-rate', name: 'tally throughput', setting: 'tallies.votesPerSec' },
    ],
    given: ['voters.keys', 'voters.keySkew'],
    assumes: `${FAVOURITE} Each partition has a consumer of its own. Votes on their way to the store count too.`,
    run: (numbers) => ({
      inputs: [`0s set voters.ratePerSec ${numbers['spike-rate']}`],
      toSec: numbers['spike-length'] / 1000,
    }),
    figure: { name: 'votes still waiting at its end', better: 'lower', metric: 'votesWaiting', stat: 'last' },
    expected: {
      ordering: [['by-voter'], ['by-option'], ['one-partition']],
      why: 'Voters spread evenly over three tallies. The favourite makes a hot partition, and one partition has only one tally.',
      source: STORM,
    },
  },
  {
    id: 'repeat-votes',
    title: 'People vote again',
    caption: '{voters} people vote {votes-each} each on average',
    numbers: [
      {
        id: 'votes-each',
        name: 'votes per voter',
        unit: 'factor',
        from: 0.2,
        to: 10,
        default: 2,
        setting: 'voters.ratePerSec',
        scale: () => VOTERS_PER_SEC,
        reach: 'column',
      },
      {
        id: 'voters',
        name: 'number of voters',
        unit: 'count',
        from: 10,
        to: 3000,
        default: 100,
        setting: 'voters.clients',
        reach: 'fault',
      },
      partitions,
    ],
    given: ['voters.keys', 'voters.keySkew'],
    assumes: 'Each vote is for an option drawn anew, whatever its voter chose before.',
    run: ({ voters }) => ({ inputs: [`0s set voters.clients ${voters}`], toSec: voters / VOTERS_PER_SEC }),
    figure: {
      name: 'counted votes that are repeats',
      better: 'lower',
      metric: '*.extraVotes',
      per: '*.counted',
      stat: 'count',
      unit: 'ratio',
    },
    expected: {
      ordering: [['one-partition', 'by-voter'], ['by-option']],
      why: 'A tally knows only the voters in its own partition. Keyed by option, a vote for another option can reach another tally.',
      source: KAFKA,
    },
  },
  {
    id: 'totals',
    title: 'Reading the totals',
    caption: 'The display adds up {partitions} partitions; a few people vote twice',
    numbers: [partitions],
    // Enough votes that a rare option reaches most partitions too.
    knobs: { 'voters.ratePerSec': 50 },
    run: () => ({ inputs: [], toSec: 2 }),
    figure: {
      name: 'partial counts merged per total',
      better: 'lower',
      metric: 'display.partialCounts',
      per: 'display.totals',
      stat: 'count',
    },
    expected: {
      ordering: [['one-partition', 'by-option'], ['by-voter']],
      why: 'Keyed by voter, every tally has a part of every total, and a second stage adds them. Otherwise one tally has the whole count.',
      source: STORM,
    },
  },
  {
    id: 'tally-crash',
    title: 'Busiest tally crashes',
    caption: 'It is down for {outage}; votes at {vote-rate}; {partitions} partitions',
    numbers: [
      { ...outageNumber(10_000), from: 1000 },
      { ...TRAFFIC, id: 'vote-rate', name: 'traffic', reach: 'column' },
      partitions,
    ],
    given: ['tallies.servers', 'voters.keySkew'],
    assumes: `${FAVOURITE} No tally takes over the partitions of another.`,
    run: ({ outage }) => ({ inputs: ['0s crash tally0'], toSec: outage / 1000 }),
    figure: { name: 'votes not counted yet', better: 'lower', metric: 'votesWaiting', stat: 'last' },
    expected: {
      ordering: [['by-voter'], ['by-option'], ['one-partition']],
      why: 'Only the crashed tally’s partition waits: a third of the voters, the votes for the favourite, or all votes.',
      source: KAFKA,
    },
  },
];
