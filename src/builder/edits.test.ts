import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { inputsOf } from '../labs/testing/runs';
import { builtIn as kinds } from '../scenario/model/parts';
import { shortenScenario } from '../scenario/formats/scenarios/shorten';
import { emptyScenario, type Scenario } from '../scenario/system/types';
import { add } from './add';
import { afterJoins } from './after-joins';
import { cardOf, cardsOf, changed } from '../scenario/cards/cards';
import { connect, disconnect } from './connect';
import { copy, paste } from './copying';
import { costOf } from './cost';
import { remove, rename, setNote, setParam } from './edits';
import { joined } from './joining';
import { lanesOf } from './lanes';
import { breachOf } from './limits';
import { callFacts, setCall, setCarried, setDelay } from './link-settings';
import { drawnLinks, keyOf } from './links';
import { setCount, setZones } from './members';
import { sentencesOf } from './operations';
import { draw, linkTo, made, SHOP } from './testing/draw';

const shop = draw(SHOP);
const linksOf = (scenario: Scenario) => drawnLinks(kinds, scenario).map(keyOf);
const idsOf = ({ nodes }: Scenario) => nodes.map(({ id }) => id).join(' ');
const apiOf = (scenario: Scenario) => cardOf(scenario, 'api')?.front;

describe('links', () => {
  it('stand for those of all members, with 20 ms from clients and 1 ms inside', () => {
    expect(linksOf(shop)).toEqual(['clients requests lb', 'lb requests api', 'api data db']);
    expect(shop.links.map(({ latencyMs }) => latencyMs)).toEqual([20, 1, 1, 1, 1]);
    expect(made(disconnect(kinds, shop, linkTo(shop, 'db'))).links).toHaveLength(3);
  });

  it('lead from left to right', () => {
    expect(lanesOf(draw('database service service clients api-b>db api>api-b'))).toEqual([
      ['clients'],
      ['api'],
      ['api-b'],
      ['db'],
    ]);
  });

  it('are refused in one sentence; only events may go in a circle', () => {
    expect(() => draw('api>lb', shop)).toThrow('a cycle of calls never completes');
    expect(() => draw('api>clients', shop)).toThrow('clients only sends requests');
    expect(() => draw('db>api', shop)).toThrow('Draw the link from the caller');
    expect(() => draw('api>db', shop)).toThrow('already linked');
    expect(apiOf(draw('queue api>jobs jobs>api', shop))?.params).toMatchObject({
      events: 'jobs',
      takesFrom: 'jobs',
    });
  });

  it('to a cache need no settings for its death to fail nobody', () => {
    const cached = draw('cache api>cache', shop);
    expect(apiOf(cached)?.callSettings).toBeUndefined();
    expect(
      runSystem(cached, 10, ['2s crash cache']).rate('clients.requests.completed', 3, 10),
    ).toBeGreaterThan(50);
  });

  it('from a balancer to a second service make one group with the links of both', () => {
    const edit = connect(kinds, draw('service cache api-b>cache', shop), 'lb', null, 'api-b');
    expect(edit).toMatchObject({ says: 'api-b has joined api: lb spreads the requests over its 3 servers.' });
    expect(linksOf(made(edit))).toEqual([...linksOf(shop), 'api data cache']);
    expect(runSystem(made(edit), 3).count('api3.requests.completed')).toBeGreaterThan(40);
  });

  it('carry only writes, or can be done without', () => {
    const paid = draw('partner api>partner', shop);
    const failed = (scenario: Scenario) =>
      runSystem(scenario, 5, ['0s kill partner']).count('clients.requests.failed');
    expect(failed(paid)).toBeGreaterThan(250);
    expect(failed(made(setCarried(kinds, paid, linkTo(paid, 'partner'), 'writes')))).toBeLessThan(30);
    expect(failed(made(setCall(kinds, paid, linkTo(paid, 'partner'), { optional: true })))).toBe(0);
  });

  it('never make the writes to a store optional', () => {
    const optional = made(setCall(kinds, shop, linkTo(shop, 'db'), { optional: true }));
    const writes = made(setCarried(kinds, optional, linkTo(optional, 'db'), 'writes'));
    expect(callFacts(kinds, writes, linkTo(writes, 'db'))).toEqual({
      settings: {},
      carries: 'writes',
      optional: 'never',
    });
  });

  it('are drawn for operations too, which read as sentences', () => {
    const item = [{ steps: [{ workMs: 19, calls: [{ to: 'db' }, { to: 'partner' }] }, { workMs: 14 }] }];
    const plain = draw('service database partner');
    const own = changed(plain, plain.nodes.slice(0, 1), (node) => ({ ...node, operations: { item } }));
    expect(sentencesOf(item)).toEqual(['19 ms, then db and partner in parallel, then 14 ms']);
    expect(linksOf(made(rename(kinds, own, 'db', 'stock')))).toEqual([
      'api data stock',
      'api requests partner',
    ]);
    expect(linksOf(made(disconnect(kinds, own, linkTo(own, 'db'))))).toEqual(['api requests partner']);
  });
});

