/** The phone of somebody who writes: the last write of a few keys, and the way of one of them to the database. */
import { stateOf } from '../../../kernel/index';
import { unflushed } from '../../../patterns/caching-strategies/index';
import type { Arrow } from '../../display/details/arrows';
import type { Lent, Watched } from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { followedAmong, hasFailed, keyOf, sentOf, tripOf, type Sent } from '../../display/details/sent';
import { keyWord, rowOf, valueWord } from '../../display/details/slots';
import { lasting } from '../../wording/phrases';
import { LOSSES, type Losses } from '../cache/state';
import { SLOW_WRITE_SEC } from '../copies';
import { CACHE } from '../kinds';
import { bodyOf, isStale, phoneOf } from '../reader';
import { isStranded } from '../stranded';
import { readPath } from './example-arrows';
import { examplesOf, spanOf, writeTypesOf } from './examples';
import type { ApplicationContext } from './state';

type Params = ApplicationContext['params'];
type End = 'lost' | 'stranded' | 'stuck' | 'open' | 'failed' | 'cached' | 'saved';
type Write = { sent: Sent; key: number; price: string; end: End; tookUs: number };

const SHOWN = 4;
/** In real seconds: a write in progress replaces the last one of its key only after so long. */
const STUCK_SEC = 1.5;

const cacheOf = (seen: Watched) =>
  seen
    .named((seen.params as Params).cache)
    .flatMap((node) => stateOf(node, CACHE) ?? [])
    .at(0);

function endOf(seen: Watched, sent: Sent): End {
  const [cache, key, { value }] = [cacheOf(seen), keyOf(sent), bodyOf(sent.message)];
  const lost = (seen.world.notes.get(LOSSES) as Losses | undefined)?.get(sent.message.to)?.writes ?? [];
  if (lost.some((one) => one.key === key && one.value === value)) return 'lost';
  if (hasFailed(sent)) return 'failed';
  const database = seen.named((seen.params as Params).database).at(0);
  const isStored = database !== undefined && rowOf(database, key).value === value;
  if (sent.reply && !cache && !isStored && isStranded(seen.world, database, key)) return 'stranded';
  if (sent.reply) return cache && unflushed(cache.buffer, key) ? 'cached' : 'saved';
  if (!cache && sent.message.to === (seen.params as Params).cache) return 'failed';
  return seen.nowUs - sent.message.sentAtUs > STUCK_SEC * seen.secondUs ? 'stuck' : 'open';
}

function isSlow({ secondUs }: Watched, { end, tookUs }: Write): boolean {
  return end !== 'failed' && tookUs > SLOW_WRITE_SEC * secondUs;
}

/** The followed write comes first. After a crash these are the last writes before it, whatever has become of them. */
function writesOf(seen: Watched): Write[] {
  const last = new Map<number, Write>();
  const [writeType] = writeTypesOf(seen.params as Params);
  const own = sentOf(seen).filter(
    ({ message }) => message.from === seen.node.id && message.type === writeType,
  );
  const asked = seen.asked ? followedAmong(seen, own) : undefined;
  for (const sent of asked ? [asked] : own) {
    const key = keyOf(sent);
    const isShown = sent === asked || !sent.fate || (sent.fate === 'lost' && cacheOf(seen) !== undefined);
    if (!isShown || last.get(key)?.end === 'stuck') continue;
    const end = endOf(seen, sent);
    if (end === 'open' && last.has(key)) continue;
    last.delete(key);
    last.set(key, {
      sent,
      key,
      price: valueWord(seen, key, bodyOf(sent.message).value ?? 0),
      end,
      tookUs: (sent.reply?.arrivedUs ?? seen.nowUs) - sent.message.sentAtUs,
    });
  }
  const all = [...last.values()];
  if (!cacheOf(seen)) return all.slice(-SHOWN);
  const rank = ({ end }: Write): number => Number(end !== 'lost' && end !== 'stuck');
  return all.sort((a, b) => rank(a) - rank(b) || a.key - b.key).slice(0, SHOWN);
}

function itemOf(seen: Watched, write: Write): ScreenItem {
  const [{ sent, key, price, end, tookUs }, { database }] = [write, seen.params as Params];
  const isStored = seen.named(database).some((node) => rowOf(node, key).value === bodyOf(sent.message).value);
  const words: Record<End, Partial<ScreenItem>> = {
    lost: { small: '“saved”, but lost', state: 'harm' },
    stranded: { small: `“saved”, but not in ${database}`, state: 'waits' },
    stuck: { small: `saving for ${lasting(tookUs)} …`, state: 'waits' },
    open: { small: 'saving …' },
    failed: isStored ? { small: `in ${database}, not acked` } : { small: 'not acked: retry', state: 'waits' },
    cached: { small: 'only in the cache' },
    saved: { small: `saved after ${lasting(tookUs)}`, state: isSlow(seen, write) ? 'waits' : 'good' },
  };
  return { id: key, form: 'row', text: keyWord(seen, key), end: price, ...words[end] };
}

