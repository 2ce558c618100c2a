/** The inside of a cache level: its copies beside the truth, and its part of the funnel that the levels make. */
import { stateOf, type Message } from '../../../kernel/index';
import { peek } from '../../../patterns/cache/index';
import { clientFields } from '../../serving/client-fields';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import { NO_NUMBER } from '../../serving/insides/notes';
import { firstKeys, keysAsked, keyWord, type Slot, type Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import { copySlot, databaseOf, KEYS_SHOWN, MOST_KEYS } from '../copies';
import { CACHE_LEVEL } from '../kinds';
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
  const { params, shows, members, names, node } = seen;
  const setting = `${members.length > 1 ? `${members.length} × ` : ''}${counted(params.capacity, 'place')}`;
  // A lab may say where each level is.
  if (shows.includes('funnel')) return { setting: names.words?.[node.id] ?? setting, said: NO_NUMBER };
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
  const { params, node, recent } = seen;
  const id = 'news';
  if (params.tells === '' || params.versioned) return [];
  if (params.onNews === 'ignore') return [{ id, title: 'no invalidation', state: 'off' }];
  const last = recent().findLast(({ kind, subject }) => {
    const message = kind === 'drop' ? (subject as { message: Message }).message : (subject as Message);
    return (kind === 'deliver' || kind === 'drop') && message.to === node.id && isNews(message);
  });
  if (!last) return [{ id, title: 'no news', state: 'absent' }];
  if (last.kind === 'drop')
    return [{ id, title: 'hears nothing', state: 'missed', note: ['messages are lost', 'lost'] }];
  const title = params.onNews === 'update' ? 'update' : 'invalidation';
  return [{ id, title, state: 'loading', note: [`“${newsWords(last.subject as Message, seen)}”`] }];
}

function newsWords(news: Message, seen: Watched<Params>): string {
  const { key } = clientFields(news);
  const verb = { ignore: 'new:', invalidate: 'forget', tag: 'forget', update: 'update' }[seen.params.onNews];
  return typeof key === 'number' ? `${verb} ${keyWord(seen, key)}` : 'news';
}

/** Tells which of the servers that should hear of each other's writes has passed the last write of a key on. */
function withWrite({ recent, node, params, world }: Level, slot: Slot): Slot {
  if (params.tells === '' || slot.state !== 'held') return slot;
  const last = recent().findLast(({ kind, subject, node: index }) => {
    const message = subject as Message;
    const isWrite = kind === 'deliver' && message.type === 'write' && message.role === 'request';
    return isWrite && world.nodes[index].kind === CACHE_LEVEL && clientFields(message).key === slot.id;
  });
  return last?.node === node.index ? { ...slot, state: 'hit', note: ['changed here'] } : slot;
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
    slots: [...news, ...slots.map((slot) => withWrite(seen, slot))],
    more: held.size - keys.filter((key) => held.has(key)).length,
  };
}

/** What the level does with the requests that reach it, unless it serves old copies. */
function shareOf(seen: Level, share: number): Slot {
  const old = [...copiesOf(seen)]
    .sort(([a], [b]) => a - b)
    .flatMap(([, { title, state }]) => (state === 'stale' ? title : []));
  if (old.length > 0) return { id: 'share', title: `old copy of “${old[0]}”`, state: 'stale' };
  return { id: 'share', title: `answers ${Math.round(100 * share)} % of them`, state: 'held' };
}

function funnel(seen: Level): Slots | null {
  const { params, rate, shows, world, node } = seen;
  if (shows.length === 0) return null;
  const [reach, hits] = [rate('requests.arrived'), rate('hits')];
  const above = world.nodes.filter(
    (one) => one.kind === CACHE_LEVEL && seen.named(String(one.params.next)).includes(node),
  );
  const isQuiet = above.length > 0 && above.every((one) => !one.params.on);
  const slot = params.on ? shareOf(seen, Math.min(1, hits / Math.max(1, reach))) : OFF;
  return {
    is: 'slots',
    slots: [slot],
    more: 0,
    funnel: { reach, passed: Math.max(0, reach - hits), isQuiet },
  };
}

export const inside = defineInside<CacheLevelState, Params>({
  kind: CACHE_LEVEL,
  head,
  parts: { copies, funnel },
});