describe('cards', () => {
  it('of three kinds have one name and one count, and new members follow the others', () => {
    const pg = made(rename(kinds, made(setCount(kinds, draw('replica'), 'db', 4)), 'db', 'pg'));
    expect(cardsOf(pg)).toMatchObject([{ name: 'pg', count: 4 }]);
    expect(idsOf(pg)).toBe('pg pg1 pg2 pg3 pg4 pg-witness');
    expect(made(remove(kinds, pg, ['pg']))).toEqual(emptyScenario());
  });

  it('get spare members from an autoscaler, which cost nothing until they start', () => {
    const scaled = draw('autoscaler scaler>api', shop);
    expect(costOf(scaled)).toBe(270);
    expect(runSystem(scaled, 12, ['0s spike clients 3']).count('api3.requests.completed')).toBeGreaterThan(0);
    expect(idsOf(made(remove(kinds, scaled, ['scaler'])))).toBe(idsOf(shop));
  });

  it('cost by their cores and by the prices of the user', () => {
    expect(costOf(made(setParam(kinds, shop, 'api', 'cores', 8)), { database: 0 })).toBe(25 + 2 * 80);
  });

  it('spread their members over zones, also later ones', () => {
    const spread = made(setCount(kinds, made(setZones(shop, 'api', ['east', 'west'])), 'api', 3));
    expect(cardOf(spread, 'api')?.members.map(({ zone }) => zone)).toEqual(['east', 'west', 'east']);
  });

  it('are pasted with their links, here or in another system', () => {
    const copied = copy(shop, ['lb', 'api']);
    expect(linksOf(made(paste(kinds, shop, copied))).slice(3)).toEqual([
      'lb-b requests api-b',
      'api-b data db',
    ]);
    expect(linksOf(made(paste(kinds, emptyScenario(), copied)))).toEqual(['lb requests api']);
  });

  it('are one entry of a file each, in whatever order they were drawn and have grown', () => {
    const small = draw('balancer service replica lb>api api>db');
    const large = made(setCount(kinds, made(setCount(kinds, small, 'api', 40)), 'db', 5));
    const { nodes, links } = shortenScenario(large);
    expect(nodes.map(({ id, count = 1 }) => `${id}*${count}`).join(' ')).toBe(
      'lb*1 api*40 db*1 db*5 db-witness*1',
    );
    expect(links.length).toBeLessThan(8);
  });

  it('tell each limit at once', () => {
    expect(() => draw('service*1000000000')).toThrow('a system can have 200');
    expect(draw('service*45 service*45 api>api-b').links).toHaveLength(45 * 45);
    expect(() => made(setNote(shop, 'db', 'x'.repeat(201)))).toThrow('200 characters');
    for (const name of ['api1', 'constructor', '<b>', '', 'x'.repeat(31)])
      expect(rename(kinds, shop, 'db', name).ok).toBe(false);
    const long = Array.from('abcdefg', (letter) => letter.repeat(30));
    expect(() =>
      long.reduce((one, name) => draw(`api>${name}`, made(add(kinds, one, 'partner', name))), shop),
    ).toThrow('Use shorter names');
  });

  it('keep to the limits of a challenge', () => {
    const breach = (after: Scenario) =>
      breachOf(kinds, { offers: ['service'], given: { db: {} } }, shop, after);
    expect(breach(draw('service api-b>db', shop))).toBeNull();
    expect(breach(draw('cache', shop))).toContain('does not offer');
    expect(breach(made(remove(kinds, shop, ['db'])))).toContain('db is given');
    expect(breach(made(setParam(kinds, shop, 'api', 'workers', 9)))).toContain('is fixed');
    expect(breach(made(setParam(kinds, shop, 'api', 'retry', true)))).toBeNull();
  });
});

describe('a running system', () => {
  const join = (after: Scenario) => joined(kinds, { running: shop, before: shop, after });

  it('takes a cache and a further server, and keeps its past', () => {
    const result = join(made(setCount(kinds, draw('cache api>cache', shop), 'api', 3)));
    if (!result.ok) throw new Error(result.problem);
    const { scenario, acts } = result.value;
    const inputs = acts.map(({ action, target, args }) =>
      `4s ${action} ${target} ${args.join().replace(' ', ',')}`.trim(),
    );
    expect(inputs).toEqual(['4s join api3', '4s join cache', '4s set api.data db,cache']);
    expect(runSystem(scenario, 3.9, inputs).session.sim.hashHex()).toBe(
      runSystem(shop, 3.9).session.sim.hashHex(),
    );
    const back = afterJoins(scenario, inputsOf(inputs));
    expect([linksOf(back).at(-1), costOf(back)]).toEqual(['api data cache', 360]);
    const run = runSystem(scenario, 12, inputs);
    expect(Math.min(run.count('cache.hits'), run.count('api3.requests.completed'))).toBeGreaterThan(50);
  });

  it('says why it must start anew', () => {
    const edits = [
      rename(kinds, shop, 'db', 'pg'),
      setParam(kinds, shop, 'api', 'memoryMb', 9),
      setDelay(kinds, shop, linkTo(shop, 'db'), 9),
      add(kinds, shop, 'shard'),
    ];
    expect(edits.map((edit) => join(made(edit)))).toMatchObject([
      { problem: 'db was renamed or replaced' },
      { problem: '“Memory” of api is set at the start' },
      { problem: 'the delays of the network are set at the start' },
      { problem: 'the servers of db-b are set at the start' },
    ]);
  });
});
