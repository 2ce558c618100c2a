/** The figures in which both users write: each reads a guest list, adds a name, and saves the whole list. */
import type { Counter, FigureView, FlowPart, NodeReading, Place } from '../../scenario/lab/story-figure';
import { flowOf, heldBy, historyOf, messagesOf, type Client, type Line } from './figure-parts';

const GUESTS: Readonly<Record<string, string>> = { nora: 'Ann', sam: 'Bob' };
const USERS = Object.keys(GUESTS);
const REPLICAS = ['north', 'south'];

function readBy(user: NodeReading): number[] {
  const read = historyOf(user).find(({ operation }) => operation.kind === 'read');
  return [read?.result?.value ?? []].flat();
}

/** A written value is the number of its request. It stands for the list that its writer had read, and one more name. */
function namesIn(value: number, run: FigureView): string[] {
  return USERS.map(run.node)
    .filter((user) =>
      [...historyOf(user), ...(user.state as Client).durable.open].some(
        (one) => one?.operation.value === value,
      ),
    )
    .flatMap((user) => [...readBy(user).flatMap((read) => namesIn(read, run)), GUESTS[user.id]]);
}

function listsOf(values: readonly number[], run: FigureView): string {
  const lists = values.map((value) => `[${namesIn(value, run).join(', ')}]`);
  return lists.toSorted().join(' ') || '[ ]';
}

const hasSaved = (user: NodeReading): boolean =>
  historyOf(user).some(({ operation, outcome }) => operation.kind === 'write' && outcome === 'ok');

const isLost = (user: NodeReading, run: FigureView): boolean =>
  hasSaved(user) &&
  !REPLICAS.map(run.node)
    .flatMap(heldBy)
    .some((value) => namesIn(value, run).includes(GUESTS[user.id]));

function saleOf(user: NodeReading, run: FigureView): Line {
  if (isLost(user, run)) return { text: `${GUESTS[user.id]} is lost`, colour: 'bad' };
  return hasSaved(user) ? { text: `added ${GUESTS[user.id]}`, colour: 'good' } : '';
}

const USER_LINES: Place['lines'] = [
  (user, run) => (historyOf(user).length > 0 ? `read ${listsOf(readBy(user), run)}` : '…'),
  saleOf,
];

const REPLICA_LINES: Place['lines'] = [
  (replica, run) => ({ text: listsOf(heldBy(replica), run), colour: 'calm', isLarge: true }),
  (replica, run) => {
    if (heldBy(replica).length > 1) return 'two versions';
    return USERS.some((id) => isLost(run.node(id), run)) ? 'later write won' : '';
  },
];

const PRICES = flowOf(REPLICAS);

export const GUEST_FLOW: FlowPart = {
  ...PRICES,
  places: PRICES.places.map((place) =>
    USERS.includes(place.id)
      ? { ...place, lines: USER_LINES }
      : { ...place, width: 130, phoneWidth: 116, lines: REPLICA_LINES },
  ),
  messages: messagesOf('list?', listsOf),
};

export const GUESTS_LOST: Counter = {
  read: (run) => USERS.filter((id) => isLost(run.node(id), run)).length,
  says: 'saved, then lost',
  colour: 'bad',
};
