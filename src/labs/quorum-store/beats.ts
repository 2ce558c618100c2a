import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  // With one copy for reads and writes, a read can miss a write even without a fault. So the writes begin at the press.
  opening: {
    'nodes.readLevel': 'one',
    'nodes.writeLevel': 'one',
    'clients.keys': 1,
    'clients.writeRatio': 0,
  },
  invitation: {
    is: 's1, s3 and s5 will each keep a copy of a price. Reads and writes need only one.',
    try: 'Split them, and set prices. Do reads find the newest?',
  },
  chart: { says: 'stale reads' },
  break: {
    button: 'Split the replicas, and write',
    inputs: ['0s partition s2,s3 | s1,s4,s5', '0s set clients.writeRatio 0.4'],
    words: {
      trouble: 'servers split',
      during: '{s3} is cut off from {s1} and {s5}, and both sides answer. Stale reads so far: {#total}.',
      outcome:
        'One side confirmed a write, and a read asked a copy on the other side. {#total reads} got an old value.',
    },
  },
  harm: { says: 'reads that miss a confirmed write', metric: 'c*.outdatedReads', stat: 'count' },
  cure: {
    button: 'Read and write a majority',
    setting: 'majorities',
    knobs: { 'nodes.readLevel': 'quorum', 'nodes.writeLevel': 'quorum' },
    words: {
      before: 'with one copy',
      now: 'with two',
      during:
        'Same split, but reads and writes each need two of three copies. Stale reads: {#total.before with one copy}, {#total with two}.',
      outcome:
        'Two of three and two of three always share a copy, so a read meets the write. Stale reads: {#total.before with one copy}, {#total with two}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'requests failed', metric: 'c*.{failed,unknown}', stat: 'count' },
    words: {
      during:
        'A server that reaches too few copies cannot answer. Requests failed: {#total.before with one copy}, {#total with two}.',
      outcome:
        'The price: the side with too few copies cannot answer. Requests failed: {#total.before with one copy}, {#total with two}.',
    },
  },
};
