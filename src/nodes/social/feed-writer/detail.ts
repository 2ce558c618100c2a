/** The detail view of a feed writer: the post that it writes, and those that wait behind it. */
import type { Message } from '../../../kernel/index';
import { heldUp, type Spread, type FanOutJob } from '../../../patterns/feed/backlog';
import { CELEBRITY } from '../../../patterns/feed/follows';
import { defineDetail, type Seen } from '../../display/details/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../display/details/log';
import { entriesOf } from '../../display/details/own-entries';
import { PRESENT_SEC } from '../../display/details/sent';
import { grouped } from '../../wording/phrases';
import { FEED_WRITER } from '../kinds';
import type { FeedWriterState } from './state';
import type { Ctx } from './index';

type Writer = Seen<FeedWriterState, Ctx['params']>;

const SHOWN = 8;
const DONE = 4;

function entryOf({ spread, written }: FanOutJob, at: number, isStuck: boolean): LogEntry {
  const { author, audience, post } = spread;
  const feeds = audience.count === 1 ? '1 feed' : `${grouped(audience.count)} feeds`;
  if (author === CELEBRITY) {
    const percent = Math.floor((100 * written) / audience.count);
    return {
      at,
      text: `nova’s photo, for ${feeds}|nova’s photo`,
      end: `${percent} % pushed`,
      state: 'fresh',
    };
  }
  const name = `post ${post}`;
  return {
    at,
    text: `${name}, for ${feeds}|${name}`,
    end: isStuck ? 'stuck' : 'queued',
    state: isStuck ? 'harm' : 'fresh',
  };
}

/** The last posts that it has taken and no longer has to write. */
function doneBy({ node, recent, state, nowUs, secondUs, isFreePlay }: Writer): LogEntry[] {
  const oldestUs = isFreePlay ? nowUs - PRESENT_SEC * secondUs : -Infinity;
  const taken = entriesOf(node, recent).flatMap(({ kind, subject, atUs }) =>
    kind === 'deliver' && atUs > oldestUs
      ? (((subject as Message).body as { spreads?: Spread[] } | null)?.spreads ?? [])
      : [],
  );
  const done = taken.filter(
    ({ id, author }) => author !== CELEBRITY && state.durable.backlog.every(({ spread }) => spread.id !== id),
  );
  return [...new Map(done.map((spread) => [spread.id, spread])).values()]
    .slice(-DONE)
    .map((spread, i, { length }) => ({
      ...entryOf({ spread, batched: 0, written: 0 }, i + 1 - length, false),
      end: 'copied',
      state: 'settled',
    }));
}

function backlog(seen: Writer): LogList {
  const { backlog: waiting } = seen.state.durable;
  if (waiting.length === 0 && seen.named(seen.params.posts).at(0)?.params.way === 'pull')
    return { is: 'log', form: 'list', entries: [], off: { name: 'Idle', says: 'no feed is written' } };
  const behind = heldUp(waiting);
  const open = waiting.flatMap((one, i) =>
    i < SHOWN || i === waiting.length - 1 ? [entryOf(one, i + 1, behind.includes(one))] : [],
  );
  return {
    is: 'log',
    form: 'list',
    name: 'fans posts out, in order',
    shows: 'oldest',
    entries: waiting.length > 2 || behind.length > 0 ? open : [...doneBy(seen), ...open],
    empty: 'queue is empty',
    ...(behind.length > 0 && { said: { value: '', says: 'All are stuck behind nova', stress: 'hurts' } }),
  };
}

export const detail = defineDetail<FeedWriterState, Writer['params']>({
  kind: FEED_WRITER,
  head: ({ params }) => ({
    noun: 'writer',
    setting: `up to ${grouped(params.writesPerSec)} writes/s`,
    said: NO_NUMBER,
  }),
  parts: { backlog },
});
