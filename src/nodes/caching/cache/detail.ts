/** The detail view of a cache: its copies, and after a crash the writes that it has lost. */
import { stateOf, US_PER_MS, type Message, type ParamsOf, type SeenNode } from '../../../kernel/index';
import { peek } from '../../../patterns/cache/index';
import { factsOf } from '../../../patterns/cache-refresh/index';
import { unflushed } from '../../../patterns/caching-strategies/index';
import { clientFields } from '../../toolkit/client-fields';
import { defineDetail, type KindDetail, type Seen, type Watched } from '../../display/details/contract';
import type { CardDetail } from '../../display/details/widgets';
import { NO_NUMBER } from '../../display/details/notes';
import { firstKeys, keyWord, rowOf, scanNumber, valueWord } from '../../display/details/slots';
import type { Slot, Slots } from '../../display/details/slots';
import { counted, lasting } from '../../wording/phrases';
import { copySlot, databaseOf, KEYS_SHOWN, LONG_LIFE_US, MOST_KEYS, slowWrites, usersOf } from '../copies';
import { APPLICATION, CACHE } from '../kinds';
import { isStranded } from '../stranded';
import { evictionOptions } from './eviction-options';
import { aside, clients, group } from './detail-group';
import { reader } from './detail-reader';
import { captionOf, strategyOf, withLastWrite, withRefreshAhead } from './detail-strategy';
import { stampedeSlots } from './detail-stampede';
import type { cacheParams } from './params';
import { shelfOf } from './shelf';
import { countEntries, LOSSES, SHELF_PLACES, type CacheNodeState, type Losses } from './state';

type Params = ParamsOf<typeof cacheParams>;
type Cache = Seen<CacheNodeState, Params>;

const VICTIMS: Partial<Record<Params['policy'], string>> = {
  lru: 'least recently used',
  lfu: 'least frequently used',
  fifo: 'oldest entry',
  ttl: 'entry that expires first',
};

function settingOf({ capacity, policy, ttlMs }: Params): string {
  const title = evictionOptions.find(({ value }) => value === policy)?.title ?? '';
  if (capacity > SHELF_PLACES && (ttlMs === 0 || ttlMs >= LONG_LIFE_US / US_PER_MS)) return 'caches values';
  if (capacity <= SHELF_PLACES && policy === 'random') return 'evicts a random entry';
  const victim = VICTIMS[policy];
  if (capacity <= SHELF_PLACES)
    return victim ? `evicts the ${victim} (${title})` : `${counted(capacity, 'slot')}, evicts by ${title}`;
  return `TTL of ${lasting(ttlMs * US_PER_MS)}`;
}

/** The slots tell what happens, and the chart has the numbers. */
function head({ params }: Cache): Pick<CardDetail, 'setting' | 'said'> {
  return { setting: settingOf(params), said: NO_NUMBER };
}

/** A key without a copy. It is missed while somebody loads it. */
function emptySlot(seen: Cache, key: number): Slot {
  const { state } = seen;
  const isWanted =
    state.cache.leases.has(key) || usersOf(seen).some((user) => stateOf(user, APPLICATION)?.loads.has(key));
  const expiredUs = peek(state.cache, key)?.expiresAtUs ?? state.expiredAtUs.get(key);
  const note = [expiredUs === undefined ? 'not cached' : 'expired'];
  return { id: key, title: keyWord(seen, key), state: isWanted ? 'missed' : 'absent', note };
}

function slotOf(seen: Cache, database: SeenNode | undefined, key: number): Slot {
  const { state, nowUs } = seen;
  const [entry, unsaved] = [peek(state.cache, key), unflushed(state.buffer, key)];
  if (unsaved && !(database && rowOf(database, key).version >= unsaved.version)) {
    const note = [`not in ${database?.id ?? 'the database'} yet`, 'unflushed'];
    return {
      id: key,
      title: keyWord(seen, key),
      state: 'loading',
      value: valueWord(seen, key, unsaved.value),
      note,
    };
  }
  const waiting = slowWrites(seen, usersOf(seen)).find(
    (task) => task.key === key && task.strategy === 'writeThrough',
  );
  if (waiting && database && rowOf(database, key).value !== waiting.writes) {
    const value = valueWord(seen, key, waiting.writes);
    return {
      id: key,
      title: keyWord(seen, key),
      state: 'warns',
      value,
      note: [`waits for ${database.id}`, 'waits'],
    };
  }
  if (!entry || entry.expiresAtUs <= nowUs) return emptySlot(seen, key);
  const expiresAtUs = factsOf(state.refresh, entry)?.freshUntilUs ?? entry.expiresAtUs;
  const slot = copySlot(seen, database, key, { ...entry, expiresAtUs }, state.cache.ttlUs);
  if (expiresAtUs > nowUs) return withRefreshAhead(seen, key, slot);
  return { ...slot, state: 'warns', life: 0, note: ['expired, still served', 'in grace'] };
}

