import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  // With one copy for reads and writes, a read can miss a write even without a fault. So the writes begin at the press.
  opening: {
    'nodes.readLevel': 'one',
    'nodes.writeLevel': 'one',
    'clients.keys': 1,
    'clients.writeRatio': 0,
  },
  break: {
    button: 'Split the replicas, and write',
    inputs: ['0s partition s2,s3 | s1,s4,s5', '0s set clients.writeRatio 0.4'],
  },
  harm: { says: 'reads that miss a confirmed write', metric: 'c*.outdatedReads', stat: 'count' },
  cure: {
    button: 'Read and write a majority',
    knobs: { 'nodes.readLevel': 'quorum', 'nodes.writeLevel': 'quorum' },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'requests failed', metric: 'c*.{failed,unknown}', stat: 'count' },
  },
};
