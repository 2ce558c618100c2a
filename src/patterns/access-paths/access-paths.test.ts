// @quick
import init from 'sql.js';
import { expect, it } from 'vitest';
import { cityOf, friendsOf, ordersOf, PEOPLE } from './data';
import { beginPath, FAMILIES, gather, perform, readsOf, shardOf, takeAnswer } from './index';
import { lookupsOf, pagesOf, writesOf } from './pages';
import { createPosts, insertPost, searchPosts } from './posts';
import type { Read, ReadQuery, Rules, Task } from './index';

const PLAIN: Rules = {
  $shared: true,
  family: 'document',
  joins: false,
  multiGet: true,
  transactions: false,
  ordersBy: 'customer',
};

function walk(task: Task, changed: Partial<Rules>, person = 7, count = 3) {
  const rules = { ...PLAIN, ...changed };
  const path = beginPath(rules, task, person, 8);
  const cost = { trips: 0, rows: 0, shards: new Set<number>() };
  const answer = (query: ReadQuery): number[] => {
    const found = [...readsOf(query, rules, count)].flatMap(([place, read]) => {
      const { ids, rows } = perform(read, rules.family);
      cost.rows += rows;
      cost.shards.add(place);
      return ids;
    });
    const gathered = gather(query, found);
    return 'ids' in gathered ? gathered.ids : answer(gathered.next);
  };
  for (let query = path.todo.shift(); query; query = path.todo.shift()) {
    cost.trips++;
    takeAnswer(path, rules, task === 'transfer' ? [] : answer(query as ReadQuery));
  }
  return { ...cost, shards: cost.shards.size, ids: [...path.ids].sort((a, b) => a - b) };
}

it('[AP1] keys spread evenly over the shards', () => {
  const places = Array.from({ length: PEOPLE }, (_, key) => shardOf(key, 3));
  for (const place of [0, 1, 2]) expect(places.filter((one) => one === place).length).toBeGreaterThan(290);
});

it('[AP2] [AP7] families keep the same data in other numbers of rows', () => {
  const rows = (task: Task): number[] => FAMILIES.map((family) => walk(task, { family }).rows);
  expect(rows('profile')).toEqual([3, 1, 1, 1, 1, 1]);
  expect(rows('orders')).toEqual([80, 20, 21, 20, 100, 20]);
  expect(rows('friends')).toEqual([420, 21, 21, 420, 21, 21]);
});

it('[AP3] [AP4] a join takes 1 trip, multi-get 2, single keys 21; a transaction 1, and two writes 2', () => {
  expect([{ joins: true }, {}, { multiGet: false }].map((one) => walk('friends', one).trips)).toEqual([
    1, 2, 21,
  ]);
  expect([{ transactions: true }, {}].map((one) => walk('transfer', one).trips)).toEqual([1, 2]);
});

it.each([1, 3, 8])('[AP5] a query without the shard key asks all of %d shards', (count) => {
  expect(walk('orders', {}, 7, count).shards).toBe(1);
  expect(walk('orders', { ordersBy: 'order' }, 7, count).shards).toBe(count);
});

it('[AP6] all rules give what SQLite gives', async () => {
  const db = new (await init()).Database();
  const pairs = (people: number[], of: (person: number) => number[]): string =>
    people.flatMap((person) => of(person).map((id) => `(${person}, ${id})`)).join();
  const all = Array.from({ length: PEOPLE }, (_, person) => person);
  db.run(`CREATE TABLE friends (person, friend); INSERT INTO friends VALUES ${pairs(all, friendsOf)}`);
  db.run(`CREATE TABLE orders (customer, id); INSERT INTO orders VALUES ${pairs([6, 7, 8], ordersOf)}`);
  const ids = (sql: string): unknown[] =>
    db.exec(`SELECT DISTINCT id FROM (${sql}) ORDER BY id`)[0].values.flat();
  const friends = ids(
    'SELECT b.friend AS id FROM friends a JOIN friends b ON b.person = a.friend WHERE a.person = 7',
  );
  const orders = ids('SELECT id FROM orders WHERE customer = 7 ORDER BY id DESC LIMIT 20');
  db.close();
  for (const family of FAMILIES) {
    for (const changed of [{}, { joins: true }, { multiGet: false }, { ordersBy: 'order' }] as const) {
      expect(walk('friends', { family, ...changed }).ids).toEqual(friends);
      expect(walk('orders', { family, ...changed }).ids).toEqual(orders);
    }
  }
});

it('[AP8] [AP9] an index reads only the matches, and has a new post from the next refresh on', () => {
  const [scanned, indexed] = [false, true].map((isIndexed) => createPosts({ place: 0, of: 1 }, isIndexed));
  // The second message is a duplicate.
  for (const posts of [scanned, indexed]) for (const us of [1200, 1300]) insertPost(posts, 3003, us, 1000);
  // Every eleventh post has the word: 0, 11, … 2992, and the new one.
  const ids = Array.from({ length: 274 }, (_, i) => 11 * i);
  expect(searchPosts(scanned, 'kite', 1300)).toEqual({ ids, rows: 3001 });
  expect(searchPosts(indexed, 'kite', 1999)).toEqual({ ids: ids.slice(0, -1), rows: 273 });
  expect(searchPosts(indexed, 'kite', 2000)).toEqual({ ids, rows: 274 });
});

const pages = (read: Read): number[] =>
  FAMILIES.map((family) => pagesOf(read, perform(read, family), family));

it('[AP10] a hash table has the shortest lookup, a partition the shortest range, and a graph the shortest hop', () => {
  expect(pages({ table: 'profile', keys: [7] })).toEqual([9, 3, 1, 2, 3, 3]);
  expect(pages({ customer: 7, share: null })).toEqual([23, 23, 21, 2, 103, 23]);
  expect(pages({ table: 'friends', keys: [7, 8] })).toEqual([6, 6, 2, 4, 2, 6]);
});

it('[AP13] a join looks up each friend, and a traversal or a range only its start', () => {
  const join: ReadQuery = { op: 'joinFriends', person: 7 };
  expect([lookupsOf(join, 'relational'), lookupsOf(join, 'graph')]).toEqual([21, 1]);
  expect(lookupsOf({ op: 'newestOrders', customer: 7 }, 'wideColumn')).toBe(1);
  expect(lookupsOf({ op: 'get', table: 'order', keys: [7, 8] }, 'keyValue')).toBe(2);
});

it('[AP11] an index reads the 20 profiles of a city, and a scan all 1,000', () => {
  const read = { city: cityOf(7), share: { place: 0, of: 1 } };
  const found = FAMILIES.map((family) => perform(read, family));
  expect(found.map(({ rows }) => rows)).toEqual([60, 20, 1000, 1000, 20, 20]);
  for (const { ids } of found) expect(ids).toEqual(Array.from({ length: 20 }, (_, i) => 7 + 50 * i));
  expect(pages(read)).toEqual([3 + 20 + 40 * 3, 23, 1, 1, 23, 23]);
});

it('[AP12] a write pays for each row and index, and only in a graph for further shards', () => {
  expect(FAMILIES.map((family) => writesOf(7, family, 1).get(0))).toEqual([15, 9, 1, 0, 9, 21]);
  expect(FAMILIES.map((family) => writesOf(7, family, 1000).size)).toEqual([1, 1, 1, 1, 3, 1]);
});
