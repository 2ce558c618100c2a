/** The inside of an application: the readers that load a key, and those that wait for them. */
import { stateOf } from '../../../kernel/index';
import { STRATEGIES } from '../../../patterns/caching-strategies/index';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER } from '../../serving/insides/notes';
import { keyWord, type Slot, type Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import { APPLICATION } from '../kinds';
import { lostLoads } from '../lost-loads';
import { reader } from './inside-reader';
import { writer } from './inside-writer';
import { LOADING } from './params';
import type { ApplicationContext, ApplicationState } from './state';

type Application = Seen<ApplicationState, ApplicationContext['params']>;

function loadsOf(seen: Application): Slot {
  const { loads } = seen.state;
  const all = [...loads.values()].reduce((sum, count) => sum + count, 0);
  if (all === 0) return { id: 'loads', title: 'no load', state: 'absent' };
  const [title, lost] = [counted(all, 'load'), lostLoads(seen.node, seen)];
  const of = loads.size === 1 ? keyWord(seen, [...loads.keys()][0]) : counted(loads.size, 'key');
  if (lost >= all) return { id: 'loads', title, state: 'missed', note: ['lost on the way', 'lost'] };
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
    (task) => task.heldUpSinceUs >= 0 && task.step === 'askCache',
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

/** Each application of a group, with the readers that it has not answered yet. */
function servers({ members, shows }: Watched): Slots | null {
  if (shows.length === 0) return null;
  const slots = members.map((node): Slot => {
    const [{ id }, state] = [node, stateOf(node, APPLICATION)];
    if (!state) return { id, title: id, state: 'off', note: ['down'] };
    const count = state.tasks.size + state.sharing;
    const hasLock = [...state.tasks.values()].some(({ locks }) => locks);
    const note = [counted(count, 'reader waits', 'readers wait'), counted(count, 'waits', 'wait')];
    return {
      id,
      title: hasLock ? `${id} has the lock` : id,
      short: id,
      state: hasLock ? 'loading' : 'held',
      note,
    };
  });
  return { is: 'slots', slots, more: 0 };
}

export const inside = defineInside<ApplicationState, ApplicationContext['params']>({
  kind: APPLICATION,
  head: ({ params: { strategy, loading }, state, members }) => ({
    setting:
      members.length > 1
        ? ''
        : strategy === 'cacheAside' && loading !== 'everyone'
          ? LOADING[loading].title
          : STRATEGIES[strategy].title,
    said: members.length > 1 ? NO_NUMBER : { value: state.tasks.size + state.sharing, says: 'requests open' },
  }),
  parts: { readers },
  lasting: { servers },
  lends: { reader, writer },
});
