/** A challenge is won by a sound design, and by any. */
import { describe, expect, it } from 'vitest';
import { draw } from '../builder/testing/draw';
import { runToCompletion } from '../run/grading/run-guide';
import { builtIn } from '../scenario/model/parts';
import { parseInput } from '../scenario/text/read-input';
import { CHALLENGES } from './shared/list/index';
import { closingWords } from './shared/means';
import { trierOf } from './runs/seed';
import { byId, drawn, judged } from './testing/judged';
import { TEMPTING } from './testing/tempting';
import { sketched } from './testing/textbook';
import type { Sketch } from './shared/types';

const changed = (id: string, changes: Sketch) => drawn(byId(id), { ...byId(id).reference, ...changes });

describe('work that is done twice', { timeout: 120_000 }, () => {
  const mails = byId('mails');
  const figuresOf = async (changes: Sketch) => {
    const { held, seeds, targets } = await judged(mails, changed('mails', changes), 3);
    return {
      holds: held === seeds,
      once: targets[2].worst?.value ?? NaN,
      twice: targets[3].worst?.value ?? NaN,
    };
  };

  it('counts once, and loses: a topic gives each order to both workers', async () => {
    const params = { ...mails.reference?.mailer.params, sharesTopics: false };
    const mailer = { part: 'worker', count: 2, params };
    const { holds, once, twice } = await figuresOf({ orders: { part: 'topic' }, mailer });
    expect(holds).toBe(false);
    expect(once).toBeLessThanOrEqual(100);
    expect(twice).toBeGreaterThan(80);
  });

  it('is named when a timeout repeats some mails, and the textbook still wins', async () => {
    const mailer = { part: 'worker', count: 2, params: { takesFrom: 'orders', calls: 'post' } };
    const { holds, once, twice } = await figuresOf({ mailer });
    expect(holds).toBe(true);
    expect(once).toBeLessThanOrEqual(100);
    expect(twice).toBeGreaterThan(5);
  });

  it('does not count a mail for a visitor who has ordered nothing', async () => {
    const api = { part: 'service', count: 2, params: { data: 'db', callsOnRead: 'post' } };
    const { targets } = await judged(mails, changed('mails', { api }), 1);
    expect(targets[2].worst?.value).toBe(0);
  });
});

it.each([2, 3])(
  'a database with %i copies survives the death of any machine',
  { timeout: 300_000 },
  async (count) => {
    const challenge = byId('one-down');
    const design = draw(
      `balancer*2 service*3 replica*${count} clients>lb lb>api api>db`,
      drawn(challenge, {}),
    );
    const { held, targets } = await judged(challenge, design, 6);
    expect(targets[0].each.map(({ about }) => about).join()).not.toMatch(/\bdb\b|witness/);
    expect(held).toBe(6);
  },
);

it('separate databases are no store', async () => {
  const { clients, lb, api } = byId('writes').reference ?? {};
  const design = drawn(byId('writes'), { clients, lb, api, db: { part: 'database', count: 2 } });
  const { passes, broken } = await judged(byId('writes'), design, 2);
  expect([passes, broken.stored]).toEqual([false, expect.stringContaining('separate databases')]);
});

it('a fault comes at another moment in each seed', () => {
  const challenge = byId('cold-cache');
  const trier = trierOf(builtIn, { challenge, scenario: drawn(challenge) });
  const moments = [1, 2, 3, 4, 5].map((seed) => parseInput(runToCompletion(trier(seed))[0].inputs[0], 'i'));
  const quarters = moments.map((read) => (read.ok ? Math.floor(read.value.atUs / 250_000) / 4 : NaN));
  expect(new Set(quarters)).toEqual(new Set([8, 8.25, 8.5, 8.75]));
}, 60_000);

it.each([
  ['failover', 'wait for nobody', 0, /acknowledges a write before any replica has it/],
  ['keep', 'one is enough', 0, /waits for 1 of the 5 replicas in db, and a read for 1/],
  ['keep', 'write to all, read from one', 1, /db reaches too few replicas/],
  ['tide', 'always two', 2, /api is (saturated|overloaded)/],
  ['fresh', 'two CDN nodes that know nothing of each other', 0, /passes one server of cdn/],
  ['votes', 'a queue in memory', 1, /votes loses .* only in memory/],
  ['flaky', 'three attempts', 2, /api retries calls/],
  ['greedy', 'one limit for everyone', 0, /rate limit of door/],
  ['sick-bank', 'four servers for all', 2, /bank is 1,000 times slower, .* from api/],
])('%s with "%s" is told its cause', { timeout: 60_000 }, async (id, design, target, cause) => {
  const { targets } = await judged(byId(id), drawn(byId(id), TEMPTING[id][design]), 3);
  expect(targets[target].worst?.miss?.cause).toMatch(cause);
});

describe('the closing words', () => {
  it('name no part and no setting that does nothing', () => {
    const steps =
      'cdn service*2 cache queue clients>cdn cdn>api api>db api>jobs api.bulkhead api.retryAttempts=5';
    expect(closingWords(builtIn, byId('hot'), sketched(byId('hot'), steps)).means).toBe(
      'This design uses “CDN”, “Service × 2”. It passes without “Cache”, which the reference uses.',
    );
  });

  it.each(CHALLENGES)('give the reference of $id its lesson', (challenge) => {
    const { means, lesson } = closingWords(builtIn, challenge, drawn(challenge));
    expect(means).toMatch(/^This design uses “[^.]+”\.$/);
    expect(lesson).toBe(challenge.lesson);
  });

  it('do not praise a breaker that the design lacks', () => {
    const api = {
      part: 'service',
      count: 3,
      params: { calls: 'partner', downstreamTimeoutMs: 100, fallback: true },
    };
    const { means, lesson } = closingWords(builtIn, byId('slow-friend'), changed('slow-friend', { api }));
    expect(means).toMatch(
      /uses .*“Fallback”.* It passes without “Circuit breaker”, which the reference uses\./,
    );
    expect(lesson).toMatch(/^The lesson of the reference: /);
  });
});
