import type { Variant, Variants } from '../../scenario/lab/variants';
import { RIAK, situations } from './situations';

const CASSANDRA = {
  title: 'DataStax: How is the consistency level configured?',
  url: 'https://docs.datastax.com/en/cassandra-oss/2.2/cassandra/dml/dmlConfigConsistency.html',
};

const TAKADA = {
  title: 'Takada: Distributed Systems for Fun and Profit, chapter 5',
  url: 'https://github.com/mixu/distsysbook/blob/4c86e54b1e60/input/5_eventual.md',
};

/** What a level gives up if its reads and writes need not meet. */
const WITHOUT_OVERLAP = ['linearizable', 'no-stale-quorum-read'];

/** A strict quorum: hints may be stored, but only replicas count. */
function strict(read: string, write: string): Pick<Variant, 'knobs' | 'when' | 'code'> {
  const knobs = { 'nodes.readLevel': read, 'nodes.writeLevel': write };
  return {
    knobs,
    when: { ...knobs, 'nodes.handoff': ['off', 'hints'] },
    code: ['quorumSize', 'checkQuorum'],
  };
}

export const one: Variant = {
  ...strict('one', 'one'),
  id: 'one',
  title: 'ONE',
  summary: 'A read or a write waits for one replica, which need not be the same for both.',
  brief: 'Waits for one replica.',
  chooseWhen: { says: 'latency matters more than fresh reads', source: RIAK },
  waives: WITHOUT_OVERLAP,
  keywords: ['consistency level ONE'],
};

export const quorum: Variant = {
  ...strict('quorum', 'quorum'),
  id: 'quorum',
  title: 'QUORUM',
  summary: 'Reads and writes wait for a majority of the replicas, and any two majorities overlap.',
  brief: 'Waits for a majority.',
  chooseWhen: { says: 'reads must be fresh, and a node may fail', source: CASSANDRA },
  keywords: ['consistency level QUORUM', 'strict quorum'],
};

const all: Variant = {
  ...strict('all', 'all'),
  id: 'all',
  title: 'ALL',
  summary: 'Reads and writes wait for every replica, and fail if one is unreachable.',
  brief: 'Waits for all replicas.',
  exception: { kind: 'baseline', says: 'QUORUM is as fresh, and survives a crash.' },
  keywords: ['consistency level ALL'],
};

const writeAll: Variant = {
  ...strict('one', 'all'),
  id: 'write-all-read-one',
  title: 'Write ALL, read ONE',
  summary: 'A write waits for every replica, so a read needs only one of them.',
  brief: 'Writes need all, reads need one.',
  chooseWhen: { says: 'fresh reads must be fast; writes are rare', source: TAKADA },
  waives: ['linearizable'],
  keywords: ['ROWA', 'read one write all'],
};

const sloppy: Variant = {
  id: 'sloppy-quorum',
  title: 'Sloppy quorum',
  summary:
    'Another node stands in for an unreachable replica: it keeps writes as hints, and counts for the quorum.',
  brief: 'A majority; stand-ins count.',
  chooseWhen: { says: 'writes must succeed during a partition', source: TAKADA },
  waives: WITHOUT_OVERLAP,
  knobs: { ...quorum.knobs, 'nodes.handoff': 'sloppy' },
  code: ['insteadOf', 'checkQuorum'],
};

export const variants: Variants = {
  title: 'Consistency level',
  question: 'How many replicas should a request wait for?',
  situations,
  list: [one, quorum, all, writeAll, sloppy],
};
