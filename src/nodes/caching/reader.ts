/** The phone of one reader, with the arrows of its read. The card is that of the clients. */
import type { Message } from '../../kernel/index';
import { versionsAt } from '../toolkit/acknowledged';
import type { Arrow } from '../display/details/arrows';
import type { Lent, Watched } from '../display/details/contract';
import type { Screen, ScreenItem } from '../display/details/screen';
import {
  answerOf,
  followedAmong,
  hasFailed,
  keyOf,
  periodOf,
  sentOf,
  tripOf,
  type Sent,
} from '../display/details/sent';
import { keyWord, rowOf, valueWord } from '../display/details/slots';
import { DATABASE } from '../toolkit/kinds';
import { lasting } from '../wording/phrases';

/** In real seconds: from when a read is too slow. */
const LONG_SEC = 1.5;

type Answer = { value?: number; version?: number; hit?: boolean; locked?: boolean };

export const bodyOf = (message?: Message): Answer => (message?.body ?? {}) as Answer;

/** The reads of these clients, the oldest first. Nobody has seen the end of one that was cancelled. */
export function readsOf(seen: Watched): Sent[] {
  return sentOf(seen).filter(
    ({ message: { from, type, request }, outcome }) =>
      from === seen.node.id && type === 'read' && (outcome !== 'cancelled' || request === seen.asked),
  );
}

export const storeOf = ({ world }: Watched) => world.nodes.find(({ kind }) => kind === DATABASE);

/** Tells whether a newer version than that of the answer was confirmed before the read began. */
export function isStale(seen: Watched, read: Sent): boolean {
  const [store, answer] = [storeOf(seen), answerOf(read)];
  if (!store || answer?.status !== 'completed') return false;
  const isConfirmedLater = (version: number): boolean =>
    sentOf(seen).some(
      ({ message, reply }) =>
        message.from === seen.node.id &&
        message.type === 'write' &&
        bodyOf(reply?.message).version === version &&
        (reply?.arrivedUs ?? Infinity) > read.message.sentAtUs,
    );
  return versionsAt(seen.world, store.id, keyOf(read)).some(
    (one) => one > (bodyOf(answer).version ?? 0) && !isConfirmedLater(one),
  );
}

/** The node that has answered a read first. */
export function sourceOf(seen: Watched, read: Sent): string {
  return tripOf(seen, read).findLast(({ reply }) => reply)?.message.to ?? read.message.to;
}

function valueItem(seen: Watched, read: Sent): ScreenItem {
  const [key, store, { value = 0, version = 0 }] = [keyOf(read), storeOf(seen), bodyOf(answerOf(read))];
  const row = store && rowOf(store, key);
  const small = `${keyWord(seen, key)}, from ${sourceOf(seen, read)}`;
  const item = { form: 'value', small, text: valueWord(seen, key, value) } as const;
  if (!row || row.version <= version) return item;
  return {
    ...item,
    end: isStale(seen, read) ? `it is ${valueWord(seen, key, row.value)} now` : 'changed since',
  };
}

function shown(seen: Watched, read: Sent): Pick<Screen, 'items' | 'verdict'> {
  const [name, answer, waitedUs] = [
    keyWord(seen, keyOf(read)),
    answerOf(read),
    seen.nowUs - read.message.sentAtUs,
  ];
  if (hasFailed(read)) {
    const small = answer ? 'an error came back' : read.outcome === 'timeout' ? 'timed out' : 'cancelled';
    return {
      items: [{ form: 'hole', text: `“${name}” did not load`, small }],
      verdict: { text: 'Gets an error.', stress: 'hurts' },
    };
  }
  if (!answer)
    return {
      items: [{ form: 'hole', text: `Loading “${name}”`, small: `for ${lasting(waitedUs)}`, state: 'waits' }],
      verdict:
        waitedUs > LONG_SEC * seen.secondUs
          ? { text: 'Waits far too long.', stress: 'hurts' }
          : { text: 'Still waits.', stress: 'warns' },
    };
  const item: ScreenItem = seen.names.values ? valueItem(seen, read) : { form: 'photo', text: name };
  const thing = seen.names.words?.thing ?? 'page';
  const text = item.end ? 'Read before the change.' : `Gets the ${thing}.`;
  if (!isStale(seen, read)) return { items: [item], verdict: { text, stress: 'calm' } };
  return {
    items: [{ end: 'stale', ...item, state: 'harm' }],
    verdict: { text: `Gets a stale ${thing}.`, stress: 'hurts' },
  };
}

export function phoneOf(seen: Watched, read?: Sent): Screen {
  const who = read && read.message.request === seen.asked ? 'the followed reader' : 'one of the readers';
  const screen = { is: 'screen', title: 'Web shop', of: '', who } as const;
  return { ...screen, items: [], ...(read && shown(seen, read)) };
}

/** The phone while the followed request is a write of these clients; else null. */
export function writerPhoneOf(seen: Watched): Lent | null {
  const write = followedAmong(
    seen,
    sentOf(seen).filter(({ message: { from, type } }) => from === seen.node.id && type === 'write'),
  );
  if (!write) return null;
  const key = keyOf(write);
  const end = seen.names.values && valueWord(seen, key, bodyOf(write.message).value ?? 0);
  const progress: Partial<ScreenItem> = answerOf(write)
    ? { small: 'saved', state: 'good' }
    : { small: 'saving …', state: 'waits' };
  const outcome: Partial<ScreenItem> = hasFailed(write) ? { small: 'not acked', state: 'harm' } : progress;
  const items: ScreenItem[] = [{ form: 'row', text: keyWord(seen, key), end, ...outcome }];
  return { widgets: [{ ...phoneOf(seen), who: 'the followed writer', items }], period: periodOf(write) };
}

/** The name of a read, which is the same in two runs with the same traffic. */
export function readWords(seen: Watched, read: Sent): string {
  return `the read of ${keyWord(seen, keyOf(read))} at ${read.message.sentAtUs} µs`;
}

/**
 * The question of a read and its answer.
 * @param to the card that is asked, where a balancer is not drawn
 * @param answer what a good answer shows in place of its page or value
 */
export function readArrows(
  seen: Watched,
  read: Sent,
  to = read.message.to,
  answer: Partial<Arrow> = {},
): Arrow[] {
  const [key, from, { reply }] = [keyOf(read), seen.node.id, read];
  const name = keyWord(seen, key);
  const asked: Arrow = { from, to, text: `get ${name}|get`, look: 'asks', fate: read.fate };
  if (!reply) return [asked];
  const back = { from: to, to: from, fate: reply.fate };
  if (reply.message.status !== 'completed') return [asked, { ...back, text: 'error', look: 'wrong' }];
  const text = seen.names.values ? valueWord(seen, key, bodyOf(reply.message).value ?? 0) : name;
  return [asked, { ...back, text, look: isStale(seen, read) ? 'wrong' : 'answers', ...answer }];
}
