// @quick
import { describe, expect, it } from 'vitest';
import { confirm, resume, takeBatch, withSpreads, writerOf, writesIn, type FanOutJob } from './backlog';
import { append, feedOf, type Feeds } from './feeds';
import { audienceOf, CELEBRITY, followedBy, FRIEND, placeIn } from './follows';
import { isFollowed, writeProbability } from './hot-feed';
import { asksFor, fanOut, reachOf, WAYS, feedWritesFor, type Rules, type Way } from './ways';

const SKEW = 0.7;
const GRAPH = { users: 300, followers: 7, celebrityFollowers: 200 };
const USERS = Array.from({ length: GRAPH.users }, (_, user) => user);
const rateOf = (user: number): number => (user === CELEBRITY ? GRAPH.users : user + 1) ** -SKEW;
const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0);

function rulesWith(looks: number, pullCost: number, followers = GRAPH.followers): Rules {
  return { ...GRAPH, followers, pullsAbove: 100, reach: reachOf(looks, pullCost, SKEW) };
}

function costOf(way: Way, rules: Rules, looks: number, pullCost: number): number {
  const writes = [CELEBRITY, ...USERS].map((author) => rateOf(author) * feedWritesFor(way, rules, author));
  const asks = USERS.map((reader) => rateOf(reader) * asksFor(way, rules, reader, followedBy(rules, reader)));
  return sum(writes) + sum(asks) * looks * pullCost;
}

describe('push or pull', () => {
  it('[FD1] [FD2] readers follow exactly the authors whose followers they are', () => {
    for (const reader of USERS) {
      const authors = [CELEBRITY, ...USERS].filter((one) => placeIn(audienceOf(GRAPH, one), reader) >= 0);
      expect(followedBy(GRAPH, reader)).toEqual(authors);
    }
  });

  it.each(WAYS)('[FD3] by %s each follow is pushed or pulled, and not both', (way) => {
    const rules = rulesWith(1.3, 1);
    for (const reader of USERS)
      for (const author of followedBy(rules, reader)) {
        const isPushed = placeIn(audienceOf(rules, author), reader) < feedWritesFor(way, rules, author);
        expect(asksFor(way, rules, reader, [author])).toBe(isPushed ? 0 : 1);
      }
  });

  it.each(WAYS)('[FD3] by %s a post gets as many feed writes as its cost counts', (way) => {
    for (const pullsAbove of [0, 6, 7, 199, 200, 300, 400])
      for (const celebrityFollowers of [200, 400]) {
        const rules = { ...rulesWith(1.3, 1), pullsAbove, celebrityFollowers };
        const authors = [CELEBRITY, FRIEND, ...USERS];
        expect(authors.map((author) => fanOut(way, rules, author))).toEqual(
          authors.map((author) => feedWritesFor(way, rules, author)),
        );
      }
  });

  it.each([3, 30])('[FD4] FF-2: with %i followers, by follow pushes where that costs less', (followers) => {
    const [looks, pullCost] = [2.3, 0.7];
    const rules = rulesWith(looks, pullCost, followers);
    const wrong = USERS.flatMap((reader) =>
      followedBy(rules, reader).filter((author) => {
        const isCheaper = looks * rateOf(reader) * pullCost > rateOf(author);
        return asksFor('follow', rules, reader, [author]) !== (isCheaper ? 0 : 1);
      }),
    );
    expect(wrong).toEqual([]);
  });

  it('[FD5] by follow never costs more than the cheapest other way', () => {
    for (const looks of [0.01, 0.3, 1, 5, 100])
      for (const pullCost of [0.1, 1, 10]) {
        const costs = WAYS.map((way) => costOf(way, rulesWith(looks, pullCost), looks, pullCost));
        expect(costs[WAYS.indexOf('follow')]).toBe(Math.min(...costs));
      }
  });
});

describe('fan-out', () => {
  const audience = (count: number) => ({ first: 0, stride: 1, count });
  const waiting = (post: number, count: number): FanOutJob => ({
    spread: { $shared: true, id: post, post, author: 0, audience: audience(count), sinceUs: 0 },
    batched: 0,
    written: 0,
  });

  it('[FD6] [FD7] writes in order, and again what was not confirmed', () => {
    const backlog = [waiting(1, 15), waiting(2, 3), waiting(3, 4)];
    expect(confirm(backlog, takeBatch(backlog, 10))).toEqual([]);
    const lost = takeBatch(backlog, 10);
    expect(lost.map((range) => writesIn([range]))).toEqual([5, 3, 2]);
    resume(backlog);
    expect(takeBatch(backlog, 10)).toEqual(lost);
    expect(confirm(backlog, lost).map(({ post }) => post)).toEqual([1, 2]);
    expect(writesIn(takeBatch(backlog, 10))).toBe(2);
  });

  it('[FD8] [FD9] a feed has each id once, and only the newest', () => {
    const feeds: Feeds = new Map();
    for (const [post, from, to] of [
      [1, 0, 9],
      [2, 0, 5],
      [2, 5, 9],
      [2, 0, 5],
      [3, 0, 2],
    ])
      append(feeds, { $shared: true, post, audience: audience(9), from, to }, 2);
    for (const post of [4, 5, 6])
      append(feeds, { $shared: true, post, audience: { first: 9, stride: 10, count: 1 }, from: 0, to: 1 }, 2);
    expect([1, 8, 9, 10].map((reader) => feedOf(feeds, reader, 2))).toEqual([[2, 3], [2], [5, 6], []]);
  });

  it('[FD10] authors are spread evenly over the writers', () => {
    expect([CELEBRITY, 0, 1, 2, 3, 4].map((author) => writerOf(author, 4))).toEqual([3, 0, 1, 2, 3, 0]);
  });

  it('[FD11] a post that is dropped while its batch is open does not hold up the others', () => {
    const before = [waiting(1, 5), waiting(2, 9)];
    const open = takeBatch(before, 10);
    const backlog = withSpreads(before, [before[1].spread, waiting(3, 2).spread]);
    expect(confirm(backlog, open)).toEqual([]);
    const rest = takeBatch(backlog, 10);
    expect(writesIn(rest)).toBe(4 + 2);
    expect(confirm(backlog, rest).map(({ post }) => post)).toEqual([2, 3]);
  });
});

it.each([3, 20, 70, 300])('[FD12] [FD13] a feed with %i follows gets the writes of at most 20', (follows) => {
  const followed = [CELEBRITY, ...USERS].filter((author) => isFollowed(author, follows, GRAPH.users));
  expect(followed).toHaveLength(follows);
  expect(follows * writeProbability(follows, 20)).toBeCloseTo(Math.min(follows, 20));
  expect(writeProbability(follows, 0)).toBe(1);
});
