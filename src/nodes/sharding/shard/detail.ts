/**
 * The detail view of a shard: its load, and those of the last requests that came to it. All shards share their columns.
 */
import { diskOf } from '../../../kernel/index';
import { keepsOrder, sayPart } from '../../../patterns/sharding/index';
import { defineDetail, type Seen, type Watched } from '../../serving/details/contract';
import type { CardDetail } from '../../serving/details/widgets';
import { NO_NUMBER } from '../../serving/details/notes';
import { isCutOff } from '../../serving/details/reach';
import type { Slot, Slots } from '../../serving/details/slots';
import { waitingCount } from '../../serving/station';
import { SHARD } from '../kinds';
import { lastRouted, refusersOf, ROUTED_SHOWN, rowWord, type Routed } from '../routed';
import type { ShardContext, ShardState } from './state';

type Params = ShardContext['params'];

function slotOf(seen: Watched, one: Routed): Slot {
  const { request: id, type, key, ends } = one;
  const end = ends.get(seen.node.id);
  const named = type === 'scan' ? { id, title: 'report' } : { id, title: rowWord(seen), value: String(key) };
  if (refusersOf(one).includes(seen.node.id)) return { ...named, state: 'stale', note: ['rejected'] };
  if (!end) return { ...named, state: 'warns', note: ['queued'] };
  if (type !== 'scan') return { ...named, state: 'held' };
  const map = diskOf(seen.node, SHARD)?.map;
  const isSpread = map && !keepsOrder(map) && ends.size > 1;
  return isSpread ? { ...named, state: 'warns' } : { ...named, state: 'loading' };
}

function partOf(seen: Watched): string {
  const map = diskOf(seen.node, SHARD)?.map;
  const part = map ? sayPart(map, seen.node.id) : '';
  if (part === '') return '';
  if (map?.scheme === 'range') return `${rowWord(seen)}s ${part.replaceAll('–', 'to')}`;
  return map?.scheme === 'hash' ? `shard for ${rowWord(seen)}s by their hash` : part;
}

function capacityOf({ params, node }: Watched<Params>): number {
  return (params.workers * 1000) / Math.max(1, params.serviceTimeMs * node.slow);
}

function requests(seen: Watched<Params>): Slots {
  // The header shows the fault in place of the keys.
  if ((!seen.node.up || isCutOff(seen.world, seen.node)) && partOf(seen) !== '') {
    const title = `${partOf(seen)}: unavailable`;
    const slot: Slot = { id: 'keys', title, short: 'unavailable', state: 'missed' };
    return { is: 'slots', slots: [{ ...slot, column: 0 }], more: 0, columns: 1 };
  }
  const slots = lastRouted(seen).flatMap((one, column) =>
    one.ends.has(seen.node.id) && !one.missed.has(seen.node.id) ? { ...slotOf(seen, one), column } : [],
  );
  const [reach, limit] = [seen.rate('requests.arrived'), capacityOf(seen)];
  return {
    is: 'slots',
    slots,
    more: 0,
    columns: ROUTED_SHOWN,
    funnel: { reach, passed: Math.min(reach, limit), limit, overSec: seen.steadySec },
  };
}

function head(seen: Seen<ShardState, Params>): Pick<CardDetail, 'setting' | 'said'> {
  const { state, params, count, secondUs } = seen;
  const { leaving } = state.durable;
  const setting = leaving ? `moves keys to ${leaving.transfer.to}` : partOf(seen) || 'has no keys';
  const says = seen.rate('requests.arrived') > capacityOf(seen) ? 'overloaded' : 'long queue';
  if (waitingCount(state.station) > params.queueCapacity / 2)
    return { setting, said: { value: '', says, stress: 'hurts' } };
  const isIdle = count('requests.arrived', 2 * secondUs) === 0;
  return { setting, said: isIdle ? { value: '', says: 'idle' } : NO_NUMBER };
}

export const detail = defineDetail<ShardState, Params>({ kind: SHARD, head, lasting: { requests } });
