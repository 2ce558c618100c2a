import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { setParam } from '../../../builder/edits';
import { partitionsOf } from '../../../builder/growth';
import { valuesOf } from '../../../builder/kinds';
import { callFacts } from '../../../builder/link-settings';
import { drawnLinks } from '../../../builder/links';
import { setManaged, setZones } from '../../../builder/members';
import { draw, made, SHOP, tuned } from '../../../builder/testing/draw';
import { drawings, sketch } from '../../../builder/testing/random';
import { cardOf, cardsOf } from '../../../scenario/cards/cards';
import { builtIn as kinds } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { resultOf } from '../../testing/breaking';
import { runFault } from '../../testing/incidents';
import type { Candidate, Case } from './ideas';
import { outcomeOf } from './outcome';
import { candidatesFor } from './remedies';
import { zoneCandidatesFor } from './zones';

function candidates(scenario: Scenario, name: string, more: Partial<Case> = {}): Candidate[] {
  const card = resultOf(cardOf(scenario, name) ?? `There is no ${name}.`);
  return candidatesFor({ kinds, scenario, card, isLost: true, needs: null, p99Ms: 200, ...more });
}

const crash = (scenario: Scenario, part: string, toUs = 18_300_000) =>
  outcomeOf([runFault(scenario, { action: 'crash', part }, { toUs })]).incident;

describe('a fallback', () => {
  const offers = (steps: string, name = 'api-b'): boolean =>
    candidates(
      draw(`clients service service database clients>api api>api-b api>db ${steps}`.trim()),
      name,
    ).some(({ means }) => means === 'a fallback');

  it('is offered for a service that stores nothing', () => {
    expect(offers('')).toBe(true);
  });

  it.each([
    ['search api-b>search', 'api-b'],
    ['queue api-b>jobs', 'api-b'],
    ['partner api-b>partner', 'api-b'],
    ['topic api>news', 'news'],
    ['queue api>jobs', 'jobs'],
  ])('is not offered with %s for %s, since writes would vanish', (steps, name) => {
    expect(offers(steps, name)).toBe(false);
  });
});

it('no candidate on a random drawing skips a call that takes events, or adds an asynchronous replica', async () => {
  for (const scenario of await fc.sample(drawings, { numRuns: 12, seed: 61 }))
    for (const card of cardsOf(scenario))
      for (const { says, scenario: changed } of candidates(scenario, card.name)) {
        const about = `${sketch(scenario)}: ${says}`;
        const isOptional = (one: Scenario) =>
          drawnLinks(kinds, one).filter(
            (link) => link.type === 'events' && callFacts(kinds, one, link)?.settings.optional,
          );
        expect(isOptional(changed).length, about).toBe(isOptional(scenario).length);
        const grown = cardOf(changed, card.name);
        if (grown?.part?.id === 'replica' && grown.count > card.count)
          expect(valuesOf(kinds, grown.members[0]).waitsFor, about).toBe('some');
      }
});

it('widens the window of a topic before it buys instances', () => {
  const scenario = tuned(draw('clients service topic worker clients>api api>news news>worker'), {
    'worker.workers': 64,
    'news.window': 8,
  });
  const [first] = candidates(scenario, 'worker', { isLost: false, needs: 2.5 });
  expect(first.says).toBe('Let news have 64 messages in flight to each consumer, not 8');
});

it('gives a managed service no instances', () => {
  const scenario = made(setManaged(kinds, draw(SHOP), 'lb', true));
  expect(candidates(scenario, 'lb', { isLost: false, needs: 2 })).toEqual([]);
});

it('grows a large group by a large step', () => {
  const scenario = draw('clients balancer service*40 clients>lb lb>api');
  const counts = candidates(scenario, 'api').map((one) => cardOf(one.scenario, 'api')?.count);
  expect([...new Set(counts)].sort()).toEqual([40, 50, 60]);
});

it.each(['some', 'all'])('keeps a pair that waits for %s replicas writing, and loses nothing', (waitsFor) => {
  const pair = tuned(draw('clients service replica*2 clients>api api>db'), {
    'clients.ratePerSec': 20,
    'clients.writeRatio': 0.5,
    'api.workers': 64,
    'db-replicas.waitsFor': waitsFor,
  });
  expect(crash(pair, 'db').outcome).toBe('lasts');
  for (const sparesLeader of [undefined, true] as const)
    expect(outcomeOf([runFault(pair, { action: 'crash', part: 'db', sparesLeader })]).incident.cause).toMatch(
      /acknowledges no write: each waits for \S+, a synchronous replica\.$/,
    );
  for (const { says, scenario } of candidates(pair, 'db').slice(0, 2))
    expect(crash(scenario, 'db'), says).toMatchObject({ outcome: 'recovers', lostWrites: [0, 0] });
});

