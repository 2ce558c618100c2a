import { expect } from 'vitest';
import type { WidgetData } from '../../../drawing/widgets/renderers';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['rabbitmq', 'rabbit mq', 'SQS', 'dead letter queue', 'messages are processed twice'],
  storyNumbers: ({ base }) => [
    `retried after ${base.sec('queue.backoffMs')} s, then after ${2 * base.sec('queue.backoffMs')} s`,
    `After ${base('queue.maxAttempts')} attempts`,
  ],
  otherStoryNumbers: '2 times, tenth, 2 times, 4 bugs, 0.1 s, 7, 0.8 s, 5.0 s, 0.7 s, 2 times, 2 times',
  lastingLoss: ['queue.losses', '4s..12s crash c1'],
  cardsAtSteps: (broken, cured, price) => {
    expect((broken.all('c1')[0] as WidgetData<'slots'>).lists?.[0].items).toHaveLength(
      broken.count('queue.losses'),
    );
    const owed = (cured.all('c1')[0] as WidgetData<'slots'>).lists?.[0].items ?? [];
    expect(owed.filter(({ look }) => look === 'repeat')).toHaveLength(broken.count('queue.losses'));
    expect(broken.between('queue', 'c')).toEqual(['jobs']);
    expect(cured.between('queue', 'c')).toEqual(['jobs', 'redelivered', 'redelivered']);
    expect(price.between('c1', 'queue')).toEqual(['ack is lost: lost']);
    const twice = ['c2', 'c3'].flatMap(
      (id) => (price.all(id)[0] as WidgetData<'slots'>).lists?.[0].items ?? [],
    );
    expect(twice.filter(({ look }) => look === 'wrong')).toHaveLength(price.count('ledger.repeatsKeptOut'));
  },
  cardsAfterFault: {
    rule: 'unfinished jobs say that they are not counted as lost yet',
    targets: ['c2', 'c3'],
    check: ({ words, target, count }) => {
      expect(words(target).includes('counted as lost in')).toBe(words(target).includes('no redelivery'));
      if (count('queue.losses') === 0) expect(words(target)).not.toContain('here: lost');
    },
  },
};
