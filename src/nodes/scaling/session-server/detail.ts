/** The detail view of a server with sessions: the logins that it has, and its workers. */
import { kindName } from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import { defineDetail, type Seen } from '../../display/details/contract';
import type { CardDetail, Item, LabelledValue } from '../../display/details/widgets';
import { NO_NUMBER, remark } from '../../display/details/notes';
import { areConnected } from '../../display/details/reach';
import { seatsOf, type Seats } from '../../display/details/seats';
import { PRESENT_SEC, sentOf } from '../../display/details/sent';
import type { Slot, Slots } from '../../display/details/slots';
import { MOST_ITEMS, pileOf, type Vessel } from '../../display/details/vessel';
import { lasting } from '../../wording/phrases';
import { waitingCount } from '../../toolkit/station';
import { followedVisits, LATELY_SEC, visitsOf } from '../visits';
import type { ServerContext, SessionServerState } from './index';

type Server = Seen<SessionServerState, ServerContext['params']>;

const nameOf = (client: number): string => `u${client}`;

/** The users who lately had to log in again here. */
function newLoginsOf(seen: Server): number[] {
  const { node, state, nowUs, secondUs } = seen;
  return visitsOf(seen)
    .filter(({ session, server }) => session === 'lost' && server === node.id)
    .filter(({ client, fromUs }) => state.sessions.has(client) && fromUs > nowUs - LATELY_SEC * secondUs)
    .map(({ client }) => client);
}

/** The users whose session is here, although their latest request has reached another server of the same balancer. */
function movedAwayOf(seen: Server): number[] {
  const { node, state } = seen;
  const callers = new Set(
    sentOf(seen).flatMap(({ message }) => (message.to === node.id ? message.from : [])),
  );
  const servers = new Set(seen.world.nodes.flatMap(({ id, kind }) => (kind === node.kind ? id : [])));
  const latest = new Map<number | undefined, string>();
  for (const { message, fate } of sentOf(seen))
    if (!fate && message.type === 'read' && callers.has(message.from) && servers.has(message.to))
      latest.set(clientFields(message).client, message.to);
  return [...state.sessions].filter((client) => (latest.get(client) ?? node.id) !== node.id);
}

/** A queue that outnumbers the sessions takes their place. Logouts come first, unless the server rejects calls. */
function showsQueue(seen: Server): boolean {
  const { state, params, count, secondUs } = seen;
  const waiting = waitingCount(state.station);
  if (waiting <= params.workers) return false;
  return (
    (waiting > state.sessions.size && newLoginsOf(seen).length === 0) ||
    count('requests.rejected', secondUs) > 0
  );
}

function queued({ state }: Server): Vessel {
  return {
    ...pileOf('calls queued', waitingCount(state.station), (i) => ({ id: `call ${i}`, look: 'note' })),
    isCounted: true,
  };
}

/** It is judged over the window, so that it does not come and go with each call. */
function overloadOf({ params, rate, mean }: Server): Partial<Slot> {
  const [waiting, rejected] = [mean('queueLength'), Math.round(rate('requests.rejected'))];
  const signs = [
    ...(waiting > params.workers ? [`${Math.round(waiting)} queued`] : []),
    ...(rejected > 0 ? [`${rejected} rejected/s`] : []),
  ];
  return signs.length > 0 ? { title: signs.join(', '), short: signs[0], state: 'warns' } : {};
}

function stateless(seen: Server): Slots | null {
  const {
    node,
    world,
    params: { store },
    named,
  } = seen;
  const slot: Slot = named(store).some((one) => !areConnected(world, node.id, one.id))
    ? { id: 'store', title: 'store unreachable', short: 'no store', state: 'missed', isWide: true }
    : {
        id: 'store',
        title: 'asks the session store',
        short: 'stateless',
        state: 'held',
        isWide: true,
        ...overloadOf(seen),
      };
  return store === '' ? null : { is: 'slots', slots: [slot], more: 0 };
}