function copies(seen: Cache): Slots {
  const { state, params } = seen;
  const database = databaseOf(seen);
  if (params.capacity <= SHELF_PLACES) return shelfOf(seen, (key) => slotOf(seen, database, key));
  const stampede = stampedeSlots(seen, (key) => slotOf(seen, database, key));
  if (stampede) return stampede;
  const held = state.cache.keys.slice(1, MOST_KEYS).filter((key) => state.cache.slotOf.has(key));
  const keys = firstKeys(seen, held.map(Number), KEYS_SHOWN);
  const more = countEntries(state) - keys.filter((key) => state.cache.slotOf.has(key)).length;
  const slots = keys.map((key) => withLastWrite(seen, key, slotOf(seen, database, key)));
  return { is: 'slots', slots, more, caption: captionOf(seen, database) };
}

/** What a cache that is down has taken with it. */
function losses(seen: Watched<Params>): Slots {
  const { count = 0, writes = [] } =
    (seen.world.notes.get(LOSSES) as Losses | undefined)?.get(seen.node.id) ?? {};
  const slots = firstKeys(
    seen,
    writes.map(({ key }) => key),
    KEYS_SHOWN,
  ).map((key): Slot => {
    const [title, lost] = [keyWord(seen, key), writes.findLast((one) => one.key === key)];
    if (!lost && isStranded(seen.world, databaseOf(seen), key))
      return { id: key, title, state: 'warns', note: ['flush did not arrive', 'not stored'] };
    if (!lost)
      return {
        id: key,
        title,
        state: 'absent',
        note:
          count > 0 && !databaseOf(seen)
            ? ['not stored']
            : [`safe in ${databaseOf(seen)?.id ?? 'the database'}`, 'not cached'],
      };
    return {
      id: key,
      title,
      state: 'stale',
      value: valueWord(seen, key, lost.value),
      note: [seen.params.database === '' ? 'no other copy' : 'never flushed', 'lost'],
    };
  });
  if (slots.some(({ state }) => state === 'warns'))
    return {
      is: 'slots',
      slots,
      more: 0,
      caption: { words: ['acked writes are not stored'], stress: 'hurts' },
    };
  const lost = `${counted(count, 'acked write is', 'acked writes are')} lost`;
  const caption: Slots['caption'] =
    count > 0
      ? {
          words: [
            `${strategyOf(seen)?.title ?? 'down'}: ${lost}`,
            `${strategyOf(seen)?.title ?? 'down'}: ${counted(count, 'write')} lost`,
            lost,
          ],
          stress: 'hurts',
        }
      : {
          words: [
            ...(seen.names.values ? [`${strategyOf(seen)?.title ?? 'down'}: no acked write is lost`] : []),
            `${strategyOf(seen)?.title ?? 'down'}: only the cache is lost`,
            'only the cache is lost',
          ],
        };
  return { is: 'slots', slots, more: 0, caption };
}

function slots(seen: Watched<Params>): Slots {
  const state = stateOf(seen.node, CACHE);
  return state ? copies({ ...seen, state }) : losses(seen);
}

const item: KindDetail<CacheNodeState, Params>['item'] = (message: Message, seen) => {
  const { key, value = 0 } = clientFields(message);
  if (message.role !== 'request' || typeof key !== 'number' || usersOf(seen).length > 0) return null;
  if (message.type.startsWith('write'))
    return { text: `${keyWord(seen, key)} ← ${valueWord(seen, key, value)}`, look: 'asks' };
  if (!message.type.startsWith('read')) return null;
  const look = message.from === seen.node.id ? 'wrong' : 'asks';
  return { text: keyWord(seen, key), look: scanNumber(seen, key) > 0 ? 'dim' : look };
};

export const detail = defineDetail<CacheNodeState, Params>({
  kind: CACHE,
  head,
  lasting: { slots },
  lends: { reader, group, aside, clients },
  item,
});
