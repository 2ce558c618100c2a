/** Settings that ordinary designs need, as the builder sets them. */
import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { builtIn as kinds } from '../scenario/model/parts';
import { setParam } from './edits';
import { loadsOf } from './load';
import { draw, made } from './testing/draw';

describe('workers that share a topic', () => {
  const drawn = draw('clients topic worker*3 push*2 clients>news news>worker news>push');
  const shared = made(setParam(kinds, drawn, 'push', 'sharesTopics', false));
  const done = (run: ReturnType<typeof runSystem>, ids: string[]): number[] =>
    ids.map((id) => run.count(`${id}.requests.completed`));

  it('[PS9] get each message once between them, while other subscribers get all', () => {
    const run = runSystem(shared, 12, ['10s spike clients 0']);
    const [published, shares] = [run.count('news.published'), done(run, ['worker1', 'worker2', 'worker3'])];
    expect(shares.reduce((a, b) => a + b)).toBe(published);
    expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
    expect(done(run, ['push1', 'push2'])).toEqual([published, published]);
    expect(loadsOf(kinds, shared).find(({ name }) => name === 'worker')?.perSec).toBeCloseTo(60);
  });

  it.each(['crash', 'kill', 'pause'])('[PS9] do the messages of a member after its %s', (fault) => {
    const run = runSystem(shared, 14, [`5s ${fault} worker1`, '10s spike clients 0']);
    const all = done(run, ['worker1', 'worker2', 'worker3']).reduce((a, b) => a + b);
    expect([all, run.mean('news.waiting', 13)]).toEqual([run.count('news.published'), 0]);
  });
});

describe.each([
  ['cache', 'clients service*2 cache*2 database clients>api api>cache api>db', 'cache1'],
  ['cdn', 'clients cdn service*2 clients>cdn cdn>api', 'cdn'],
])('a %s that starts warm', (name, steps, id) => {
  const cold = draw(steps);
  const warm = made(setParam(kinds, cold, name, 'startsWarm', true));
  const hits = ({ count }: ReturnType<typeof runSystem>, fromSec: number): number =>
    count(`${id}.hits`, fromSec, fromSec + 2) / count(`${id}.lookups`, fromSec, fromSec + 2);

  it('has hits from the first second, and its entries do not expire together', () => {
    const run = runSystem(warm, 63);
    expect(hits(runSystem(cold, 2), 0)).toBeLessThan(0.5);
    expect(hits(run, 0)).toBeGreaterThan(0.7);
    expect(hits(run, 60)).toBeGreaterThan(0.5);
  });

  it('is empty after a crash', () => {
    expect(runSystem(warm, 2.2, [`1s..2s crash ${id}`]).mean(`${id}.entries`, 2)).toBeLessThan(20);
  });
});

describe('a balancer with a second group', () => {
  const two = made(
    setParam(kinds, draw('clients balancer service*3 partner clients>lb lb>api'), 'lb', 'canary', 'partner'),
  );
  const split = made(setParam(kinds, two, 'lb', 'canaryRatio', 0.4));

  it('gives it its share, and spreads the rest evenly', () => {
    const { count } = runSystem(split, 60);
    const [second, ...usual] = ['partner', 'api1', 'api2', 'api3'].map((id) =>
      count(`${id}.requests.arrived`),
    );
    expect(second / count('lb.requests.arrived')).toBeCloseTo(0.4, 1);
    expect(Math.max(...usual) - Math.min(...usual)).toBeLessThanOrEqual(1);
    expect(loadsOf(kinds, split).find(({ name }) => name === 'api')?.perSec).toBeCloseTo(36);
  });

  it('gives all to the first group while the second is dead', () => {
    const { count } = runSystem(split, 20, ['5s crash partner']);
    expect(count('requests.timedOut', 10) + count('requests.rejected')).toBe(0);
  });
});
