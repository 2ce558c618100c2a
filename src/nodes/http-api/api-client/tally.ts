import { US_PER_S } from '../../../kernel/index';
import { LATELY_SEC } from '../observer';
import type { ClientContext, ClientState, Ending } from './state';

/** Counts for the table of responses. */
export function tally({ nowUs }: ClientContext, { lately }: ClientState, ending: Ending): void {
  const sec = Math.floor(nowUs / US_PER_S);
  const counts = lately.get(sec) ?? {};
  counts[ending] = (counts[ending] ?? 0) + 1;
  lately.set(sec, counts);
  for (const old of lately.keys()) if (old < sec - LATELY_SEC) lately.delete(old);
}
