/** The inside of a cache: its copies, and after a crash the writes that it has lost. */
import { stateOf, type SeenNode } from '../../../kernel/kinds';
import type { Message } from '../../../kernel/message';
import type { ParamsOf } from '../../../kernel/params';
import { US_PER_MS } from '../../../kernel/time';
import { peek, sizeOf } from '../../../patterns/cache/index';
import { factsOf } from '../../../patterns/cache-refresh/index';
import {
  dirtyCount,
  STRATEGIES,
  unflushed,
  type CachingStrategy,
} from '../../../patterns/caching-strategies/index';
import { clientFields } from '../../serving/client-fields';
import { defineInside, type KindInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import {
  ago,
  firstKeys,
  keysAsked,
  keyWord,
  rowOf,
  scanNumber,
  valueWord,
} from '../../serving/insides/slots';
import type { Slot, Slots } from '../../serving/insides/slots';
import { counted, lasting } from '../../serving/phrases';
import { copySlot, databaseOf, hasValues, KEYS_SHOWN, MOST_KEYS } from '../copies';
import { truthWords, usersOf } from '../copies';
import { APPLICATION, CACHE } from '../kinds';
import type { GetAnswer } from '../messages';
import { evictionOptions } from './eviction-options';
import type { cacheParams } from './params';
import { readsOf, SHELF_PLACES, shelfOf } from './shelf';
import { LOSSES, type CacheNodeState, type Losses } from './state';

type Params = ParamsOf<typeof cacheParams>;
type Cache = Seen<CacheNodeState, Params>;

function settingOf({ capacity, policy, ttlMs }: Params): string {
  const title = evictionOptions.find(({ value }) => value === policy)?.title ?? '';
  if (capacity <= SHELF_PLACES || ttlMs === 0) return `${counted(capacity, 'place')}, evicts by ${title}`;
  const minutes = Math.round(ttlMs / 60_000);
  return `keeps a copy for ${minutes >= 2 ? `${String(minutes)} min` : lasting(ttlMs * US_PER_MS)}`;
}

/** The time of a write where the cache takes the writes, and else the hit ratio. */
function head(seen: Cache): Pick<Inside, 'setting' | 'said'> {
  const { params, mean, count, secondUs } = seen;
  const [setting, users, strategy] = [settingOf(params), usersOf(seen), strategyOf(seen)];
  const takesWrites = strategy === STRATEGIES.writeBehind || strategy === STRATEGIES.writeThrough;
  const writeMs = takesWrites && users.length === 1 ? mean(`${users[0].id}.writeTimeMs`) : 0;
  if (writeMs > 0) return { setting, said: { value: Math.round(writeMs), says: 'ms to confirm a write' } };
  // A small cache is read in phases, such as scans, so its ratio is read over a longer time.
  const overUs = 4 * secondUs;
  if (params.capacity > SHELF_PLACES || count('lookups', overUs) === 0) return { setting };
  const value = Math.round((100 * count('hits', overUs)) / count('lookups', overUs));
  const hurts = value < 50 && count('missedAgain', overUs) > 0;
  return { setting, said: { value, says: '% hits', stress: hurts ? 'hurts' : 'calm' } };
}

/** A key without a copy. It is missed while somebody loads it. */
function emptySlot(seen: Cache, key: number): Slot {
  const { state, nowUs } = seen;
  const isWanted =
    state.cache.leases.has(key) || usersOf(seen).some((user) => stateOf(user, APPLICATION)?.loads.has(key));
  const expiredUs = peek(state.cache, key)?.expiresAtUs ?? state.expiredAtUs.get(key);
  const note = expiredUs === undefined ? ['no copy'] : [`expired ${ago(nowUs - expiredUs)}`, 'expired'];
  return { id: key, title: keyWord(seen, key), state: isWanted ? 'missed' : 'absent', note };
}

function slotOf(seen: Cache, database: SeenNode | undefined, key: number): Slot {
  const { state, nowUs } = seen;
  const [entry, unsaved] = [peek(state.cache, key), unflushed(state.buffer, key)];
  if (unsaved && !(database && rowOf(database, key).version >= unsaved.version)) {
    const note = [`not in ${database?.id ?? 'the database'} yet`, 'not saved'];
    return {
      id: key,
      title: keyWord(seen, key),
      state: 'warns',
      value: valueWord(seen, key, unsaved.value),
      note,
    };
  }
  if (!entry || entry.expiresAtUs <= nowUs) return emptySlot(seen, key);
  const expiresAtUs = factsOf(state.refresh, entry)?.freshUntilUs ?? entry.expiresAtUs;
  const slot = copySlot(seen, database, key, { ...entry, expiresAtUs }, state.cache.ttlUs);
  if (expiresAtUs > nowUs) return slot;
  return { ...slot, state: 'warns', life: 0, note: ['expired, still served', 'in grace'] };
}

function strategyOf(seen: Watched): (typeof STRATEGIES)[CachingStrategy] | undefined {
  const user = usersOf(seen).at(0);
  return user && STRATEGIES[user.params.strategy as CachingStrategy];
}

/** How the applications write, and what only the cache has. */
function captionOf(seen: Cache, database?: SeenNode): Slots['caption'] {
  const strategy = strategyOf(seen);
  if (!strategy || !database || !hasValues(seen, database)) return undefined;
  const [{ title }, dirty] = [strategy, dirtyCount(seen.state.buffer)];
  const only = `${counted(dirty, 'confirmed write is', 'confirmed writes are')} only here`;
  if (dirty > 0 || strategy === STRATEGIES.writeBehind)
    return { words: [`${title}: ${only}`, only], stress: 'warns' };
  return { words: [`${title}: a write is confirmed when ${database.id} has it`, title] };
}

function copies(seen: Cache): Slots {
  const { state, params, nowUs, secondUs } = seen;
  const database = databaseOf(seen);
  if (params.capacity <= SHELF_PLACES) return shelfOf(seen, (key) => slotOf(seen, database, key));
  const held = state.cache.keys.slice(1, MOST_KEYS).filter((key) => state.cache.slotOf.has(key));
  const keys = firstKeys([...held.map(Number), ...keysAsked(seen)], KEYS_SHOWN);
  const reads = readsOf(seen);
  const hasHotKey = seen.world.nodes.some((node) => Number(node.params.hotRatio) > 0);
  const slots = keys.map((key): Slot => {
    const slot = slotOf(seen, database, key);
    if (key !== 0 || !hasHotKey) return slot;
    const wants = reads.filter((one) => one.key === key && one.atUs > nowUs - secondUs && one.isHit).length;
    return {
      note: [
        `the hot key: ${counted(wants, 'hit')} just now`,
        `${counted(wants, 'hit')} just now`,
        'the hot key',
      ],
      ...slot,
      isWide: true,
    };
  });
  const more = sizeOf(state.cache) - keys.filter((key) => state.cache.slotOf.has(key)).length;
  return { is: 'slots', slots, more, caption: captionOf(seen, database) };
}

/** What a cache that is down has taken with it. */
function losses(seen: Watched<Params>): Slots {
  const database = databaseOf(seen);
  const { count = 0, writes = [] } =
    (seen.world.notes.get(LOSSES) as Losses | undefined)?.get(seen.node.id) ?? {};
  const slots = firstKeys([...writes.map(({ key }) => key), ...keysAsked(seen)], KEYS_SHOWN).map(
    (key): Slot => {
      const [title, lost] = [keyWord(seen, key), writes.findLast((one) => one.key === key)];
      const note =
        database && hasValues(seen, database) ? truthWords(seen, database, key, lost?.value ?? null) : [];
      if (!lost) return { id: key, title, state: 'absent', note: [...note, 'no copy'] };
      return { id: key, title, state: 'stale', value: `${valueWord(seen, key, lost.value)} lost`, note };
    },
  );
  const lost = `${counted(count, 'confirmed write is', 'confirmed writes are')} lost`;
  const caption: Slots['caption'] =
    count > 0
      ? { words: [lost], stress: 'hurts' }
      : {
          words: [
            `${strategyOf(seen)?.title ?? 'no write waited here'}: only copies are gone`,
            'only copies are gone',
          ],
        };
  return { is: 'slots', slots, more: 0, caption };
}

function slots(seen: Watched<Params>): Slots {
  const state = stateOf(seen.node, CACHE);
  return state ? copies({ ...seen, state }) : losses(seen);
}

const piece: KindInside<CacheNodeState, Params>['piece'] = (message: Message, seen) => {
  if (message.type === 'get' && message.role === 'reply' && message.status === 'completed') {
    const { hit, locked } = message.body as GetAnswer;
    return hit ? null : locked ? { text: 'locked', look: 'note' } : { text: 'miss', look: 'wrong' };
  }
  const { key, value = 0 } = clientFields(message);
  if (message.role !== 'request' || typeof key !== 'number' || usersOf(seen).length > 0) return null;
  if (message.type.startsWith('write'))
    return { text: `${keyWord(seen, key)} ← ${valueWord(seen, key, value)}`, look: 'asks' };
  if (!message.type.startsWith('read')) return null;
  const look = message.from === seen.node.id ? 'wrong' : 'asks';
  return { text: keyWord(seen, key), look: scanNumber(seen, key) > 0 ? 'dim' : look };
};

export const inside = defineInside<CacheNodeState, Params>({
  kind: CACHE,
  head,
  lasting: { slots },
  piece,
  // Many applications have many wires, and one answer on each says enough.
  wires: (sampled, seen) =>
    usersOf(seen).length > 1 ? sampled.map((wire) => ({ ...wire, pieces: wire.pieces.slice(-1) })) : sampled,
});
