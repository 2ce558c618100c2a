/** The feed of one more reader, who follows far more authors than the others. */
import type { Audience } from './follows';

/** The number of that reader is above those of all users. */
export const HOT_FEED: Audience = { first: 1_000_000, stride: 1_000_001, count: 1 };

/** [FD12] The reader follows `follows` of all users, evenly spread. */
export function isFollowed(author: number, follows: number, users: number): boolean {
  return author >= 0 && Math.floor(((author + 1) * follows) / users) > Math.floor((author * follows) / users);
}

/** [FD13] The probability that a post is written into the feed. @param limit 0 for none */
export function writeProbability(follows: number, limit: number): number {
  return limit > 0 ? Math.min(1, limit / follows) : 1;
}
