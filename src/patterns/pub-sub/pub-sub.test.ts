// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  acknowledge,
  countPassing,
  createTopic,
  disconnect,
  fail,
  next,
  offer,
  publish,
  reconnect,
  sent,
  subscribe,
  backlogOf,
  type Lifetime,
  type Rules,
  type Subscription,
  type Topic,
} from './index';

const RULES: Rules = { window: 2, buffer: 3, overflow: 'dropOldest' };

/** Publishes messages on subjects, each offered to the subscription. */
function news(
  topic: Topic,
  subscription: Subscription,
  subjects: readonly number[],
  rules = RULES,
): unknown[] {
  return subjects.map((subject) => offer(subscription, publish(topic, subject, 0, 0, 5), rules));
}

const ids = ({ items, first }: Subscription): number[] => items.slice(first).map(({ id }) => id);

function start(lifetime: Lifetime, filter = 0): { topic: Topic; subscription: Subscription } {
  const topic = createTopic();
  return { topic, subscription: subscribe('screen', lifetime, filter, topic.numbers) };
}

function send(subscription: Subscription, rules = RULES): void {
  while (next(subscription, rules) !== null) sent(subscription);
}

describe('a topic', () => {
  it('[PS1] numbers messages by subject', () => {
    const topic = createTopic();
    const numbers = [1, 2, 1, 1, 2].map((subject) => publish(topic, subject, 0, 0, 3));
    expect(numbers.map(({ id, number }) => [id, number])).toEqual([
      [1, 1],
      [2, 1],
      [3, 2],
      [4, 3],
      [5, 2],
    ]);
    expect([0, 1, 2, 3].map((filter) => countPassing(topic.numbers, filter))).toEqual([5, 3, 2, 0]);
    expect(topic.history).toEqual(numbers.slice(2));
  });
});

describe('a subscription', () => {
  it('[PS1] gets what passes its filter', () => {
    const { topic, subscription } = start('ephemeral', 2);
    expect(news(topic, subscription, [1, 2, 3, 2])).toEqual(['filtered', 'queued', 'filtered', 'queued']);
    expect(ids(subscription)).toEqual([2, 4]);
  });

  it('[PS3] that is ephemeral loses what it was not there for', () => {
    const { topic, subscription } = start('ephemeral');
    news(topic, subscription, [1, 1]);
    send(subscription);
    disconnect(subscription);
    news(topic, subscription, [1, 1, 1]);
    reconnect(subscription, topic, new Map([[1, 0]]));
    news(topic, subscription, [1]);
    expect(ids(subscription)).toEqual([6]);
    expect(subscription.lost).toBe(5);
  });

  it('[PS4] that is durable keeps everything, and sends it again in order', () => {
    const { topic, subscription } = start('durable');
    news(topic, subscription, [1, 1, 1, 1, 1, 1]);
    send(subscription);
    expect(acknowledge(subscription, 1)).toBe(1);
    send(subscription);
    const { round } = subscription;
    expect(fail(subscription, 2, round)).toBe(true);
    expect(fail(subscription, 3, round)).toBe(false);
    expect(next(subscription, RULES)?.id).toBe(2);
    send(subscription);
    // The first copy of 3 is given up only now, when a second copy is in flight.
    expect(fail(subscription, 3, round)).toBe(false);
    // The acknowledgement of the first copy was lost.
    expect(acknowledge(subscription, 3)).toBe(2);
    disconnect(subscription);
    news(topic, subscription, [1]);
    expect(ids(subscription)).toEqual([4, 5, 6, 7]);
    expect(subscription.lost).toBe(0);
  });

  it('[PS5] that resumes gets what the history still holds', () => {
    const { topic, subscription } = start('resuming');
    news(topic, subscription, [1, 2]);
    disconnect(subscription);
    news(topic, subscription, [1, 2, 1, 2, 1, 2]);
    reconnect(
      subscription,
      topic,
      new Map([
        [1, 2],
        [2, 1],
      ]),
    );
    expect(ids(subscription)).toEqual([4, 5, 6, 7, 8]);
    expect(subscription.lost).toBe(3);
  });

  it.each([
    ['dropOldest', [1, 2, 4, 5, 6], true],
    ['dropNewest', [1, 2, 3, 4, 5], true],
    ['disconnect', [], false],
  ] as const)('[PS6] with a full buffer: %s', (overflow, left, connected) => {
    const { topic, subscription } = start('ephemeral');
    const rules: Rules = { ...RULES, overflow };
    news(topic, subscription, [1, 1], rules);
    send(subscription, rules);
    news(topic, subscription, [1, 1, 1, 1], rules);
    expect(ids(subscription)).toEqual(left);
    expect(subscription.connected).toBe(connected);
    expect(subscription.lost).toBe(6 - left.length);
  });

  it('[PS2] accounts for every message, whatever happens', async () => {
    const step = fc.oneof(
      fc.record({ do: fc.constant('publish' as const), n: fc.integer({ min: 1, max: 3 }) }),
      fc.record({ do: fc.constantFrom('acknowledge', 'fail'), n: fc.integer({ min: 1, max: 60 }) }),
      fc.record({ do: fc.constantFrom('send', 'disconnect', 'reconnect'), n: fc.constant(0) }),
    );
    await fc.assert(
      fc.property(
        fc.constantFrom<Lifetime>('ephemeral', 'resuming', 'durable'),
        fc.integer({ min: 0, max: 3 }),
        fc.constantFrom('dropOldest' as const, 'dropNewest' as const, 'disconnect' as const),
        fc.array(step, { maxLength: 80 }),
        (lifetime, filter, overflow, steps) => {
          const { topic, subscription } = start(lifetime, filter);
          const rules: Rules = { ...RULES, overflow };
          const seen = new Map([1, 2, 3].map((subject) => [subject, 0]));
          for (const { do: what, n } of steps) {
            if (what === 'publish') news(topic, subscription, [n], rules);
            else if (what === 'send') send(subscription, rules);
            else if (what === 'disconnect') disconnect(subscription);
            else if (what === 'reconnect') reconnect(subscription, topic, seen);
            else if (what === 'fail') fail(subscription, n, subscription.round);
            else {
              const one = subscription.items.find(({ id }) => id === n);
              if (acknowledge(subscription, n) > 0 && one) {
                for (const { subject, number, id } of topic.history) {
                  if (id <= n) seen.set(subject, Math.max(number, seen.get(subject) ?? 0));
                }
              }
            }
            const { inFlight, delivered, lost } = subscription;
            const kept = ids(subscription);
            expect(inFlight).toBeGreaterThanOrEqual(0);
            expect(inFlight).toBeLessThanOrEqual(kept.length);
            expect(backlogOf(subscription) + inFlight + delivered + lost).toBe(
              countPassing(topic.numbers, filter),
            );
            if (lifetime === 'durable') expect(lost).toBe(0);
          }
        },
      ),
    );
  });
});
