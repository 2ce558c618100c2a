/** The inside of a feed writer: the post that it writes, and those that wait behind it. */
import { US_PER_S } from '../../../kernel/time';
import { heldUp, type Waiting } from '../../../patterns/feed/backlog';
import { CELEBRITY } from '../../../patterns/feed/follows';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { LogEntry, LogList } from '../../serving/insides/log';
import { grouped, lasting } from '../../serving/phrases';
import { FEED_WRITER } from '../kinds';
import type { FeedWriterState } from './index';

type Writer = Seen<FeedWriterState, { writesPerSec: number }>;

const SHOWN = 8;

function entryOf({ spread, written }: Waiting, at: number, nowUs: number): LogEntry {
  const { author, audience, post, sinceUs } = spread;
  const feeds = `${grouped(audience.count)} feeds`;
  if (author === CELEBRITY) {
    const percent = Math.floor((100 * written) / audience.count);
    return {
      at,
      text: `nova’s photo, for ${feeds}|nova’s photo`,
      end: `${String(percent)} %`,
      state: 'fresh',
    };
  }
  const [name, waitedUs] = [`post ${String(post)}`, nowUs - sinceUs];
  return {
    at,
    text: `${name}, for ${feeds}|${name}`,
    end: lasting(waitedUs),
    state: waitedUs >= US_PER_S ? 'harm' : 'settled',
  };
}

function backlog({ state, nowUs }: Writer): LogList {
  const { backlog: waiting } = state.durable;
  const behind = heldUp(waiting).length;
  return {
    is: 'log',
    form: 'list',
    name: 'posts to copy into feeds',
    shows: 'oldest',
    entries: waiting.flatMap((one, i) =>
      i < SHOWN || i === waiting.length - 1 ? [entryOf(one, i + 1, nowUs)] : [],
    ),
    empty: 'no post waits',
    ...(behind > 0 && { said: { value: behind, says: 'stuck behind nova', stress: 'hurts' } }),
  };
}

export const inside = defineInside<FeedWriterState, Writer['params']>({
  kind: FEED_WRITER,
  head: ({ params }) => ({ setting: `a writer: ${grouped(params.writesPerSec)} copies a second` }),
  parts: { backlog },
});
