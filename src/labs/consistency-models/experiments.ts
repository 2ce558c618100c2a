import type { Experiment } from '../../scenario/lab/types';
import { strong } from './variants';

/** s1 and s3 cannot reach each other. s3 gets news only from s2, including answers to questions that were written at s1. */
const CUT = ['2s..14s cut s1<->s3'];

/** More keys, so that sessions read an old write before a newer one replaces it. */
const QUIET = { 'c.keys': 12 };

export const experiments: readonly Experiment[] = [
  {
    id: 'eventual',
    title: 'Any replica, any version',
    expect:
      'Any replica responds at once with the version that it has. Sessions miss their own writes, and some reads return older values than earlier ones. A causal token prevents both, but reads have to wait.',
    knobs: { 'c.model': 'eventual' },
    beside: { title: 'causal', knobs: { 'c.model': 'causal' } },
    untilSec: 20,
    nodes: ['c'],
  },
  {
    id: 'own-writes',
    title: 'Read your writes, and no more',
    expect:
      'No session misses its own writes, but some reads still go back in time. With monotonic reads it is the other way round.',
    knobs: { 'c.model': 'readYourWrites' },
    beside: { title: 'monotonic reads', knobs: { 'c.model': 'monotonicReads' } },
    untilSec: 20,
    nodes: ['c'],
  },
  {
    id: 'answer-first',
    title: 'A reply before its question',
    expect:
      'A session reads a question that was written at s1, and writes a reply at s2. s3 is partitioned from s1, so it has the reply without the question. When writes follow reads, s3 does not show the reply yet.',
    knobs: { ...QUIET, 'c.model': 'eventual' },
    inputs: CUT,
    beside: { title: 'writes follow reads', knobs: { 'c.model': 'writesFollowReads' } },
    untilSec: 20,
    nodes: ['s3', 'c'],
  },
  {
    id: 'two-orders',
    title: 'Two sessions see two orders',
    expect:
      'With causal consistency each session sees a correct order, but no single order explains what all of them saw. With one log there is a single order, and median latency more than doubles.',
    knobs: { 'c.model': 'causal' },
    beside: { title: 'sequential', knobs: { 'c.model': 'sequential' } },
    untilSec: 20,
    nodes: ['c'],
  },
  {
    id: 'behind',
    title: 'In order but stale',
    expect:
      'All writes go to one log, and any replica serves reads. All sessions see the same order, but some reads are stale. With linearizable no read is stale, and every read goes to s1.',
    knobs: { 'c.model': 'sequential' },
    beside: { title: 'linearizable', knobs: strong.knobs },
    untilSec: 20,
    nodes: ['s1', 'c'],
  },
  {
    id: 'bound',
    title: 'Stale, but within a bound',
    expect:
      'While s3 is partitioned, its reads wait until it has synced with the other replicas, so no read is older than the bound. Without a bound s3 responds with what it has.',
    knobs: { ...QUIET, 'c.model': 'bounded' },
    inputs: ['4s..9s cut s1<->s3', '4s..9s cut s2<->s3'],
    beside: { title: 'eventual', knobs: { 'c.model': 'eventual' } },
    untilSec: 16,
    nodes: ['s3'],
  },
  {
    id: 'primary-gone',
    title: 'The primary is down',
    expect:
      'While s1 is down, no request succeeds with linearizable. With causal the other two replicas stay available, because they have all writes of s1: nobody writes just before the crash.',
    knobs: strong.knobs,
    // A session that has seen a write that only s1 has would wait for s1 with causal too.
    inputs: ['2.5s set c.writeRatio 0', '4s set c.writeRatio 0.3', '4s..12s crash s1'],
    beside: { title: 'causal', knobs: { 'c.model': 'causal' } },
    untilSec: 20,
    nodes: ['s1'],
  },
  {
    id: 'sticky',
    title: 'Sticky sessions, until a replica fails',
    expect:
      'Sessions that stay with one replica see all their own writes, until s2 crashes and they have to move. With a token they see them after the move too.',
    knobs: {
      ...QUIET,
      'c.model': 'readYourWrites',
      'c.means': 'sticky',
      'c.writeRatio': 0.2,
      'c.timeoutMs': 400,
      'replicas.pullEveryMs': 8000,
    },
    inputs: ['6s..14s crash s2'],
    beside: { title: 'with a token', knobs: { 'c.means': 'token' } },
    needsSeed: 'A session that moves must read one of its own writes before its new replica has fetched it.',
    untilSec: 16,
    nodes: ['s2', 'c'],
  },
  {
    id: 'one-key',
    title: 'Deliberate bug: a token for one key',
    expect:
      'The token remembers the version of one key only. After a read of another key a session can miss its own write. With the whole token it does not.',
    knobs: { 'c.remembersOneKey': true },
    beside: { title: 'the whole token', knobs: { 'c.remembersOneKey': false } },
    untilSec: 15,
    nodes: ['c'],
  },
  {
    id: 'at-once',
    title: 'Deliberate bug: writes applied at once',
    expect:
      'Sessions say which writes theirs depend on, but replicas apply each write as soon as it arrives. A reply is then visible before its question. Replicas that wait for the question preserve the invariant.',
    knobs: {
      ...QUIET,
      'c.model': 'writesFollowReads',
      'c.writeRatio': 0.1,
      'replicas.appliesAtOnce': true,
    },
    inputs: CUT,
    beside: { title: 'in order', knobs: { 'replicas.appliesAtOnce': false } },
    untilSec: 20,
    nodes: ['s3'],
  },
  {
    id: 'last-comer',
    title: 'Deliberate bug: the last arrival wins',
    expect:
      'Each replica keeps the write that arrived last. After writes have stopped, the replicas stay diverged for ever. When the later timestamp wins, they converge.',
    knobs: { 'replicas.lastComerWins': true, 'c.model': 'eventual' },
    inputs: ['8s set c.sessions 0'],
    beside: { title: 'the later timestamp', knobs: { 'replicas.lastComerWins': false } },
    untilSec: 14,
    nodes: ['s1', 's2', 's3'],
  },
];
