/** The priority of requests, which their senders set. */
import type { Message } from '../../../kernel/index';
import { PRIORITIES } from '../../../patterns/load-shedding/index';
import { clientFields } from '../client-fields';
import type { Station } from '../station';

/** The place of a request's priority in `PRIORITIES`. */
export function rankOf(message: Message): number {
  const { priority = 'normal' } = clientFields(message);
  return PRIORITIES.indexOf(priority);
}

/** The ranks of all waiting requests, in the order of their arrival. */
export function ranksOf({ queue, head }: Station): number[] {
  const ranks: number[] = [];
  for (let i = head; i < queue.length; i++) {
    const job = queue[i];
    if (job !== null) ranks.push(rankOf(job.message));
  }
  return ranks;
}
