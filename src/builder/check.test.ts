import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { buildModel } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../scenario/model/parts';
import { emptyScenario, type Scenario } from '../scenario/system/types';
import { check } from './check';
import { connect } from './connect';
import { setParam } from './edits';
import { loadsOf } from './load';
import { setCount } from './members';
import { PALETTE } from '../scenario/cards/palette';
import { draw, made, SHOP, tuned } from './testing/draw';

const shop = draw(SHOP);

/** Presses *Do it for me* for as long as it is there. */
function doneForMe(scenario: Scenario, texts: string[] = []): { scenario: Scenario; said: string[] } {
  const { says, fixes } = check(kinds, scenario);
  return fixes.length > 0 && texts.length < 20
    ? doneForMe(made(fixes[0].edit), [...texts, says])
    : { scenario, said: [...texts, says] };
}

describe('the line', () => {
  it('says what is missing in its order, and draws it', () => {
    expect(check(kinds, emptyScenario()).says).toBe('Nothing is here yet.');
    expect(doneForMe(draw('database queue service')).said).toEqual([
      'Nothing flows yet: no client sends requests.',
      'The requests of {clients} have nowhere to go, and would fail.',
      'No consumer reads from {jobs}.',
      'It runs, and {db} has nothing to do.',
      'It runs, and {jobs} has nothing to do.',
      '{api} would be the bottleneck: it gets 60 req/s, and its capacity is about 76.',
    ]);
  });

  it('offers no link that its next fix would remove again', () => {
    // The worker is the likeliest caller of `api-b`, and would then feed its own queue.
    const drawing = draw(
      'clients queue service queue worker service clients>jobs jobs>api api>jobs-b jobs-b>worker api-b>api',
    );
    const { said } = doneForMe(drawing);
    expect(said.join()).not.toContain('the work never ends');
    expect(said.length).toBeLessThan(20);
  });

  it.each(PALETTE.filter(({ family }) => family).map(({ id }) => id))(
    'makes a working system around %s',
    (id) => {
      const { scenario } = doneForMe(draw(id));
      expect(check(kinds, scenario).about).toBe('ready');
      expect(lacksOf(buildModel(kinds, scenario))).toEqual([]);
      const [run, source] = [runSystem(scenario, 4), id === 'job' ? 'job' : 'clients'];
      expect(run.count(`${source}.requests.completed`)).toBeGreaterThan(id === 'job' ? 2 : 180);
    },
  );

  it.each([
    ['2 separate databases', setCount(kinds, shop, 'db', 2)],
    ['acknowledge writes that were never stored', setParam(kinds, shop, 'api', 'fallback', true)],
    [
      'would keep calling it',
      setParam(kinds, draw('clients service*2 clients>api'), 'clients', 'triesOthers', false),
    ],
    ['a cycle of calls', setParam(kinds, shop, 'api', 'calls', 'lb')],
    [
      'the work never ends',
      connect(kinds, draw('queue worker api>jobs jobs>worker', shop), 'worker', null, 'lb'),
    ],
    [
      '{limiter} would reject requests: one client sends 60 req/s, and the limit allows 20',
      connect(
        kinds,
        draw('clients topic worker limiter service clients>news news>worker limiter>api'),
        'worker',
        null,
        'limiter',
      ),
    ],
    [
      '{api} would be overloaded',
      setParam(kinds, draw('clients service clients>api'), 'clients', 'ratePerSec', 200),
    ],
  ])('names and fixes: %s', (words, edit) => {
    const { says, fixes } = check(kinds, made(edit));
    expect(says).toContain(words);
    expect(fixes).not.toEqual([]);
    for (const fix of fixes) {
      expect(check(kinds, made(fix.edit)).about).toBe('ready');
      expect(runSystem(made(fix.edit), 3).count('clients.requests.completed')).toBeGreaterThan(140);
    }
  });

  it.each([
    ['push', 'news>push', '{push} would fall behind: it gets 60 req/s, and its capacity is about 40.'],
    [
      'worker',
      'news>worker',
      '{worker} would be overloaded: it gets 60 req/s, and its capacity is about 40.',
    ],
  ])('helps a slow %s to keep up with its topic', (name, link, says) => {
    const slow = tuned(draw(`clients topic ${name} clients>news ${link}`), {
      [`${name}.serviceTimeMs`]: 200,
    });
    const { scenario, said: texts } = doneForMe(slow);
    expect(texts[0]).toBe(says);
    expect(runSystem(slow, 10).mean('news.waiting', 8)).toBeGreaterThan(100);
    expect(runSystem(scenario, 10).mean('news.waiting', 8)).toBeLessThan(20);
  });

  it('counts the trip behind a router: 4 workers ÷ (30 + 2 + 2 + 30 ms)', () => {
    const [{ perSec, share }] = loadsOf(kinds, draw('clients service shard clients>api api>db'));
    expect(perSec / share).toBeCloseTo(62.5);
  });

  it('knows that each write of a key-value store takes three disks for 0.1 ms', () => {
    const values = { 'clients.ratePerSec': 24_000, 'clients.writeRatio': 1 };
    expect(check(kinds, tuned(draw('clients key-value*6 clients>store'), values)).says).toBe(
      '{store} would be overloaded: it gets 24,000 req/s, and its capacity is about 20,000.',
    );
  });

  it.each([SHOP, `${SHOP} cache api>cache partner api>partner`, `${SHOP} cdn cdn>lb clients>cdn`])(
    'estimates the load within a fifth of a run: %s',
    (steps) => {
      const scenario = draw(steps);
      const run = runSystem(scenario, 150);
      for (const [card, node] of [
        ['api', 'api1'],
        ['db', 'db'],
      ]) {
        const estimate = loadsOf(kinds, scenario).find(({ name }) => name === card)?.share ?? 0;
        expect(Math.abs(estimate / (run.mean(`${node}.busyWorkers`, 60, 150) / 4) - 1)).toBeLessThan(0.2);
      }
    },
  );
});