function verdictOf(seen: Watched, writes: readonly Write[], thing: string): Screen['verdict'] {
  const has = (end: End): boolean => writes.some((one) => one.end === end);
  if (has('lost')) return { text: `These new ${thing}s are lost.`, stress: 'hurts' };
  if (has('stranded')) return { text: 'Not all are stored.', stress: 'hurts' };
  if (writes.some((write) => isSlow(seen, write))) return { text: 'Has to wait.', stress: 'warns' };
  if (!cacheOf(seen)) return { text: `No acked ${thing} is lost.`, stress: 'calm' };
  const { strategy, database } = seen.params as Params;
  return has('failed')
    ? { text: 'Has to retry.', stress: 'warns' }
    : { text: strategy === 'writeBehind' ? 'Acks at once.' : `Acks after ${database}.`, stress: 'calm' };
}

function arrowsOf(seen: Watched, write: Write): Arrow[] {
  const { sent, key, price, end } = write;
  const [{ from, to }, { database }, { reply }] = [sent.message, seen.params as Params, sent];
  const name = `${keyWord(seen, key)} ${price}`;
  const through = tripOf(seen, sent).find(({ message }) => message.from === to && message.to === database);
  const text = `save ${name}|${name}|${price}`;
  const arrows: Arrow[] = [{ from, to, text, look: 'asks', order: 1, fate: sent.fate }];
  const onward = { from: to, to: database, text, look: 'asks', order: through ? 2 : 3 } as const;
  if (end === 'lost')
    arrows.push({
      ...onward,
      look: 'wrong',
      fate: 'lost',
      note: 'never sent: it went down first|never sent',
    });
  else if (through) {
    const look = isSlow(seen, write) ? 'repeat' : 'asks';
    arrows.push({ ...onward, look, fate: through.fate, note: 'before it acks' });
  } else if (end === 'cached') arrows.push({ ...onward, look: 'repeat', fate: 'on-its-way', note: 'later' });
  else if (end === 'saved' && sent.message.type === 'writeBehind')
    arrows.push({ ...onward, text: 'flush', note: 'after the ack' });
  if (reply?.message.status !== 'completed') return arrows;
  const note =
    sent.message.type === 'writeBehind' ? `before ${database} has it|at once` : `once ${database} has it`;
  return [
    ...arrows,
    { from: to, to: from, text: 'saved', look: 'answers', fate: reply.fate, note, order: through ? 3 : 2 },
  ];
}

export function writer(seen: Watched): Lent {
  const read = seen.asked ? examplesOf(seen as Watched<Params>).read : undefined;
  if (read && read.request.message.request === seen.asked) {
    const client = { ...seen, node: seen.named(read.request.message.from).at(0) ?? seen.node };
    return {
      said: NO_NUMBER,
      widgets: [phoneOf(client, read.request)],
      period: spanOf([read.request]),
      arrows: readPath(seen, read, isStale(client, read.request)),
    };
  }
  const [writes, { thing = 'value', writer: who = 'a writer' } = {}] = [writesOf(seen), seen.names.words];
  const first = writes.at(0);
  // A small phone keeps its last rows, so the followed write goes there.
  const rows = [...writes.slice(1).sort((a, b) => a.key - b.key), ...writes.slice(0, 1)];
  const items = rows.map((write) => itemOf(seen, write));
  const isDown = seen.named((seen.params as Params).cache).some(({ up }) => !up);
  const outage = isDown ? ({ text: 'The cache is down.', stress: 'hurts' } as const) : undefined;
  const verdict = first ? verdictOf(seen, writes, thing) : outage;
  const title = cacheOf(seen) || !first ? `Your new ${thing}s` : 'Before the outage';
  return {
    said: NO_NUMBER,
    widgets: [{ is: 'screen', title, of: '', who, items, verdict }],
    follows: writes.map(({ key, price }) => `${keyWord(seen, key)} for ${price}`).join(', '),
    // While the cache is down, the phone tells what has become of the writes by now.
    period: cacheOf(seen) && spanOf(writes.map(({ sent }) => sent)),
    arrows: first && arrowsOf(seen, first),
  };
}
