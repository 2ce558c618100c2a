import type { FixLesson } from '../../scenario/lab/lesson';

export const lesson: FixLesson = {
  opening: {
    'consumers.commits': 'before',
    'producers.lingerMs': 1000,
    'producers.ratePerSec': 24,
    'controller.partitions': 3,
  },
  picture: {
    opening: {
      cards: ['brokers', 'consumers', 'group', 'producers', 'results'],
      columns: [3, 2],
      opened: [
        { id: 'brokers', asOne: true, high: 0.95, apart: 96 },
        { id: 'consumers', asOne: true, high: 1.9 },
        { id: 'group', high: 1.1 },
        { id: 'results', wide: 0.42 },
      ],
    },
  },
  invitation: {
    is: 'Consumer c2 reads orders from a log. It commits their offsets before processing: at-most-once.',
    try: 'Crash it in between.',
  },
  chart: { opposite: { says: 'processed', metric: 'results.effects' } },
  break: {
    button: 'Crash c2 mid-batch',
    inputs: ['0s crash c2'],
    when: { gauge: 'c2.inHand', above: 3 },
    words: {
      atSec: 5.5,
      trouble: 'c2 crashes',
      during:
        '{c2} crashed with records that it has committed, but not processed. Another consumer will resume after the commit.',
      outcome:
        '{c2} committed, and crashed before processing. The new owner resumed after the commit: {#total records} were skipped.',
    },
  },
  impact: { says: 'records skipped', metric: 'results.skipped', stat: 'count' },
  cure: {
    button: 'Commit after processing',
    setting: 'commit after processing',
    knobs: { 'consumers.commits': 'after' },
    words: {
      atSec: 5.5,
      before: 'with at-most-once',
      now: 'with at-least-once',
      during:
        'Same crash, but {c2} commits after processing. Skipped: {#total.before with at-most-once}, {#total with at-least-once}.',
      outcome:
        'Now only finished work is committed. Skipped: {#total.before with at-most-once}, {#total with at-least-once}.',
    },
  },
  price: {
    isDamage: true,
    button: 'Crash c2 before it can commit',
    inputs: ['0s..1.5s cut c2->group', '1.5s crash c2'],
    figure: { says: 'duplicates', metric: 'results.repeats', stat: 'count' },
    words: {
      atSec: 5.5,
      trouble: 'commits lost; crash',
      during:
        '{c2} works, but crashes before it can commit. Duplicates: {#total.before with at-most-once}, {#total with at-least-once}.',
      outcome:
        'Trade-off: uncommitted records are processed again. Duplicates: {#total.before with at-most-once}, {#total with at-least-once}.',
    },
  },
};
