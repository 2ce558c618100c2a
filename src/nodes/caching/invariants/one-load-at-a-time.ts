import { defineRawInvariant, type SeenWorld } from '../../../kernel/index';
import { counted } from '../../wording/phrases';
import { readOfDatabase, type StoreMessage } from './support/storage';

/** A read of the database in progress: the node that waits for it, and its call. */
interface Load {
  node: number;
  slot: number;
  call: number;
  event: number;
}

interface Memo {
  loads: number;
  /** For each key, the loads in progress when the key was last read. */
  underWay: Map<number, Load[]>;
  /** The largest number of simultaneous loads of one key, and that key. */
  most: number;
  key: number;
  /** The loads that the first simultaneous one did not wait for. */
  earlier: number[];
}

/** Tells whether the node still waits: it has no answer, has not timed out, and has not crashed. */
function isWaiting(world: SeenWorld, { node, slot, call }: Load): boolean {
  const asker = world.nodes[node];
  return asker.up && asker.calls.at(slot)?.id === call;
}

/** A lock, or single flight, protects the database from simultaneous loads of one key. */
export const invariant = defineRawInvariant<Memo>({
  id: 'one-load-at-a-time',
  title: 'One load per key at a time',
  explain: 'Nobody reads a key from the database while another reader already waits for the same key.',
  on: ['send'],
  init: () => ({ loads: 0, underWay: new Map<number, Load[]>(), most: 0, key: 0, earlier: [] }),
  observe: (memo, entry, world) => {
    const message = entry.subject as StoreMessage;
    const key = readOfDatabase(world, message);
    if (key === null) return;
    memo.loads++;
    const loads = (memo.underWay.get(key) ?? []).filter((load) => isWaiting(world, load));
    if (loads.length > 0 && memo.earlier.length === 0) memo.earlier = loads.map(({ event }) => event);
    const node = world.links[message.link].from;
    loads.push({ node, slot: message.callSlot, call: message.call, event: entry.event });
    memo.underWay.set(key, loads);
    if (loads.length <= memo.most) return;
    memo.most = loads.length;
    memo.key = key;
  },
  check: ({ most }) => most <= 1,
  blames: ({ earlier }) => earlier,
  metric: 'needlessLoads',
  brief: 'a key was loaded several times at once',
  says: ({ loads, most, key }) =>
    most <= 1
      ? `${counted(loads, 'load')}, never two of a key at the same time.`
      : `Key ${key} was loaded several times at once. The peak was ${counted(most, 'load')}.`,
});
