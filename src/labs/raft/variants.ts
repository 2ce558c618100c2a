import type { Variant, Variants } from '../../scenario/lab/variants';

const QUORUM_CODE = ['countVotes', 'advanceCommitIndex'];
const READ_CODE = ['handleRead', ...QUORUM_CODE];

/** The lab opens with empty logs. A fault waits until there is a value to read. */
const AFTER_A_WRITE = { gauge: 's1.commitIndex', above: 1 };

const linearizable: Variant = {
  id: 'linearizable-reads',
  title: 'Linearizable reads',
  summary: 'Only the leader serves a read, after a majority has confirmed that it is still the leader.',
  keywords: ['read index'],
  knobs: {},
  when: { 'servers.halfIsEnough': false, 'servers.reads': 'readIndex' },
  fault: {
    button: 'Put the leader in a minority',
    inputs: ['0s do c1 read', '0s partition $leader,$1 | $2,$3,$4'],
    when: AFTER_A_WRITE,
  },
};

export const quorumOfTwo: Variant = {
  id: 'quorum-of-two',
  title: 'Quorum of two',
  summary:
    'A deliberate bug: two of five servers can elect a leader and commit, so quorums need not overlap.',
  knobs: { 'servers.halfIsEnough': true },
  when: { 'servers.halfIsEnough': true, 'servers.present': 5 },
  fault: {
    button: 'Partition two from three',
    inputs: ['0s do c1 write', '0s do c2 write', '0s partition s1,s5,c1 | s2,s3,s4,c2'],
    when: AFTER_A_WRITE,
  },
  code: QUORUM_CODE,
};

export const leaseReads: Variant = {
  id: 'lease-reads',
  title: 'Lease reads',
  summary: 'The leader serves reads at once while its lease lasts, which acknowledged heartbeats renew.',
  knobs: { 'servers.checkQuorum': true, 'servers.reads': 'lease' },
  when: { 'servers.halfIsEnough': false, 'servers.reads': 'lease' },
  fault: {
    button: 'Cut the leader off',
    inputs: ['0s partition $leader | $1,$2,$3,$4'],
    when: AFTER_A_WRITE,
  },
  code: READ_CODE,
};

export const followerReads: Variant = {
  id: 'follower-reads',
  title: 'Follower reads',
  summary: 'Any server serves a read at once from the entries that it has applied, so a read can be stale.',
  knobs: { 'servers.reads': 'follower', 'clients.spreadsReads': true },
  when: { 'servers.halfIsEnough': false, 'servers.reads': 'follower' },
  fault: {
    button: 'Cut two followers off',
    inputs: ['0s partition $1,$2 | $leader,$3,$4'],
    when: AFTER_A_WRITE,
  },
  figure: { says: 'stale reads', metric: 'c*.staleReads', stat: 'count' },
  code: READ_CODE,
};

export const variants: Variants = {
  title: 'Variant',
  list: [linearizable, quorumOfTwo, leaseReads, followerReads],
};
