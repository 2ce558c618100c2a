/** In the labs about data and messages, a card shows only its own node's state, also after faults that no lab invites. */
import { describe, expect, it } from 'vitest';
import { diskOf, stateOf, type SeenNode } from '../../../kernel/index';
import { everyNth, isLong } from '../../../kernel/testing/effort';
import { loadLesson } from '../../../labs/lessons';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import { CHAT_CROWD } from '../../../nodes/chat/kinds';
import { LEASE_CANDIDATE } from '../../../nodes/leases/kinds';
import { LOG_BROKER } from '../../../nodes/partitioned-log/kinds';
import { usersAt } from '../../../nodes/replication/region-users/addresses';
import { SAGA_PARTICIPANT } from '../../../nodes/saga/kinds';
import { runViewOf } from '../../../run/metrics/view';
import { detailsAt, detailsRequestOf } from '../testing/look';

const FAULT_SEC = 6;
const ACTIONS = isLong ? ['isolate', 'kill', 'crash'] : ['isolate', 'kill'];
const LATER_SEC = isLong ? [4, 5, 6] : [4];

/** The lab as it opens, some seconds after a fault. The target's own card is opened too. */
async function sceneAfter(id: string, action: string, target: string, laterSec: number) {
  const [{ lab: base }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  const lab = { ...base, ...lesson?.picture };
  const session = runFor(lab, FAULT_SEC + laterSec, {
    inputs: [`${FAULT_SEC}s ${action} ${target}`],
    knobs: lesson?.opening,
  });
  const request = detailsRequestOf(lab, session, lab.opening?.opened ?? []);
  const own = request.cards.some((card) => card.id === target) ? [] : [{ id: target }];
  const { cards, arrows } = await detailsAt(session, { ...request, cards: [...request.cards, ...own] });
  const nodes: readonly SeenNode[] = session.sim.world.nodes;
  const logs = (card: string) => cards[card]?.widgets.filter((one) => one.is === 'log') ?? [];
  return {
    action,
    target,
    cards,
    arrows,
    nodes,
    node: (name: string) => nodes.filter((node) => node.id === name)[0],
    words: (card: string) => JSON.stringify(cards[card] ?? {}),
    entries: (card: string) =>
      logs(card).flatMap((log) =>
        log.form === 'row' ? log.rows.flatMap((row) => row.entries) : log.entries,
      ),
    count: (metric: string) => runViewOf(session).count(metric, FAULT_SEC),
  };
}

type Scene = Awaited<ReturnType<typeof sceneAfter>>;

/** By lab: the rule, the nodes to break, and its check. */
const RULES: Record<string, [rule: string, targets: string[], check: (scene: Scene) => void]> = {
  cap: [
    'a replica holds no write that never reached it, and an AP store speaks of no majority',
    ['south-ap', 'north-ap', 'ap2'],
    ({ words, target }) => {
      for (const id of ['ap1', 'ap2', 'ap3']) expect(words(id)).not.toMatch(/in doubt|rejected|M..ority/);
      expect(words(target === 'north-ap' ? 'ap1' : 'ap2')).not.toContain('Serves');
    },
  ],
  'graphql-n-plus-one': [
    'no query is drawn that needs the result of one that failed',
    ['db'],
    ({ cards, words }) => {
      expect(cards.api?.widgets).toMatchObject([{ slots: [{}, { state: 'absent' }, { state: 'absent' }] }]);
      expect(words('db')).not.toContain('ms/query');
    },
  ],
  cqrs: [
    'the bus holds no payment that it never received, and the phone shows no success',
    ['bus', 'store', 'writer'],
    ({ entries, words, target }) => {
      expect(words('users')).toContain(target === 'bus' ? 'Your change is missing.' : 'Your request failed.');
      expect(entries('bus').filter(({ isFollowed }) => isFollowed)).toEqual([]);
      expect(words('balances')).not.toContain('in the bus');
    },
  ],
  'partitioned-log': [
    'a member shows only its own work, and nothing is called skipped before it is counted',
    ['c1', 'c3', 'b2'],
    ({ words, count, target, node, entries, cards }) => {
      for (const id of ['c1', 'c2', 'c3'])
        expect(words(id)).not.toMatch(new RegExp(`"(?!${id})c\\d |by c\\d`));
      if (count('results.skipped') === 0) expect(words('consumers')).not.toMatch(/\d records? skipped/);
      const partition = Number(cards.results?.follows?.split(' ').at(-1));
      for (const id of ['brokers', 'results']) expect(words(id)).toContain(`partition ${partition}"`);
      const end = diskOf(node(target), LOG_BROKER)?.logs[partition].end ?? Infinity;
      expect(entries(target).filter(({ at }) => at >= end)).toEqual([]);
    },
  ],
  saga: [
    'a participant and the buyer show what the books hold, whatever the orchestrator believes',
    ['payments', 'inventory', 'shipping', 'orchestrator'],
    ({ cards, node, entries, words }) => {
      const order = Number(cards.orchestrator?.follows?.split(' ')[1]);
      const held = (id: string) => diskOf(node(id), SAGA_PARTICIPANT)?.books.holdings.get(order)?.state;
      expect(order).toBeGreaterThan(0);
      for (const id of ['orders', 'payments', 'inventory', 'shipping'])
        expect(entries(id)[0].state === 'due', id).toBe(held(id) === undefined);
      expect(/still held|held for now/.test(words('web'))).toBe(held('payments') === 'held');
    },
  ],
  chat: [
    'a gateway counts only its own clients, and nobody is rejected or paced without a cause',
    ['gateway1', 'gateway2'],
    ({ cards, nodes, words, count }) => {
      const open = nodes
        .flatMap((node) => stateOf(node, CHAT_CROWD)?.shares ?? [])
        .reduce((sum, share) => sum + (share.gateway === 'gateway2' ? share.open : 0), 0);
      const shown = (cards.gateway2?.widgets ?? [])
        .flatMap((one) => (one.is === 'crowd' && one.form === 'fills' ? one.parts : []))
        .reduce((sum, part) => sum + part.count, 0);
      expect(shown).toBeLessThanOrEqual(open);
      expect(words('gateway2')).not.toMatch(/opens \d/);
      expect(words('gateway2') + words('crowds')).not.toMatch(/one by one|your turn/);
      if (count('gateway1.refused') + count('gateway2.refused') === 0)
        expect(words('crowds')).not.toContain('Rejected');
    },
  ],
  'social-feed': [
    'the phone calls the feed stale while a writer is behind',
    ['w1', 'w4'],
    ({ words, count }) => {
      if (count('oldLooks') > 0) expect(words('posts')).toMatch(/\d posts? late/);
      expect(words('readers').includes('My feed is stale.')).toBe(count('oldLooks') > 0);
    },
  ],
  gossip: [
    'the first line tells what has happened to the member, and nobody who knows that it is dead sends it requests',
    ['m1', 'm3'],
    ({ words, action, target }) => {
      if (!words('members').includes('heard nothing')) expect(words('members')).not.toContain('a request is');
      expect(words('members')).toContain(
        action === 'isolate' ? `${target} is alive, but cut off` : `${target} is really down`,
      );
    },
  ],
  'work-queue': [
    'unfinished jobs say that they are not counted as lost yet',
    ['c2', 'c3'],
    ({ words, target, count }) => {
      expect(words(target).includes('counted as lost in')).toBe(words(target).includes('no redelivery'));
      if (count('queue.losses') === 0) expect(words(target)).not.toContain('here: lost');
    },
  ],
  sharding: [
    'a shard shows the keys that are unavailable, and no request that never reached it',
    ['s1', 's4'],
    ({ cards, target }) => {
      expect(cards[target]?.widgets).toMatchObject([
        { slots: [{ title: expect.stringMatching(/^orders \d+ to \d+/) as string }] },
      ]);
    },
  ],
  'leader-lease': [
    'the storage says that there is no leader only when there is none, and an expired lease is no lease',
    ['storage', 'n1', 'store'],
    ({ nodes, words, arrows, target }) => {
      if (target === 'store' && words('store').includes('expired'))
        expect(arrows.map(({ note }) => note)).not.toContain('with the lease');
      const isLed = nodes.some((node) => stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding');
      expect(isLed && words('storage').includes('No leader')).toBe(false);
    },
  ],
  replication: [
    'a replica that is down or cut off does not wait, catch up or keep up',
    ['db1', 'db3'],
    ({ words, target, action }) => {
      expect(words(target)).not.toMatch(
        action === 'isolate' ? /catching up/ : /catching up|waits for an|up to date/,
      );
    },
  ],
  'sync-vs-async': [
    'the shop shows no failure of an order that never reached it',
    ['sync', 'chain'],
    ({ words, cards, count }) => {
      expect(words('chain')).not.toContain('Return “failed”');
      const pile = cards.chain?.widgets.find((one) => one.is === 'vessel');
      const own = ['failed', 'rejected', 'timedOut'].map((end) => count(`chain.requests.${end}`));
      expect(pile?.level).toBeLessThanOrEqual(own.reduce((sum, one) => sum + one));
      expect(pile?.name === 'failed so far').toBe(pile?.level === count('sync.failures'));
    },
  ],
  'web-attacks': [
    'the shop shows no search while no user reaches it',
    ['users', 'shop'],
    ({ words }) => {
      expect(words('shop')).not.toContain('searched by');
    },
  ],
  observability: [
    'a trace from before the fault says its age',
    ['front'],
    ({ words }) => {
      expect(words('collector')).toMatch(/example: [\d.]+ s ago|It has no trace/);
    },
  ],
  'service-discovery': [
    'the registry does not show a server as healthy that cannot send heartbeats',
    ['s1'],
    ({ words }) => {
      expect(words('registry')).toMatch(/(dead|isolated), but still listed/);
    },
  ],
  'event-sourcing': [
    'the phone shows no success while all changes fail, and the store names the account of its events',
    ['store'],
    ({ words }) => {
      expect(words('store')).toMatch(/"name":"account-\d+"/);
      expect(words('users')).not.toContain('Your balance');
      expect(words('users')).toContain('Your request failed.');
      expect(words('services')).not.toContain('new event is added');
    },
  ],
  'zero-trust': [
    'a gateway shows no request of a sender that is cut off, and rejects none that passed all checks',
    ['gateway', 'app'],
    ({ cards, target, words }) => {
      const lanes = (cards.gateway?.widgets ?? []).flatMap((one) => (one.is === 'gates' ? one.lanes : []));
      expect(lanes.length === 0).toBe(target === 'gateway');
      expect(words('gateway')).not.toMatch(/rejected: (timeout|no server)/);
    },
  ],
  'multi-region': [
    'users fail at a region that they cannot reach',
    ['east', 'west', 'east-users'],
    ({ words, target, action, nodes }) => {
      const isFailing = target === 'east-users' ? action === 'isolate' : usersAt(nodes, target) > 0;
      expect(words('users').includes(`still call ${target.slice(0, 4)}, and fail`)).toBe(isFailing);
    },
  ],
  'database-choice': [
    'a database that is down or cut off carries out no transfer',
    ['relational', 'key-value'],
    ({ cards, target }) => {
      expect(cards[target]?.widgets).toMatchObject([{ steps: [{ items: [] }, { items: [] }] }]);
    },
  ],
};

describe.each(testedLabs.filter(({ id }) => id in RULES))('$id', ({ id }) => {
  const [rule, targets, check] = RULES[id];
  const faults = targets.flatMap((target) => ACTIONS.map((action) => [action, target]));
  it.each(everyNth(faults, 3))(
    `${rule}: %s %s`,
    async (action, target) => {
      for (const laterSec of LATER_SEC) check(await sceneAfter(id, action, target, laterSec));
    },
    60_000,
  );
});
