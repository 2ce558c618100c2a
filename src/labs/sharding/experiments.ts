import type { Experiment } from '../../scenario/lab/types';
import { fraction, odds } from '../claim-words';
import { consistentHash, hash } from './variants';

export const LIMITS = {
  blockedSec: 0.5,
  splitLoadShare: 0.5,
  hashLoadRatio: 1.2,
  ringMovedShare: 0.2,
  moduloMovedShare: 0.8,
  splitErrorsRatio: 0.2,
};

/** Orders with increasing numbers, from 3000 on. Each is written once. */
const NUMBERED = {
  'app.keyOrder': 'loop',
  'app.firstKey': 3000,
  'app.writeRatio': 1,
  'pairs.ratePerSec': 0,
};

export const experiments: readonly Experiment[] = [
  {
    id: 'split',
    title: 'Split a shard',
    expect: `About ${fraction(LIMITS.splitLoadShare)} of the load of s1 moves to a new machine while both serve. The keys are blocked for less than ${fraction(LIMITS.blockedSec)} a second, and no request fails.`,
    inputs: ['5s do s1 split'],
    untilSec: 25,
    nodes: ['s1', 'planner'],
  },
  {
    id: 'numbered',
    title: 'Sequential keys',
    expect: `New orders get increasing numbers, so with ranges one shard gets all of them. A hash spreads them, and no shard gets more than ${LIMITS.hashLoadRatio} times the mean.`,
    knobs: { ...NUMBERED, 'app.ratePerSec': 40 },
    beside: { title: 'with a hash', knobs: hash.knobs },
    untilSec: 24,
    pace: 2,
    nodes: ['app', 's4'],
  },
  {
    id: 'report',
    title: 'A range scan',
    expect:
      'With ranges, a report that scans 200 keys reads from one shard, or from two at a boundary. With a hash every report reads from all four.',
    beside: { title: 'with a hash', knobs: hash.knobs },
    untilSec: 16,
    nodes: ['reports', 'router'],
  },
  {
    id: 'one-more',
    title: 'Add a machine',
    expect: `A hash ring scatters the keys, so a report reads from all four shards. The fifth machine gets about ${fraction(LIMITS.ringMovedShare)} of the rows, in pieces from the others, and no others move. With hash modulo n about ${fraction(LIMITS.moduloMovedShare)} of all rows move.`,
    knobs: consistentHash.knobs,
    inputs: ['4s join s5'],
    beside: { title: 'hash modulo n', knobs: hash.knobs },
    untilSec: 32,
    pace: 2,
    nodes: ['planner', 's5'],
  },
  {
    id: 'crashes',
    title: 'Crashes during a split',
    expect:
      'The old owner, the new owner and the planner crash one after the other during the migration. Some requests fail, no acknowledged write is lost, and the split is completed.',
    inputs: ['4s do s1 split', '4.8s..5.8s crash s1', '7s..8s crash s5', '9s..10s crash planner'],
    untilSec: 24,
    nodes: ['s1', 's5', 'planner'],
  },
  {
    id: 'splits-itself',
    title: 'Split a hot shard automatically',
    expect: `Server s1 gets more requests than it can serve, so its queue grows and requests fail. A planner that splits hot shards by itself prevents more than ${odds(1 - LIMITS.splitErrorsRatio)} errors.`,
    knobs: { 'planner.splitsAbove': 1.6, 'app.ratePerSec': 56, 'shards.serviceTimeMs': 85 },
    beside: { title: 'no automatic split', knobs: { 'planner.splitsAbove': 0 } },
    untilSec: 40,
    pace: 2,
    nodes: ['planner', 's1'],
  },
  {
    id: 'pairs',
    title: 'A cross-shard write',
    expect:
      'With ranges, neighbouring keys are on one shard, and a pair is written atomically. With a hash most pairs are on two shards, and while s2 is down some pairs are partially written.',
    knobs: { 'pairs.ratePerSec': 10 },
    inputs: ['5s..10s crash s2'],
    beside: { title: 'with a hash', knobs: hash.knobs },
    untilSec: 16,
    nodes: ['pairs', 's2'],
  },
  {
    id: 'unknown',
    title: 'A key outside all ranges',
    expect:
      'Requests for keys outside all ranges are rejected with an error that says so. No other request fails.',
    inputs: ['5s set app.firstKey 400'],
    untilSec: 15,
    nodes: ['app', 'router'],
  },
  {
    id: 'hot-key',
    title: 'One key is hot',
    expect:
      'Six of ten requests are for one key. The split leaves this key alone on its shard, which still has more load than all others together.',
    knobs: { 'app.hotRatio': 0.6, 'reports.ratePerSec': 0, 'pairs.ratePerSec': 0 },
    inputs: ['6s do s1 split'],
    untilSec: 26,
    pace: 2,
    nodes: ['s1'],
  },
  {
    id: 'no-catch-up',
    title: 'Migrate keys without catch-up',
    expect:
      'The keys are handed over as soon as they are copied. Acknowledged writes that arrived during the copy are lost. With catch-up no write is lost.',
    knobs: { 'planner.skipsCatchUp': true, 'app.writeRatio': 0.8 },
    inputs: ['4s do s1 split'],
    beside: { title: 'with catch-up', knobs: { 'planner.skipsCatchUp': false } },
    untilSec: 20,
    nodes: ['planner'],
  },
  {
    id: 'old-owner',
    title: 'The old owner keeps accepting writes',
    expect:
      'The old owner does not check the epoch and keeps accepting writes. The router learns of the new owner only when it restarts, and then reads return stale rows.',
    knobs: { 'shards.keepsAccepting': true, 'app.keySkew': 1 },
    inputs: ['4s do s1 split', '14s..14.5s crash router'],
    beside: { title: 'epochs checked', knobs: { 'shards.keepsAccepting': false } },
    needsSeed: 'A row that the old owner has taken must be read again before anybody writes it anew.',
    untilSec: 26,
    pace: 2,
    nodes: ['s1', 'router'],
  },
];
