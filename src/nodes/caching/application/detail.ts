/** The detail view of an application: the readers that load a key, and those that wait for them. */
import { stateOf } from '../../../kernel/index';
import { STRATEGIES } from '../../../patterns/caching-strategies/index';
import { defineDetail, type Seen, type Watched } from '../../serving/details/contract';
import { keyWord, type Slot, type Slots } from '../../serving/details/slots';
import { counted } from '../../serving/phrases';
import { APPLICATION } from '../kinds';
import { lostLoads } from '../lost-loads';
import { paths } from './detail-paths';
import { reader } from './detail-reader';
import { writer } from './detail-writer';
import { LOADING } from './params';
import type { ApplicationContext, ApplicationState } from './state';

type Application = Seen<ApplicationState, ApplicationContext['params']>;

function loadsOf(seen: Application): Slot {
  const { loads } = seen.state;
  const all = [...loads.values()].reduce((sum, count) => sum + count, 0);
  if (all === 0) return { id: 'loads', title: 'no load', state: 'absent' };
  const [title, lost] = [counted(all, 'load'), lostLoads(seen.node, seen)];
  const of = loads.size === 1 ? keyWord(seen, [...loads.keys()][0]) : counted(loads.size, 'key');
  if (lost >= all) return { id: 'loads', title, state: 'missed', note: ['lost in transit', 'lost'] };
  const dots = [
    { look: 'asks', count: loads.size },
    { look: 'repeat', count: all - loads.size },
  ] as const;
  return { id: 'loads', title, state: all > loads.size ? 'warns' : 'loading', note: [`of ${of}`], dots };
}

function waitersOf(seen: Application): Slot {
  const { state, params, node, world } = seen;
  const id = 'waiters';
  const held = [...state.tasks.values()].filter(
    (task) => task.heldUpSinceUs >= 0 && task.step === 'getFromCache',
  );
  const count = state.sharing + held.length;
  if (count === 0 && params.loading === 'everyone')
    return { id, title: 'no lock', state: 'off', note: ['each miss loads'] };
  if (count === 0) return { id, title: 'nobody waits', state: 'absent' };
  // The holder of a lock may be on any server.
  const loaders = held.length > 0 ? world.nodes.filter(({ kind }) => kind === APPLICATION) : [node];
  const isStuck = loaders.some((loader) => lostLoads(loader, seen) > 0);
  return {
    id,
    title: `${count} ${count === 1 ? 'waits' : 'wait'}`,
    state: isStuck ? 'stale' : 'held',
    note: held.length > 0 ? ['at the lock'] : ['for this load'],
    dots: [{ look: isStuck ? 'wrong' : 'asks', count }],
  };
}

function readers(seen: Application): Slots | null {
  if (seen.params.strategy !== 'cacheAside') return null;
  return { is: 'slots', slots: [loadsOf(seen), waitersOf(seen)], more: 0 };
}

const statesOf = ({ members }: Watched) => members.flatMap((node) => stateOf(node, APPLICATION) ?? []);

/** The readers that have no answer yet. */
const openIn = (seen: Watched): number =>
  statesOf(seen).reduce((sum, { tasks, sharing }) => sum + tasks.size + sharing, 0);

/** The readers in a group of applications, a dot each: above those that deal with the cache, below those that load. */
function servers(seen: Watched): Slots | null {
  if (seen.shows.length === 0) return null;
  const tasks = statesOf(seen).flatMap((state) => [...state.tasks.values()]);
  const loads = statesOf(seen)
    .flatMap((state) => [...state.loads.values()])
    .reduce((sum, count) => sum + count, 0);
  const others = Math.max(0, openIn(seen) - loads);
  const isHeld =
    tasks.some(({ heldUpSinceUs }) => heldUpSinceUs >= 0) && seen.node.params.loading !== 'everyone';
  const above: Slot = {
    id: 'cache',
    title: isHeld ? 'blocked' : 'ask the cache',
    state: isHeld ? 'warns' : 'held',
    dots: [{ look: isHeld ? 'repeat' : 'asks', count: others }],
  };
  const below: Slot = {
    id: 'loads',
    title: loads > 1 ? 'all load it' : loads > 0 ? 'one loads it' : 'nobody waits for a load',
    state: loads > 1 ? 'stale' : loads > 0 ? 'loading' : 'absent',
    ...(loads > 0 && { dots: [{ look: loads > 1 ? 'wrong' : 'asks', count: loads }] }),
  };
  const down = seen.members.filter(({ up }) => !up).map(({ id }) => id);
  const caption: Slots['caption'] =
    down.length > 0
      ? { words: [`down: ${down.join(', ')}`], stress: 'hurts' }
      : { words: ['A dot is a reader'] };
  return { is: 'slots', slots: [above, below], more: 0, caption };
}

export const detail = defineDetail<ApplicationState, ApplicationContext['params']>({
  kind: APPLICATION,
  head: (seen) => {
    const [{ strategy, loading }, value] = [seen.params, openIn(seen)];
    if (seen.members.length > 1) return { setting: '', said: { value, says: 'waiting' } };
    const { title } =
      strategy === 'cacheAside' && loading !== 'everyone' ? LOADING[loading] : STRATEGIES[strategy];
    return { setting: title, said: { value, says: 'in flight' } };
  },
  parts: { readers },
  lasting: { servers },
  lends: { paths, reader, writer },
});
