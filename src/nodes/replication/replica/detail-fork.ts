/** The logs of two replicas in sum: the writes that both have, and those that only one has. Shown only on request. */
import { stateOf, US_PER_MS } from '../../../kernel/index';
import { entryAt, lastIndex, meetingPoint, type ReplicaStore } from '../../../patterns/replication/index';
import type { Arrow } from '../../display/details/arrows';
import type { Seen, Watched } from '../../display/details/contract';
import type { CardDetail, Item } from '../../display/details/widgets';
import { hasFaultyLink, NO_NUMBER } from '../../display/details/notes';
import type { Slot, Slots } from '../../display/details/slots';
import { counted, percent } from '../../wording/phrases';
import { copiesOf, tailOf, type Copies, type Copy } from '../copies-seen';
import { REPLICA } from '../kinds';
import type { ReplicaState, ReplicaContext } from './state';

type Replica = Watched<ReplicaContext['params']>;

/** A younger write may still be on its way to the replica. */
const TRAVEL_US = 500 * US_PER_MS;
const DOT_ROOM = 60;

const beyond = (store: ReplicaStore, other: ReplicaStore): number =>
  lastIndex(store) - meetingPoint(other, { last: lastIndex(store), terms: store.terms });

function tile(id: string, count: number, look: Item['look'], rest: Pick<Slot, 'state' | 'note'>): Slot {
  return { id, title: counted(count, 'write'), dots: [{ look, count }], dotRoom: DOT_ROOM, ...rest };
}

/** The writes of a copy beyond those that both have. */
function branchOf(own: Copy, other: Copy, shared: number, { primary }: Copies, nowUs: number): Slot[] {
  const { store } = own.disk;
  if (tailOf(own) > 0)
    return [
      tile('own', tailOf(own), 'wrong', {
        state: 'stale',
        note: ['only here: users miss them', 'only here'],
      }),
    ];
  const first = own === primary && entryAt(store, shared + 1);
  if (!first || (tailOf(other) === 0 && first.version > nowUs - TRAVEL_US)) return [];
  return [tile('own', lastIndex(store) - shared, 'repeat', { state: 'warns', note: ['only here'] })];
}

function captionOf({ node, nowUs }: Replica, own: Copy, { primary, fork: old }: Copies): Slots['caption'] {
  const [state, { store, setAside }] = [stateOf(node, REPLICA), own.disk];
  const lacks = `lacks ${counted(tailOf(old), 'write')}`;
  if (own === primary && tailOf(old) > 0) return { words: [`${lacks} of ${old.id}`, lacks], stress: 'hurts' };
  if (!own.isUp) return undefined;
  if (own === primary)
    return { words: setAside ? ['rebuilt first, and now primary again', 'rebuilt'] : ['accepts writes'] };
  if (state?.divergedIn) return { words: ['cannot replicate: logs diverged', 'diverged'], stress: 'hurts' };
  if (tailOf(own) > 0)
    return { words: [`${primary.id} took over without some writes`, 'was replaced'], stress: 'hurts' };
  const isBehind = (entryAt(primary.disk.store, store.applied + 1)?.version ?? nowUs) < nowUs - TRAVEL_US;
  return isBehind ? { words: ['is lagging'], stress: 'warns' } : { words: [`replica of ${primary.id}`] };
}

function pairOf({ world, params, node }: Replica): { copies: Copies; own: Copy; other: Copy } | null {
  const copies = copiesOf(world, params.group);
  const own = copies?.all.find(({ id }) => id === node.id);
  const other = own === copies?.primary ? copies?.all.find((one) => one !== own) : copies?.primary;
  return copies && own && other ? { copies, own, other } : null;
}

export function fork(seen: Replica): Slots | null {
  const pair = seen.shows.includes('fork') && pairOf(seen);
  if (!pair) return null;
  const { copies, own, other } = pair;
  const { store, setAside } = own.disk;
  const shared = Math.min(own.kept, other.kept, store.applied, other.disk.store.applied);
  const aside = setAside ? beyond(setAside, copies.primary.disk.store) : 0;
  const slots = [
    tile('shared', shared, 'asks', { state: 'held', note: ['on both'] }),
    ...branchOf(own, other, shared, copies, seen.nowUs),
    ...(aside > 0
      ? [
          tile('aside', aside, 'repeat', {
            state: 'warns',
            note: ['set aside, to merge manually', 'set aside'],
          }),
        ]
      : []),
  ];
  return { is: 'slots', slots, more: 0, caption: captionOf(seen, own, copies) };
}

export function forkHead(
  seen: Seen<ReplicaState, ReplicaContext['params']>,
): Pick<CardDetail, 'setting' | 'said'> {
  const pair = pairOf(seen);
  const role =
    pair?.own === pair?.copies.primary ? 'primary' : pair && tailOf(pair.own) > 0 ? 'old primary' : 'replica';
  // The load tells a primary that is slow from one that is far away.
  const busy = seen.mean('busyWorkers') / seen.params.workers;
  const value = Number.isNaN(busy) ? '–' : percent(busy);
  return { setting: role, said: role === 'primary' ? { value, says: 'busy' } : NO_NUMBER };
}

/** The copies that the primary sends. */
export function copyArrows(seen: Replica): Arrow[] {
  const pair = seen.shows.includes('fork') && pairOf(seen);
  if (!pair || pair.own !== pair.copies.primary) return [];
  const { own, other } = pair;
  const [replica] = seen.named(other.id);
  const copy = { from: own.id, to: other.id, text: 'log', look: 'asks' } as const;
  if (hasFaultyLink(seen.world, seen.node, replica)) return [{ ...copy, fate: 'lost', isCut: true }];
  return [
    tailOf(other) > 0
      ? { ...copy, text: 'log rejected|rejected', look: 'refused', fate: 'turned-back' }
      : copy,
  ];
}
