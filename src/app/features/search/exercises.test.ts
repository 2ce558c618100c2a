import { expect, it } from 'vitest';
import { bestHref } from '../../pages/gallery/searching';

it.each([
  ['code exercises', '/code'],
  ['code exercises', '/code'],
  ['build a system', '/build'],
  ['Gossip Glomers', '/code'],
  ['maelstrom', '/code'],
  ['implement raft', '/code/raft'],
  ['implement a rate limit', '/code/limiter'],
  ['exercise 4', '/code/broadcast'],
  ['raft', '/raft'],
  ['gossip', '/gossip'],
])('Enter after “%s” opens %s', async (text, path) => {
  expect(await bestHref(text)).toBe(`#${path}`);
});