function logins(seen: Server): Vessel | Slots | null {
  if (!seen.params.inMemory) return stateless(seen);
  if (showsQueue(seen)) return queued(seen);
  const came = newLoginsOf(seen);
  const left = movedAwayOf(seen);
  const followed = followedVisits(seen).at(-1);
  const isPresent = !seen.isFreePlay || (followed?.untilUs ?? 0) > seen.nowUs - PRESENT_SEC * seen.secondUs;
  const ids = [...seen.state.sessions].slice(-MOST_ITEMS);
  const lookOf = (id: number): Item['look'] =>
    came.includes(id) ? 'wrong' : left.includes(id) ? 'repeat' : 'asks';
  return {
    ...pileOf('local sessions', seen.state.sessions.size, (i) => ({ id: ids[i], look: lookOf(ids[i]) })),
    isCounted: true,
    ringed: followed?.session === 'lost' && isPresent ? followed.client : undefined,
  };
}

function seats({ state, params, nowUs }: Server): Seats {
  return seatsOf(state.station, { word: 'worker', limit: params.queueCapacity, nowUs }, (message) => ({
    text: message.type === 'task' ? 'job' : nameOf(clientFields(message).client ?? 0),
    look: 'asks',
  }));
}

/** The speeds of the machines among which a server is drawn. */
const SIZES = [1, 2, 4, 8, 16];

/** The machine among smaller and larger ones, and its load against its capacity. It is shown only on request. */
function size({ node, params: { speed, workers, serviceTimeMs }, rate, shows }: Server): Slots | null {
  if (!shows.includes('size')) return null;
  const capacity = (1000 * speed * workers) / (serviceTimeMs * node.slow);
  const load = rate('requests.arrived');
  const isOverloaded = load > capacity;
  const place = Math.max(
    0,
    SIZES.findLastIndex((one) => one <= speed),
  );
  const own: Slot = {
    id: 'machine',
    title: `${speed}× speed`,
    value: `${node.pauses > 0 ? '–' : Math.round(load)} offered/s`,
    note: [`capacity ~${Math.round(capacity)}`, `of ${Math.round(capacity)}`],
    state: isOverloaded ? 'warns' : 'held',
    life: Math.min(1, load / capacity),
    isLoad: true,
    isWide: true,
  };
  const slots = SIZES.map((one, i): Slot =>
    i === place ? own : { id: one, title: `${one}×`, state: 'absent' },
  );
  const caption = isOverloaded
    ? remark('warns', 'It needs a larger machine', 'too small')
    : remark('calm', load > 0 ? 'One machine, sized for the load' : 'One machine', 'one machine');
  return { is: 'slots', slots, more: 0, caption, isLadder: true };
}

function loginsLabel(seen: Server): LabelledValue {
  const came = newLoginsOf(seen);
  const left = movedAwayOf(seen);
  if (showsQueue(seen))
    return { value: waitingCount(seen.state.station), says: 'calls queued', stress: 'warns' };
  const says = `new logins in ${lasting(LATELY_SEC * seen.secondUs)}`;
  if (came.length > 0) return { value: came.length, says, stress: 'hurts' };
  if (left.length > 0)
    return {
      value: left.length,
      says: 'moved away',
      stress: 'warns',
    };
  return { value: seen.state.sessions.size, says: 'local sessions' };
}

function head(seen: Server): Pick<CardDetail, 'setting' | 'said'> {
  const { inMemory, store } = seen.params;
  if (inMemory && seen.shows.includes('size'))
    return { said: { value: seen.state.sessions.size, says: 'local sessions' } };
  if (inMemory) return { said: loginsLabel(seen) };
  if (store === '') return {};
  return { setting: 'is stateless', said: NO_NUMBER };
}

export const detail = defineDetail<SessionServerState, ServerContext['params']>({
  kind: kindName<SessionServerState>('session-server'),
  head,
  parts: { logins, seats, size },
});
