/**
 * The detail view of a read model: which of the last payments of the store it has applied, and the reads that wait for
 * one.
 */
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../display/details/log';
import { lasting } from '../../wording/phrases';
import { READ_MODEL } from '../kinds';
import {
  amountOf,
  changesOf,
  followedChange,
  hasWaited,
  paymentsSeen,
  PAYMENTS,
  type OwnChange,
} from '../own-change';

function appliedRow(seen: Watched, own: OwnChange | undefined): LogRow {
  const entries = paymentsSeen(seen, seen.node.id).map(({ at, event, isApplied }): LogEntry => {
    const isFollowed = at === own?.at;
    const state = isApplied
      ? isFollowed
        ? 'fresh'
        : 'settled'
      : isFollowed && own.isMissing
        ? 'gap'
        : 'due';
    return { at, text: amountOf(event), state, isFollowed };
  });
  // After an old change the middle of the row is folded, and the fold has applied events too.
  const isFolded = entries.some(
    ({ at, isFollowed, state }) =>
      isFollowed && state !== 'due' && entries.some((one) => one.at >= at + PAYMENTS - 1),
  );
  const words = [`at your read, ${own ? amountOf(own.event) : ''} had not arrived here`, 'not here yet'];
  const note = own?.isMissing
    ? ({ from: own.at, to: own.at, words, stress: 'hurts' } as const)
    : noteOver(isFolded ? entries.slice(-3) : entries, 'due', ['not here yet']);
  const isPassing = !own?.isMissing && entries.at(-3)?.state !== 'due';
  return { name: 'applied', entries, note: note && { ...note, isPassing } };
}

function readsRow(seen: Watched, own: OwnChange | undefined, applied: LogRow): LogRow {
  const name = 'reads';
  if (seen.world.nodes.some(({ params }) => params.ownReads === 'writeSide'))
    return { name, entries: [], off: ['Bypassed by users who have just written', 'Own reads bypass it'] };
  if (!seen.world.nodes.some(({ params }) => params.ownReads === 'waitForVersion'))
    return { name, entries: [], off: ['No waiting: a read gets what is here', 'No waiting'] };
  // A read whose change is applied waits no longer: its answer is on the way.
  const isDue = (at: number): boolean => applied.entries.some((one) => one.at === at && one.state === 'due');
  const { id, up, sinceUs } = seen.node;
  const entries = changesOf(seen)
    .filter(
      ({ model, arrivedUs = -1, isMissing }) => model === id && up && arrivedUs >= sinceUs && !isMissing,
    )
    .filter(({ answer, at }) => (!answer && isDue(at)) || at === own?.at)
    .map(({ at }): LogEntry =>
      isDue(at) ? { at, text: 'waits', state: 'waits' } : { at, text: 'done', state: 'good' },
    )
    .sort((a, b) => a.at - b.at);
  const done =
    own && hasWaited(own, seen)
      ? [`your read waited ${lasting(own.tookUs)} for your change`, 'it waited']
      : ['your change was here in time', 'in time'];
  const note =
    noteOver(entries, 'good', done) ??
    noteOver(entries, 'waits', ['each read waits as long as its change is missing', 'they wait'], 'warns');
  return { name, entries, note };
}

/** The card of a group shows the member that the followed payments change. */
function shownModel({ node, members }: Watched): Watched['node'] {
  return members.find(({ params }) => params.shows === 'balances') ?? node;
}

function events(card: Watched): LogRows {
  const seen = { ...card, node: shownModel(card) };
  const followed = followedChange(seen);
  const own = followed?.model === seen.node.id ? followed : undefined;
  const applied = appliedRow(seen, own);
  const rows = [applied, readsRow(seen, own, applied)];
  return { is: 'log', form: 'row', group: 'events', rows, most: PAYMENTS };
}

export const detail = defineDetail({
  kind: READ_MODEL,
  head: (seen) => ({
    member: shownModel(seen).id,
    setting:
      seen.members.length > 1
        ? `${shownModel(seen).id}, 1 of ${seen.members.length} read models`
        : 'read model (projection)',
    said: NO_NUMBER,
  }),
  lasting: { events },
});
