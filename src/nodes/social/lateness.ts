/** How late a post is. */
import { US_PER_S } from '../../kernel/index';

/** In whole seconds, so that the usual way of a post is no delay. */
export function secondsBehind(nowUs: number, sinceUs = nowUs): number {
  return Math.floor((nowUs - sinceUs) / US_PER_S);
}
