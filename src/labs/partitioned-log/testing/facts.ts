import { expect } from 'vitest';
import { diskOf } from '../../../kernel/index';
import { LOG_BROKER } from '../../../nodes/partitioned-log/kinds';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'kafka',
    'Apache Kafka',
    'kafak',
    'kaf',
    'consumer lag',
    'kafka consumers keep rebalancing',
  ],
  storyNumbers: ({ open }) => [`With a min ISR of ${open('brokers.minInSync')}`],
  otherStoryNumbers: `3 steps, 2 brokers, 10 times, 1 can, 2 times, 4 unsafe, 7, 10.3 s, 11.0 s,
    3.0 s, 4.8 s, 3 brokers, 4.1, 4.2`,
  essayNumbers: ({ figure }) => [
    `get ${figure('more-consumers')('producer.ratePerSec')} records`,
    `take ${figure('commit').sec('consumers.serviceTimeMs')} a second for an email`,
    `batches of ${figure('commit')('consumers.pollRecords')}`,
    `done every ${figure('commit').sec('consumers.commitEveryMs')} seconds`,
  ],
  otherEssayNumbers: `2 things, 0.5 a, 3 consumers, 2 of, 3 consumers, 7 while, 5, 4.2, 3 partitions,
    4 consumers, 3 of, fourth is, 3 logs, 3, 2 customers, 2 partitions, 0.5 of, 2 suspects, 2 times,
    2 times, 3 records, 2 emails, 2 things, 0.5 for, 45 seconds, 5, 6 and, 7, 5, 10 when, 8 and, 9 are,
    2 steps, 2 times, 5, 6 and, 7 a, 2 times`,
  lastingLoss: ['results.skipped', '4s..12s crash c2'],
  laptopCaption: 'committed these before processing',
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map((one) => one.phone('results').verdict?.text)).toEqual([
      'Your order is lost.',
      'You get it once.',
      'You get it twice.',
    ]);
    expect(broken.cells('consumers', 0, 'gap')).toBe(broken.count('results.skipped'));
    expect(price.cells('consumers', 1, 'harm')).toBe(price.count('results.repeats'));
  },
  cardsAfterFault: {
    rule: 'a member shows only its own work, and nothing is called skipped before it is counted',
    targets: ['c1', 'c3', 'b2'],
    check: ({ words, count, target, node, entries, cards }) => {
      for (const id of ['c1', 'c2', 'c3'])
        expect(words(id)).not.toMatch(new RegExp(`"(?!${id})c\\d |by c\\d`));
      if (count('results.skipped') === 0) expect(words('consumers')).not.toMatch(/\d records? skipped/);
      const partition = Number(cards.results?.follows?.split(' ').at(-1));
      for (const id of ['brokers', 'results']) expect(words(id)).toContain(`partition ${partition}"`);
      const end = diskOf(node(target), LOG_BROKER)?.logs[partition].end ?? Infinity;
      expect(entries(target).filter(({ at }) => at >= end)).toEqual([]);
    },
  },
};
