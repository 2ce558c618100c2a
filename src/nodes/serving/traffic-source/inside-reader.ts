/** The phone of one reader. It follows a read that was harmed, if there is one. */
import type { Message } from '../../../kernel/index';
import { versionsAt } from '../acknowledged';
import { clientFields } from '../client-fields';
import type { Watched } from '../insides/contract';
import type { Screen } from '../insides/screen';
import { ago, keyWord, rowOf, valueWord } from '../insides/slots';
import { DATABASE } from '../kinds';

interface Read {
  key: number;
  sentAtUs: number;
  deadlineUs: number;
  reply?: Message;
  /** The first node that has answered it. */
  by?: string;
  /** The versions of its key that were confirmed to these clients after it began. */
  later: number[];
}

/** In real seconds: from when a read is slow and too slow, and how long a harmed one stays on the phone. */
const SLOW_SEC = 0.75;
const LONG_SEC = 2;
const STAYS_SEC = 1;
const LOOKS_BACK_SEC = 8;

const versionOf = ({ body }: Message): number => (body as { version?: number } | null)?.version ?? 0;

/** The reads of the last seconds, the oldest first. */
function readsOf({ recent, node, nowUs, secondUs }: Watched): Read[] {
  const reads = new Map<number, Read>();
  for (const { kind, subject, atUs } of recent()) {
    if ((kind !== 'send' && kind !== 'deliver') || atUs < nowUs - LOOKS_BACK_SEC * secondUs) continue;
    const message = subject as Message;
    const { type, role, from, to, request, deadlineUs } = message;
    if (kind === 'send' && type === 'read' && role === 'request' && from === node.id)
      reads.set(request, { key: clientFields(message).key ?? 0, sentAtUs: atUs, deadlineUs, later: [] });
    const own = kind === 'send' && type === 'read' && role === 'reply' ? reads.get(request) : undefined;
    if (own) own.by ??= from;
    if (kind !== 'deliver' || role !== 'reply' || to !== node.id) continue;
    const read = reads.get(request);
    if (read) read.reply = message;
    else if (type === 'write') for (const one of reads.values()) one.later.push(versionOf(message));
  }
  return [...reads.values()];
}

/** The value that the database has, when a newer one than that of the answer was confirmed before the read began. */
function truthOf({ world }: Watched, { key, reply, later }: Read): number | undefined {
  const database = world.nodes.find(({ kind }) => kind === DATABASE);
  if (!database || reply?.status !== 'completed') return undefined;
  const isStale = versionsAt(world, database.id, key).some(
    (one) => one > versionOf(reply) && !later.includes(one),
  );
  return isStale ? rowOf(database, key).value : undefined;
}

function hasFailed({ nowUs }: Watched, { reply, deadlineUs }: Read): boolean {
  return reply ? reply.status !== 'completed' : deadlineUs > 0 && deadlineUs <= nowUs;
}

/** A read that was harmed lately, or else the slowest, or else any. Popular keys come first, and then new reads. */
function followed(seen: Watched): Read | undefined {
  const { nowUs, secondUs } = seen;
  const all = readsOf(seen);
  const lately = all
    .filter(({ reply, deadlineUs }) => (reply?.sentAtUs ?? deadlineUs) >= nowUs - STAYS_SEC * secondUs)
    .toReversed()
    .sort((a, b) => a.key - b.key);
  return (
    lately.find((read) => hasFailed(seen, read) || truthOf(seen, read) !== undefined) ??
    all.find(
      (read) => !read.reply && !hasFailed(seen, read) && nowUs - read.sentAtUs > SLOW_SEC * secondUs,
    ) ??
    lately.find(({ reply }) => reply) ??
    all.at(-1)
  );
}

function shown(seen: Watched, read: Read): Pick<Screen, 'items' | 'verdict'> {
  const { key, reply } = read;
  const [name, truth] = [keyWord(seen, key), truthOf(seen, read)];
  if (hasFailed(seen, read))
    return {
      items: [
        {
          form: 'hole',
          text: `“${name}” did not load`,
          small: reply ? 'an error came back' : 'no answer in time',
        },
      ],
      verdict: { text: 'Gets an error.', stress: 'hurts' },
    };
  if (!reply)
    return {
      items: [
        {
          form: 'hole',
          text: `Loading “${name}” …`,
          small: `asked ${ago(seen.nowUs - read.sentAtUs)}`,
          state: 'waits',
        },
      ],
      verdict:
        seen.nowUs - read.sentAtUs > LONG_SEC * seen.secondUs
          ? { text: 'Waits far too long.', stress: 'hurts' }
          : { text: 'Waits a moment.', stress: 'warns' },
    };
  const { value = 0 } = (reply.body ?? {}) as { value?: number };
  const item: Screen['items'][number] = seen.names.values
    ? { form: 'value', small: `${name}, from ${read.by ?? reply.from}`, text: valueWord(seen, key, value) }
    : { form: 'photo', text: name };
  const thing = seen.names.words?.thing ?? 'page';
  if (truth === undefined) return { items: [item], verdict: { text: `Gets the ${thing}.`, stress: 'calm' } };
  const end = seen.names.values ? `it is ${valueWord(seen, key, truth)} now` : 'old';
  return {
    items: [{ ...item, end, state: 'harm' }],
    verdict: { text: `Gets an old ${thing}.`, stress: 'hurts' },
  };
}

/** Only where a lab asks for it. */
export function reader(seen: Watched): Screen | null {
  if (seen.shows.length === 0) return null;
  const read = followed(seen);
  return {
    is: 'screen',
    title: 'Browser',
    of: '',
    who: 'one of the readers',
    items: [],
    ...(read && shown(seen, read)),
  };
}
