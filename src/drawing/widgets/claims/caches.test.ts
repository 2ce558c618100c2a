/** At each paused step of the labs about caches and data, the followed case shows what the narration claims. */
import { describe, expect, it } from 'vitest';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { sumOfGauges } from '../../../run/lesson/figure';
import type { WidgetData } from '../renderers';
import { pausedStep, stepStartsOf } from '../testing/steps';

async function stepOf(id: string, index: number, press: ReturnType<typeof stepStartsOf>[number]) {
  const { details, session } = await pausedStep(id, index, press);
  const first = (card: string) => details.cards[card]?.widgets[0];
  return {
    ...details,
    session,
    slots: (card: string) => first(card) as WidgetData<'slots'>,
    phone: (card: string) => first(card) as WidgetData<'screen'>,
    /** The first arrow between two nodes whose ids begin like this. */
    arrow: (from: string, to: string) =>
      details.arrows.find((one) => one.from.startsWith(from) && one.to.startsWith(to)),
  };
}

type Step = Awaited<ReturnType<typeof stepOf>>;

const total = (numbers: readonly (string | undefined)[]): number =>
  numbers.reduce((sum, one) => sum + parseInt(one ?? ''), 0);

const CLAIMS: Record<string, (broken: Step, cured: Step, price: Step) => void> = {
  'cache-stampede': (broken, cured, price) => {
    expect(broken.phone('clients').verdict?.text).toBe('Gets an error.');
    expect(broken.arrow('app', 'db')?.fate).toBe('turned-back');
    expect(cured.arrow('cache', 'app')?.text).toMatch(/^locked/);
    expect(cured.cards.db?.said?.value).toBe(1);
    expect(price.arrow('app', 'db')?.fate).toBe('lost');
    expect(price.phone('clients').verdict?.text).toBe('Waits far too long.');
    const waiting = [1, 2, 3].reduce((sum, n) => sum + sumOfGauges(price.session, `app${n}.inProgress`), 0);
    const dots = price.slots('apps').slots.map((slot) => slot.dots?.[0]?.count);
    expect([price.cards.apps?.said?.value, ...dots]).toEqual([waiting, waiting - 1, 1]);
  },
  'cache-patterns': (broken, cured, price) => {
    const lost = broken.slots('cache').slots.filter(({ state }) => state === 'stale');
    expect(lost.map(({ value }) => value)).toEqual(
      expect.arrayContaining(broken.phone('app').items.map(({ end }) => end)),
    );
    expect(broken.arrow('cache', 'db')?.fate).toBe('lost');
    expect([broken, cured].map((one) => one.arrow('cache', 'db')?.order)).toEqual([3, 2]);
    for (const { id, end } of cured.phone('app').items.filter(({ state }) => state === 'good'))
      expect(cured.slots('db').slots.find((slot) => slot.id === id)?.value).toBe(end);
    expect(cured.phone('app').verdict?.stress).toBe('calm');
    expect(price.phone('app').verdict?.text).toBe('Has to wait.');
  },
  'cache-invalidation': (broken, cured, limit) => {
    expect([broken, cured, limit].map((one) => one.phone('clients').verdict?.stress)).toEqual([
      'hurts',
      'calm',
      'hurts',
    ]);
    expect(broken.arrow('bus', 'app')).toBeUndefined();
    const sentences = cured.arrows.filter(({ from }) => from === 'bus').map(({ to }) => to);
    expect([...sentences, cured.arrow('app', 'bus')?.from].sort()).toEqual(['app1', 'app2', 'app3']);
    expect((limit.arrow('bus', 'app2') ?? limit.arrow('app2', 'bus'))?.fate).toBe('lost');
    expect(limit.arrow('app', 'lb')?.look).toBe('wrong');
  },
  'cache-eviction': (...steps) => {
    expect(steps.map((one) => one.arrow('cache', 'readers')?.text)).toEqual(['miss', 'hit', 'miss']);
    expect(steps.map((one) => one.arrow('cache', 'db') !== undefined)).toEqual([true, false, true]);
    const places = steps.map(({ phone, slots }) => {
      const { slots: held, shelf } = slots('cache');
      return [...held, ...(shelf?.out ?? [])].find(({ title }) => title === phone('readers').items[0]?.text)
        ?.note?.[0];
    });
    expect(places).toEqual(['wanted now', 'hit', 'wanted now']);
  },
  'multi-level-cache': (broken, cured, price) => {
    expect([broken, cured].map((one) => one.arrow('browser', 'clients')?.text)).toEqual(['error', 'home']);
    const [page, got, newest] = price.phone('clients').items;
    expect(price.slots('disk').slots[0]?.title).toBe(`${page.text}, ${newest.text}`);
    expect(got.text).not.toBe(newest.text);
  },
  'social-feed': (broken, cured, price) => {
    expect([broken.arrow('w4', 'f1')?.look, broken.arrow('f1', 'posts')]).toEqual(['asks', undefined]);
    expect(broken.phone('readers').verdict?.text).toBe('My feed is stale.');
    expect([cured, price].map((one) => one.arrow('posts', 'f1')?.text)).toEqual([
      'her photo|photo',
      'nothing new|none',
    ]);
  },
  'graphql-n-plus-one': (broken, cured, price) => {
    const [answered, late] = broken.slots('db').lists?.map(({ items }) => items.length) ?? [];
    expect(late).toBeGreaterThan(0);
    expect([answered + late, total([broken.arrow('api', 'db')?.text])]).toEqual([41, 41]);
    expect([broken, cured, price].map((one) => one.arrow('api', 'feed')?.text)).toEqual([
      'error',
      'page',
      'wrong page|wrong',
    ]);
    expect(cured.cards.api?.said?.value).toBe(3);
  },
  sharding: (broken, cured, price) => {
    expect(broken.arrows.map(({ to }) => to)).toEqual(['s4']);
    expect([broken, cured].map((one) => (one.slots('s4').funnel?.reach ?? NaN) > 100)).toEqual([true, false]);
    expect(cured.arrows.length).toBeGreaterThan(1);
    for (const { to, text } of cured.arrows) expect(cured.slots(to).slots).toHaveLength(total([text]));
    expect(price.arrows.map(({ text }) => text)).toEqual(Array(4).fill('report'));
  },
  'consistent-hashing': (broken, cured) => {
    const gainers = (step: Step) =>
      step.slots('router').slots.filter(({ note }) => note?.[0]?.includes('moved'));
    expect([gainers(broken).length, gainers(cured).length]).toEqual([6, 1]);
  },
  'database-choice': (...steps) => {
    const fates = steps.map(({ cards }) => (cards['key-value']?.widgets[0] as WidgetData<'coins'>).are);
    expect(fates).toEqual(['lost', 'kept', 'given']);
  },
};

/** Whether a miss or an old copy is in the picture depends on the moment of the press. */
const MORE_PRESSES_SEC: Partial<Record<string, number[]>> = {
  'cache-eviction': [10.8, 11.05, 11.3],
  'cache-invalidation': [10.8, 11.05, 11.3],
};

describe.each(testedLabs.filter(({ id }) => id in CLAIMS))('$id', ({ id }) => {
  it('shows what its steps claim', async () => {
    const [first] = stepStartsOf((await openLab(id)).lab.scenario.seed);
    for (const press of [first, ...(MORE_PRESSES_SEC[id] ?? []).map((atSec) => ({ ...first, atSec }))])
      CLAIMS[id](await stepOf(id, 0, press), await stepOf(id, 1, press), await stepOf(id, 2, press));
  }, 120_000);
});
