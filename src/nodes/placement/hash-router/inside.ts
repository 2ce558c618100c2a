/** The inside of a hash router: the keys of each node, and those of them that the last change has moved there. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import type { Slot, Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import { HASH_ROUTER } from '../kinds';
import type { HashRouterState, RouterContext } from './state';

type Router = Seen<HashRouterState, RouterContext['params']>;

/** With more keys, a dot stands for several. */
const MOST_DOTS = 400;
/** A node with so many times the mean number of keys is marked. */
const OVERFULL = 1.8;

function head({ state: { layout, last }, params }: Router): Pick<Inside, 'setting' | 'said'> {
  const rules: Partial<Record<string, string>> = {
    modulo: `owner = hash mod ${String(layout.ids.length)}`,
    ring: `a ring with ${counted(params.virtualNodes, 'point')} a node`,
  };
  const [setting, keys] = [rules[params.scheme] ?? `owner by ${params.scheme}`, layout.owners.length];
  if (!last) return { setting, said: { value: keys, says: 'keys' } };
  return {
    setting,
    said: { value: last.moved, says: 'keys moved', stress: last.moved > keys / 2 ? 'hurts' : 'calm' },
  };
}

function owners({ state: { layout, last } }: Router): Slots {
  const counts = layout.ids.map(() => ({ kept: 0, moved: 0 }));
  for (const [key, owner] of layout.owners.entries()) {
    const isMoved = last !== null && last.from.ids[last.from.owners[key]] !== layout.ids[owner];
    if (owner >= 0) counts[owner][isMoved ? 'moved' : 'kept']++;
  }
  const unit = Math.ceil(layout.owners.length / MOST_DOTS);
  const mean = layout.owners.length / layout.ids.length;
  const slots = layout.ids.map((id, place): Slot => {
    const { kept, moved } = counts[place];
    const isNew = last !== null && !last.from.ids.includes(id);
    return {
      id,
      title: isNew ? `${id}, new` : id,
      state: isNew ? 'loading' : moved > kept ? 'stale' : kept + moved > OVERFULL * mean ? 'warns' : 'held',
      value: counted(kept + moved, 'key'),
      note: last
        ? [moved > 0 ? `${String(moved)} moved here` : 'none moved here', `${String(moved)} moved`]
        : [],
      dots: [
        { look: 'asks', count: Math.ceil(kept / unit) },
        { look: 'wrong', count: Math.ceil(moved / unit) },
      ],
    };
  });
  const shares = counts.map(({ kept, moved }) => kept + moved);
  const range = `${String(Math.min(...shares))} to ${String(Math.max(...shares))} keys`;
  return {
    is: 'slots',
    slots,
    more: 0,
    caption: shares.length > 1 ? { words: [`A node owns ${range}`, range] } : undefined,
  };
}

export const inside = defineInside<HashRouterState, RouterContext['params']>({
  kind: HASH_ROUTER,
  head,
  parts: { owners },
});
