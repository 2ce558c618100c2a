/** The inside of a cache level: its copies beside the truth, and its part of the funnel that the levels make. */
import { stateOf } from '../../../kernel/kinds';
import type { Message } from '../../../kernel/message';
import { peek } from '../../../patterns/cache/index';
import { clientFields } from '../../serving/client-fields';
import { defineInside, type KindInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import {
  ago,
  firstKeys,
  keysAsked,
  keyWord,
  valueWord,
  type Slot,
  type Slots,
} from '../../serving/insides/slots';
import { TRAFFIC_SOURCE } from '../../serving/kinds';
import { counted } from '../../serving/phrases';
import { copySlot, databaseOf, keyAnswered, KEYS_SHOWN, MOST_KEYS, newerVersion } from '../copies';
import { CACHE_LEVEL } from '../kinds';
import type { LevelAnswer } from '../messages';
import type { CacheLevelState, LevelContext } from './state';

type Params = LevelContext['params'];
type Level = Seen<CacheLevelState, Params>;

const OFF: Slot = { id: 'off', title: 'cache is off', state: 'off', isWide: true };

/** The copies that would be served, by key. Of several copies of one key, a stale one is shown. */
function copiesOf(seen: Level): Map<number, Slot> {
  const [database, slots] = [databaseOf(seen), new Map<number, Slot>()];
  for (const { level } of seen.members.flatMap((node) => stateOf(node, CACHE_LEVEL) ?? [])) {
    const { directory, copies } = level;
    for (const name of directory.keys.slice(1, MOST_KEYS)) {
      const [copy, expiresAtUs = 0] = [copies.get(name), peek(directory, name)?.expiresAtUs];
      // The name of a private copy begins with its client.
      const key = Number(String(name).split('/').at(-1));
      if (!copy || expiresAtUs <= seen.nowUs || slots.get(key)?.state === 'stale') continue;
      slots.set(key, copySlot(seen, database, key, { ...copy, expiresAtUs }, directory.ttlUs));
    }
  }
  return slots;
}

function head(seen: Level): Pick<Inside, 'setting' | 'said'> {
  const { params, shows, members, rate } = seen;
  const setting = `${members.length > 1 ? `${String(members.length)} × ` : ''}${counted(params.capacity, 'place')}`;
  if (shows.includes('funnel')) return { setting, said: { value: Math.round(rate('hits')), says: 'hits/s' } };
  const value = [...copiesOf(seen).values()].filter(({ state }) => state === 'stale').length;
  const says = value === 1 ? 'stale copy' : 'stale copies';
  return {
    setting: params.tells === '' ? setting : 'its own cache',
    said: { value, says, stress: value > 0 ? 'hurts' : 'calm' },
  };
}

function isNews({ type, role }: Message): boolean {
  return type === 'news' && role !== 'reply';
}

/** The place of invalidation: off, or the last news that has arrived. */
function newsOf(seen: Level): Slot[] {
  const { params, node, nowUs, recent } = seen;
  const id = 'news';
  if (params.tells === '' || params.versioned) return [];
  if (params.onNews === 'ignore') return [{ id, title: 'no invalidation', state: 'off' }];
  const last = recent().findLast(({ kind, subject }) => {
    const message = kind === 'drop' ? (subject as { message: Message }).message : (subject as Message);
    return (kind === 'deliver' || kind === 'drop') && message.to === node.id && isNews(message);
  });
  if (!last) return [{ id, title: 'no news', state: 'absent' }];
  if (last.kind === 'drop')
    return [{ id, title: 'hears nothing', state: 'missed', note: ['the news is lost', 'lost'] }];
  const note = [ago(nowUs - last.atUs)];
  return [{ id, title: newsWords(last.subject as Message, seen), state: 'loading', note }];
}

function newsWords(news: Message, seen: Watched<Params>): string {
  const { key } = clientFields(news);
  const verb = { ignore: 'new:', invalidate: 'forget', tag: 'forget', update: 'update' }[seen.params.onNews];
  return typeof key === 'number' ? `${verb} ${keyWord(seen, key)}` : 'news';
}

function copies(seen: Level): Slots {
  if (!seen.params.on) return { is: 'slots', slots: [OFF], more: 0 };
  const [held, news] = [copiesOf(seen), newsOf(seen)];
  const keys = firstKeys([...held.keys(), ...keysAsked(seen)], news.length > 0 ? 3 : KEYS_SHOWN);
  const slots = keys.map(
    (key): Slot =>
      held.get(key) ?? { id: key, title: keyWord(seen, key), state: 'absent', note: ['no copy'] },
  );
  return {
    is: 'slots',
    slots: [...slots, ...news],
    more: held.size - keys.filter((key) => held.has(key)).length,
  };
}

function funnel(seen: Level): Slots | null {
  const { params, rate, shows } = seen;
  if (shows.length === 0) return null;
  const [held, reach, hits] = [copiesOf(seen), rate('requests.arrived'), rate('hits')];
  const slots = firstKeys([...held.keys()], KEYS_SHOWN)
    .flatMap((key) => held.get(key) ?? [])
    .map(({ id, title, state }): Slot => ({
      id,
      title: state === 'stale' ? `stale ${title}` : title,
      state,
    }));
  const said = params.on ? { value: Math.round(hits), says: 'hits/s' } : undefined;
  const flow = { reach, passed: Math.max(0, reach - hits), said };
  return { is: 'slots', slots: params.on ? slots : [OFF], more: held.size - slots.length, funnel: flow };
}

/** Tells whether a write of this version was confirmed to its client before the request of an answer began. */
function isConfirmedBefore(version: number, { request }: Message, { recent, world }: Watched): boolean {
  let hasBegun = false;
  for (const { kind, subject, node } of recent()) {
    const message = subject as Message;
    hasBegun ||= kind === 'send' && message.request === request;
    const isConfirmation =
      kind === 'deliver' &&
      message.type === 'write' &&
      message.role === 'reply' &&
      world.nodes[node].kind === TRAFFIC_SOURCE;
    if (isConfirmation && (message.body as LevelAnswer | null)?.version === version) return !hasBegun;
  }
  return true;
}

/** News, and answers to reads. The answer to a stale read is wrong. */
const piece: KindInside<CacheLevelState, Params>['piece'] = (message, seen) => {
  if (isNews(message))
    return message.to === seen.node.id && seen.params.onNews !== 'ignore'
      ? { text: newsWords(message, seen), look: 'note' }
      : null;
  if (message.from !== seen.node.id || message.type !== 'read' || message.status !== 'completed') return null;
  const [key, database] = [keyAnswered(message, seen), databaseOf(seen)];
  if (key === undefined) return null;
  const { value = 0, version = 0 } = message.body as LevelAnswer;
  const newer = database && newerVersion(seen, database, key, version);
  const look = newer !== undefined && isConfirmedBefore(newer, message, seen) ? 'wrong' : 'answers';
  const shown = seen.names.values ? ` ${valueWord(seen, key, value)}` : '';
  return { text: `${keyWord(seen, key)}${shown}`, look };
};

export const inside = defineInside<CacheLevelState, Params>({
  kind: CACHE_LEVEL,
  head,
  parts: { copies, funnel },
  piece,
});
