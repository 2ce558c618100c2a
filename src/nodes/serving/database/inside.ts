/** The inside of a database: the keys of the queries that it works on, and the values that it has. */
import { diskOf } from '../../../kernel/kinds';
import type { Message } from '../../../kernel/message';
import { US_PER_MS } from '../../../kernel/time';
import { clientFields } from '../client-fields';
import { defineInside, type KindInside, type Seen, type Watched } from '../insides/contract';
import type { Inside, Said } from '../insides/instruments';
import { seatsOf, type Seats } from '../insides/seats';
import {
  ago,
  firstKeys,
  keysAsked,
  keyWord,
  rowOf,
  valueWord,
  type Slot,
  type Slots,
} from '../insides/slots';
import { NO_NUMBER } from '../insides/notes';
import { logins } from './inside-logins';
import { DATABASE } from '../kinds';
import { grouped, lasting } from '../phrases';
import { waitingCount } from '../station';
import type { ParamsOf } from '../../../kernel/params';
import type { DatabaseState } from './index';
import type { databaseParams } from './params';

type Params = ParamsOf<typeof databaseParams>;
type Database = Seen<DatabaseState, Params>;

const ROWS_SHOWN = 6;

/** The reads in the database by their key, the oldest first. */
function readsOf({ state: { station } }: Database): Map<number, Message[]> {
  const reads = new Map<number, Message[]>();
  const jobs = [...station.workers, ...station.queue.slice(station.head)].filter((job) => job !== null);
  for (const { message } of jobs.sort((a, b) => a.arrivedAtUs - b.arrivedAtUs)) {
    if (message.type !== 'read') continue;
    const { key } = message.body;
    if (reads.has(key)) reads.get(key)?.push(message);
    else reads.set(key, [message]);
  }
  return reads;
}

function head(seen: Database): Pick<Inside, 'setting' | 'said'> {
  const { params, rate, shows } = seen;
  const said = { value: Math.round(rate('reads')), says: 'reads/s' };
  const setting = `${lasting(params.serviceTimeMs * US_PER_MS)} a read`;
  if (!shows.includes('seats')) return { setting: shows.includes('values') ? 'the truth' : setting, said };
  const [key, { length }] = [...readsOf(seen)].reduce((a, b) => (b[1].length > a[1].length ? b : a), [0, []]);
  if (length === 0 || (length === 1 && seen.state.station.busy > 1)) return { setting, said };
  if (length === 1) return { setting, said: { value: 1, says: `load of ${keyWord(seen, key)}` } };
  const stress = length > params.workers ? 'hurts' : 'calm';
  return { setting, said: { value: length, says: `loads of ${keyWord(seen, key)} at once`, stress } };
}

function textOf(message: Message, seen: Watched): string {
  const { key, value = 0 } = clientFields(message);
  if (typeof key !== 'number') return message.type === 'write' ? 'writes' : message.type;
  return message.type === 'write'
    ? `${keyWord(seen, key)} ← ${valueWord(seen, key, value)}`
    : keyWord(seen, key);
}

/** A read of a key that an older one is reading too is a repeat. */
function seats(seen: Database): Seats {
  const { state, params, nowUs } = seen;
  const repeats = new Set([...readsOf(seen).values()].flatMap((same) => same.slice(1)));
  return seatsOf(state.station, { word: 'worker', limit: params.queueCapacity, nowUs }, (message) => ({
    text: message.type === 'write' ? 'write' : textOf(message, seen),
    look: repeats.has(message) ? 'repeat' : 'asks',
  }));
}

function values(seen: Watched<Params>): Slots {
  const { node, nowUs, secondUs } = seen;
  const table = diskOf(node, DATABASE)?.table ?? new Map<number, never>();
  const written = Array.from({ length: ROWS_SHOWN }, (_, key) => key).filter((key) => table.has(key));
  const keys = firstKeys([...written, ...keysAsked(seen)], ROWS_SHOWN);
  const slots = keys.map((key): Slot => {
    const { value, version } = rowOf(node, key);
    const when = ago(nowUs - version);
    return {
      id: key,
      title: keyWord(seen, key),
      state: version > 0 && nowUs - version < 0.3 * secondUs ? 'hit' : 'held',
      value: valueWord(seen, key, value),
      note: version > 0 ? [`changed ${when}`, when] : [],
    };
  });
  return { is: 'slots', slots, more: table.size - keys.filter((key) => table.has(key)).length };
}

/** The end of a chain of caches. */
function funnel({ rate, shows, state, params }: Database): Slots | null {
  if (shows.length === 0) return null;
  const [refused, waiting] = [Math.round(rate('requests.rejected')), waitingCount(state.station)];
  const said: Said =
    refused > 0
      ? { value: refused, says: 'refused/s', stress: 'hurts' }
      : { value: Math.round(rate('reads')), says: 'reads/s' };
  const [reach, limit] = [
    rate('requests.arrived'),
    (params.workers * 1000) / Math.max(1, params.serviceTimeMs),
  ];
  const slots: Slot[] = [
    {
      id: 'limit',
      title: `${grouped(Math.round(limit))}/s at most`,
      state: reach > limit ? 'stale' : 'dim',
      isWide: true,
      ...(waiting > 0 && { value: `${grouped(waiting)} queued` }),
    },
  ];
  return { is: 'slots', slots, more: 0, funnel: { reach, passed: Math.min(reach, limit), limit, said } };
}

/** Tells whether a read was sent while the answer to another read of its key was still awaited. */
function isNeedless(read: Message, { recent }: Watched): boolean {
  const open = new Map<string, number>();
  for (const { kind, subject } of recent()) {
    const other = subject as Message;
    if (other === read) break;
    if (kind === 'deliver' && other.from === read.to) open.delete(`${other.to} ${String(other.call)}`);
    const isSame = kind === 'send' && other.to === read.to && other.type === 'read';
    if (isSame && clientFields(other).key === clientFields(read).key)
      open.set(`${other.from} ${String(other.call)}`, other.deadlineUs);
  }
  return [...open.values()].some((untilUs) => untilUs === 0 || untilUs > read.sentAtUs);
}

const piece: KindInside<DatabaseState, Params>['piece'] = (message, seen) => {
  if (message.role !== 'request') return null;
  if (message.type === 'write') return { text: textOf(message, seen), look: 'asks' };
  if (message.type !== 'read' || !seen.shows.includes('seats')) return null;
  return { text: textOf(message, seen), look: isNeedless(message, seen) ? 'repeat' : 'asks' };
};

export const inside = defineInside<DatabaseState, Params>({
  kind: DATABASE,
  head: (seen) => (seen.shows.includes('logins') ? { said: NO_NUMBER } : head(seen)),
  parts: { seats, funnel },
  lasting: { values, logins },
  piece,
});
