/** The inside of a service: the events that it has added up to know the balance of one account. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogRow, type LogRows } from '../../serving/insides/log';
import { counted } from '../../serving/phrases';
import { accountSeen, balanceOf, STRETCHES, stretchesOf, type SeenAccount } from '../account-seen';
import { AGGREGATE_SERVICE } from '../kinds';

function ownAccount(seen: Watched): SeenAccount | undefined {
  const account = accountSeen(seen);
  return seen.members.some(({ id }) => id === account?.service) ? account : undefined;
}

function wordsOf({
  load,
  snapshot,
  answer,
  isSlow,
}: SeenAccount): Omit<NonNullable<LogRow['note']>, 'from' | 'to'> {
  if (!load) return { words: ['the sum is in memory: it adds only the new event', 'adds one event'] };
  if (snapshot?.hasVersion) {
    const newer = counted(load.events.length, 'newer event');
    return { words: [`it began at the snapshot, and replayed only ${newer}`, 'began at the snapshot'] };
  }
  if (snapshot)
    return {
      words: ['it added all events on top of the snapshot: they count twice', 'counted twice'],
      stress: 'hurts',
    };
  const replays = answer ? 'replayed' : 'replays';
  const words = [
    `its memory was empty, so it ${replays} every event from the first`,
    `${replays} every event`,
  ];
  return { words, stress: isSlow ? 'hurts' : 'calm' };
}

function rowOf(account: SeenAccount): LogRow {
  const { load, snapshot, isSlow, replayed, events } = account;
  const entries = stretchesOf(account).map(({ at, text, from, to }): LogEntry => {
    if (!load) return { at, text, state: to === events.length ? 'fresh' : 'settled' };
    if (snapshot?.hasVersion && to <= snapshot.events) return { at, text: 'snapshot|saved', state: 'good' };
    if (from > replayed) return { at, text, state: 'due' };
    const isHarm = isSlow || snapshot?.hasVersion === false;
    return { at, text, state: isHarm && from <= load.version ? 'harm' : 'fresh' };
  });
  return { name: 'added up', entries, note: { from: 1, to: entries.length, ...wordsOf(account) } };
}

function sum(seen: Watched): LogRows {
  const account = ownAccount(seen);
  const row = account ? rowOf(account) : { name: 'added up', entries: [] };
  return { is: 'log', form: 'row', group: 'account', rows: [row], most: STRETCHES };
}

function head(seen: Watched) {
  if (seen.shows.includes('name')) return { setting: 'the write side', said: NO_NUMBER };
  const account = ownAccount(seen);
  if (!account?.answer) return { said: NO_NUMBER };
  const value = balanceOf(account.answer.balanceCents);
  return { said: { value, says: 'in memory', stress: account.isWrong ? 'hurts' : 'calm' } as const };
}

export const inside = defineInside({
  kind: AGGREGATE_SERVICE,
  head,
  parts: { sum, name: (seen) => (seen.shows.includes('name') ? [] : null) },
});
