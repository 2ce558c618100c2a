/** Why jobs wait in a queue. */
import type { Wait, WaitContext } from '../../display/index';
import type { Entry } from '../../../patterns/work-queue/index';
import { standsBy } from '../../toolkit/traits/standby';
import { waitForAbsent } from '../../display/waits';
import { booksOf, type QueueContext, type QueueState } from './state';

type Context = WaitContext<QueueState, QueueContext['params']>;

const of = { metric: 'waiting' };

/** Fewer jobs behind the one in progress are a normal wait. */
const MIN_BACKLOG = 10;

/** Head-of-line blocking: a FIFO group delivers one job at a time. */
function waitInGroup(context: Context): Wait | null {
  const { state, params } = context;
  if (params.order !== 'groups' || params.delivery !== 'atLeastOnce' || params.handsOutAhead) return null;
  const { waiting, leases, postponed } = booksOf(state);
  const groups = new Set(waiting.map(({ message }) => message.group));
  const blocks = ({ entry }: { entry: Entry }): boolean => groups.has(entry.message.group);
  const [delivered, retried] = [[...leases.values()].filter(blocks), postponed.filter(blocks)];
  const heads = [...delivered, ...retried].map(({ entry }) => entry);
  if (heads.some(({ poison }) => poison))
    return { reason: 'behindPoison', of, says: 'jobs wait behind the poisoned job of their FIFO group' };
  const holders = delivered.flatMap((lease) => lease.holders);
  const held = waitForAbsent(context, holders, {
    reason: 'groupHeld',
    of,
    says: 'a FIFO group waits for its job at',
  });
  if (held) return held;
  if (retried.length > 0 || heads.some(({ attempts }) => attempts > 1))
    return { reason: 'behindRetry', of, says: 'jobs wait for the retry of a failed job in their FIFO group' };
  const isStarved = heads.length >= groups.size && state.asking.some(({ free }) => free > 0);
  return isStarved && waiting.length >= MIN_BACKLOG
    ? {
        reason: 'tooFewGroups',
        of,
        says: 'each FIFO group delivers one job at a time, so its other jobs wait',
      }
    : null;
}

export function whyWaiting(context: Context): Wait | null {
  const { me, state, params, nodes, members, reaches } = context;
  const { waiting, postponed } = booksOf(state);
  if (standsBy(state) || waiting.length + postponed.length === 0) return null;
  const consumers = members(params.consumers);
  const working = nodes.filter(({ id }) => consumers.includes(id) && reaches(id));
  if (working.length === 0 && params.consumers !== '')
    return { reason: 'noConsumer', of, says: `jobs pile up, because {${me.id}} reaches no consumer` };
  for (const { id, params: own } of working) {
    const says = `{${id}} cannot finish its jobs without`;
    const wait = waitForAbsent(
      context,
      'ledger' in own ? [String(own.ledger)] : [],
      { reason: 'ledgerAbsent', of, says },
      id,
    );
    if (wait) return wait;
  }
  return (
    waitInGroup(context) ??
    (postponed.some(({ entry }) => entry.poison)
      ? {
          reason: 'poisonRetried',
          of: { metric: 'postponed' },
          says: 'a poisoned job fails in every attempt, and is retried after a backoff',
        }
      : null)
  );
}