it('spreads everything that a zone takes down, so that the system recovers', () => {
  const drawn = tuned(draw(`${SHOP} queue worker api>jobs jobs>worker`), {
    'clients.ratePerSec': 20,
    'clients.writeRatio': 0.3,
  });
  const inOneZone = ['lb', 'api', 'db', 'jobs', 'worker'].reduce(
    (one, name) => made(setZones(one, name, ['east'])),
    drawn,
  );
  expect(crash(inOneZone, 'east').remains).toEqual([1, 1]);
  const [spread] = zoneCandidatesFor({ kinds, scenario: inOneZone, p99Ms: 200 }, 'east').filter(
    ({ means }) => means === 'instances in other zones',
  );
  expect(spread.says).toMatch(/2 instances of api, 2 replicas of db, a standby of jobs/);
  for (const zone of ['east', 'east-2'])
    expect(crash(spread.scenario, zone), zone).toMatchObject({
      outcome: 'recovers',
      lostWrites: [0, 0],
      backlog: null,
    });
});

it('gives an object store no replica, but a provider or a higher limit', () => {
  const managed = draw('clients service object-store clients>api api>files');
  const own = made(setManaged(kinds, managed, 'files', false));
  const all = candidates(own, 'files');
  expect(all.map(({ means }) => means)).not.toContain('replicas');
  expect(all[0].says).toBe('Use a managed object store for files');
  expect([own, all[0].scenario].map((one) => crash(one, 'files').outcome)).toEqual(['lasts', 'none']);
  expect(candidates(managed, 'files', { isLost: false, needs: 1.4 })[0].says).toBe(
    'Let files serve 400 requests at a time, not 200',
  );
});

it('gives idle consumers partitions first, and adds none that would have no partition', () => {
  const topic = (workers: string): Scenario =>
    tuned(draw(`clients service topic ${workers} clients>api api>news news>worker`), {
      'news.partitions': 1,
    });
  const overloaded = { isLost: false, needs: 2 };
  const group = topic('worker*4');
  expect(candidates(group, 'worker', overloaded)[0].says).toBe('Give news 4 partitions, not 1');
  const single = made(setParam(kinds, topic('worker'), 'worker', 'sharesTopics', false));
  for (const before of [group, single])
    for (const { says, scenario } of candidates(before, 'worker', overloaded))
      expect(partitionsOf(scenario, 'news'), says).toBe(cardOf(scenario, 'worker')?.count);
  expect(candidates(group, 'news')[0].says).toBe('Give news a standby');
});

it('tells why six quorum servers do not outlive one of three zones, and keeps five replicas', () => {
  const drawn = tuned(draw('clients service key-value*6 clients>api api>store'), {
    'api.workers': 64,
    'store.zoneAware': false,
  });
  const scenario = made(setZones(drawn, 'store', ['a', 'b', 'c']));
  expect(crash(scenario, 'a').cause).toMatch(/^store places the 3 replicas of a key without regard to zones/);
  const fix = zoneCandidatesFor({ kinds, scenario, p99Ms: 200 }, 'a').find(({ says }) =>
    says.includes('5 replicas'),
  );
  expect(fix && crash(fix.scenario, 'a').remains).toEqual([0, 0]);
});

it('speeds up replicas that cannot keep up, and names the servers that get no reads yet', () => {
  const scenario = tuned(draw('clients service replica clients>api api>db'), {
    'clients.ratePerSec': 2000,
    'clients.writeRatio': 0.2,
    'db-replicas.applyTimeMs': 5,
    'db.readsFrom': 'primary',
  });
  const all = candidates(scenario, 'db').map(({ says }) => says);
  expect(all[0]).toBe('Let the replicas of db apply a write in 1 ms, not 5');
  expect(all).toContain('Read from the replicas of db too');
});

it('does not fix the loss of a zone by moving the primary to the next one', () => {
  const zones = ['a', 'b', 'c'];
  const scenario = made(setZones(draw('clients service replica clients>api api>db'), 'db', zones));
  const all = zoneCandidatesFor({ kinds, scenario, p99Ms: 200 }, 'a');
  expect(all.map(({ says }) => says).join()).toContain('semi-synchronous replicas of db');
  for (const one of all) expect(cardOf(one.scenario, 'db')?.members.map(({ zone }) => zone)).toEqual(zones);
});
