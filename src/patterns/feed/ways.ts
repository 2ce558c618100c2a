/** Push or pull: the four ways to bring a post to its followers. */
import { pow } from '../../kernel/shared/maths';
import { audienceOf, CELEBRITY, type Graph } from './follows';

export const WAYS = ['push', 'pull', 'hybrid', 'follow'] as const;
export type Way = (typeof WAYS)[number];

export type Rules = Graph & {
  /** Hybrid pulls the authors with more followers than this. */
  readonly pullsAbove: number;
  /** By follow pushes to readers whose rank is less than this many times the rank of the author. */
  readonly reach: number;
};

/**
 * [FD4] Push where looks × cost of a pull > posts. With rates of 1 ÷ rank^skew that is a limit on the ratio of the
 * two ranks.
 * @param pullCost in feed writes
 */
export function reachOf(looksPerPost: number, pullCost: number, skew: number): number {
  return pow(looksPerPost * pullCost, 1 / skew);
}

function followerCountOf(rules: Rules, author: number): number {
  return author === CELEBRITY ? rules.celebrityFollowers : rules.followers;
}

/** [FD3] Followers with a number below this one get the posts of the author by push. All others pull. */
function pushesBelow(way: Way, rules: Rules, author: number): number {
  const isCelebrity = author === CELEBRITY;
  switch (way) {
    case 'push':
      return Infinity;
    case 'pull':
      return 0;
    case 'hybrid':
      return followerCountOf(rules, author) > rules.pullsAbove ? 0 : Infinity;
    case 'follow':
      return (isCelebrity ? rules.users : author + 1) * rules.reach - 1;
  }
}

/** The feed writes for one post. They go to the first followers of its author. */
export function feedWritesFor(way: Way, rules: Rules, author: number): number {
  const { first, stride, count } = audienceOf(rules, author);
  return Math.max(0, Math.min(count, Math.ceil((pushesBelow(way, rules, author) - first) / stride)));
}

/**
 * Fan-out on write pushes a post into the feed of each follower. With fan-out on read, the followers pull it.
 * @returns the same as `feedWritesFor`, which estimates the cost of all ways
 * @shown service fans out a post of {author === CELEBRITY ? 'nova' : author < 0 ? 'a friend of nova' : 'user ' + author}
 * @value author: {$ === CELEBRITY ? 'nova' : $ < 0 ? 'a friend' : 'user ' + $}
 * @value followerCount, pullsAbove: {$} follower|followers
 * @value count, feedWritesFor: {$} feed write|writes
 * @decides > rules.pullsAbove
 */
// prettier-ignore
export function fanOut(
  strategy: Way, rules: Rules, author: number,
): number {
  // Returns how many feeds get the post. All other followers pull
  // it from the author each time they read.
  if (strategy === 'pull') return 0;

  if (strategy === 'hybrid') {
    // One post of a celebrity would cost too many writes.
    const followerCount = followerCountOf(rules, author);
    if (followerCount > rules.pullsAbove) return 0;
  }
  // Decides for each follower: pushes only to those who read often.
  if (strategy === 'follow')
    return feedWritesFor(strategy, rules, author);

  // Push: one write into the feed of each follower.
  return audienceOf(rules, author).count;
}

/** How many of the authors that a reader follows are asked for one look. */
export function asksFor(way: Way, rules: Rules, reader: number, followed: readonly number[]): number {
  let asks = 0;
  for (const author of followed) if (reader >= pushesBelow(way, rules, author)) asks++;
  return asks;
}
