import type { FixLesson } from '../../scenario/lesson';
import { openingOf } from './picture';

export const lesson: FixLesson = {
  // With one copy for reads and writes, a read can miss a write even without a fault. So the writes begin at the press.
  opening: {
    'nodes.readLevel': 'one',
    'nodes.writeLevel': 'one',
    'clients.keys': 1,
    'clients.writeRatio': 0,
  },
  picture: { opening: openingOf() },
  invitation: {
    is: 'Three servers keep a copy of a price. A read or a write needs only one.',
    try: 'Cut s3 off, and change the price.',
  },
  chart: { says: 'old prices read' },
  broken: {
    'no-stale-quorum-read': 'A read got an old price',
    linearizable: 'Users got prices that contradict each other',
  },
  break: {
    button: 'Cut s3 off, and write',
    inputs: ['0s partition s2,s3 | s1,s4,s5', '0s set clients.writeRatio 0.4'],
    words: {
      breaks: 'no-stale-quorum-read',
      trouble: 's3 is cut off',
      during: '{s3} is cut off from {s1} and {s5}, and both sides answer. Old prices read so far: {#total}.',
      outcome: 'The write went to one side, and the read to the other. {#total reads} got an old price.',
    },
  },
  impact: { says: 'reads that miss a confirmed write', metric: 'c*.outdatedReads', stat: 'count' },
  cure: {
    button: 'Read and write a majority',
    setting: 'majorities',
    knobs: { 'nodes.readLevel': 'quorum', 'nodes.writeLevel': 'quorum' },
    words: {
      before: 'with one of three',
      now: 'with two of three',
      during:
        'Now reads and writes each need two of three copies. Old prices: {#total.before with one of three}, {#total with two of three}.',
      outcome:
        'Two majorities overlap, so a read meets the write. Old prices: {#total.before with one of three}, {#total with two of three}.',
    },
  },
  price: {
    isDamage: false,
    button: 'What does it cost?',
    figure: { says: 'requests refused', metric: 'c*.{failed,unknown}', stat: 'count' },
    words: {
      picture: { opening: openingOf(['refusal']) },
      during:
        'With too few copies, a server cannot answer. Requests refused: {#total.before with one of three}, {#total with two of three}.',
      outcome:
        'The price: the side with one copy cannot answer. Requests refused: {#total.before with one of three}, {#total with two of three}.',
    },
  },
};
