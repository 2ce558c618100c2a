import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { cardsOf, changed, type DrawnCard } from '../scenario/cards/cards';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import type { Scenario } from '../scenario/system/types';
import { paste } from './copying';
import { parseZones, setCount, setZones, spreadOf } from './members';
import { draw, made, tuned } from './testing/draw';

const lastCard = (scenario: Scenario): DrawnCard => cardsOf(scenario)[cardsOf(scenario).length - 1];
const zonesOfMembers = (scenario: Scenario): string =>
  lastCard(scenario)
    .members.map(({ zone }) => zone)
    .join('');

it('a card stays spread round-robin, whatever its count becomes', async () => {
  const parts = fc.constantFrom('service', 'cache', 'replica', 'shard', 'key-value', 'queue');
  const counts = fc.array(fc.integer({ min: 1, max: 9 }), { maxLength: 5 });
  const holds = (part: string, zoneCount: number, all: number[]): void => {
    const zones = ['a', 'b', 'c', 'd'].slice(0, zoneCount);
    const { name } = lastCard(draw(part));
    const scenario = all.reduce(
      (one, count) => made(setCount(kinds, one, name, count)),
      made(setZones(draw(part), name, zones)),
    );
    const { members, nodes } = lastCard(scenario);
    expect(zonesOfMembers(scenario)).toBe(zones.join('').repeat(9).slice(0, members.length));
    expect(spreadOf({ members })).toEqual(zones);
    expect(nodes.filter((node) => !members.includes(node) && node.zone)).toEqual([]);
    expect(checkScenario(JSON.parse(JSON.stringify(scenario)))).toEqual({ ok: true, value: scenario });
  };
  await fc.assert(fc.property(parts, fc.integer({ min: 2, max: 4 }), counts, holds), { seed: 1 });
});

it('the members of a file, which are listed zone by zone, stay in all zones', () => {
  const six = draw('service*6');
  const file = changed(six, six.nodes, (node) => ({ ...node, zone: 'aabbcc'[six.nodes.indexOf(node)] }));
  expect([3, 8].map((count) => zonesOfMembers(made(setCount(kinds, file, 'api', count))))).toEqual([
    'abc',
    'aabbccab',
  ]);
});

it('a standby goes to the next zone', () => {
  const cache = made(setZones(draw('cache'), 'cache', ['a', 'b']));
  expect(zonesOfMembers(tuned(cache, { 'cache.standby': true }))).toBe('ab');
});

it.each(['a', 'b', 'c'])('replicas in three zones outlive zone %s', (zone) => {
  const shop = draw('clients service replica clients>api api>db');
  const spread = made(setZones(tuned(shop, { 'clients.ratePerSec': 20 }), 'db', parseZones(' a, b  c,')));
  const run = runSystem(spread, 16, [`2s crash ${zone}`]);
  expect(run.count('requests.completed', 12, 16)).toBeGreaterThan(50);
  expect(run.count('requests.failed', 12, 16)).toBe(0);
});

it('a wrong zone is refused by its name', () => {
  const problemOf = (text: string): Scenario => made(setZones(draw('service*3'), 'api', parseZones(text)));
  expect(() => problemOf('a, 1b')).toThrow('“1b” cannot be a zone. A name begins with a letter');
  expect(() => problemOf('a, api')).toThrow('“api” cannot be a zone. The name api is taken');
  expect(() => problemOf('a, b, a')).toThrow('The zone a is named twice');
  expect(() => problemOf('z '.repeat(21))).toThrow('20 zones');
});

it('a paste is refused if a spare zone has the name of a component', () => {
  const copied = made(setZones(draw('service'), 'api', ['a', 'db']));
  expect(paste(kinds, draw('database'), copied).ok).toBe(false);
  expect(paste(kinds, draw('cache'), copied).ok).toBe(true);
});
