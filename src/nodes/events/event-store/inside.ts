/** The inside of an event store: the last payments of all accounts, or one account with its snapshot. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../serving/insides/log';
import { accountSeen, balanceOf, STRETCHES, stretchesOf, type SeenAccount } from '../account-seen';
import { AGGREGATE_SERVICE, EVENT_STORE, READ_MODEL } from '../kinds';
import { amountOf, followedChange, lastPayments, PAYMENTS } from '../own-change';

const hasModels = ({ world }: Watched): boolean => world.nodes.some(({ kind }) => kind === READ_MODEL);

function events(seen: Watched): LogRows | null {
  if (!hasModels(seen)) return null;
  const own = followedChange(seen)?.at;
  const entries = lastPayments(seen).map(({ at, event }): LogEntry => {
    const isFollowed = at === own;
    return { at, text: amountOf(event), state: isFollowed ? 'fresh' : 'settled', isFollowed };
  });
  const row = { name: 'events', entries, note: noteOver(entries, 'fresh', ['your change is stored']) };
  return { is: 'log', form: 'row', group: 'events', rows: [row], most: PAYMENTS };
}

function snapshotRow({ world }: Watched, snapshot: SeenAccount['snapshot']): LogRow {
  const name = 'snapshot';
  if (!snapshot) {
    const isOn = world.nodes.some(
      ({ kind, params }) => kind === AGGREGATE_SERVICE && params.snapshotEvery !== 0,
    );
    return { name, entries: [], ...(!isOn && { off: ['No snapshot: no sum is stored', 'No snapshot'] }) };
  }
  const entries = [
    { at: 1, text: `${balanceOf(snapshot.cents)}|sum`, state: snapshot.hasVersion ? 'good' : 'harm' },
  ] as const;
  const note = snapshot.hasVersion
    ? { words: ['the stored sum of the old events', 'their sum'] }
    : ({ words: ['it does not say which events it includes', 'no version'], stress: 'hurts' } as const);
  return { name, entries, note: { from: 1, to: 1, ...note } };
}

function account(seen: Watched): LogRows | null {
  if (hasModels(seen)) return null;
  const one = accountSeen(seen);
  const entries = (one ? stretchesOf(one) : []).map(({ at, text }): LogEntry => ({
    at,
    text,
    state: 'settled',
  }));
  const rows = [{ name: 'events', entries }, snapshotRow(seen, one?.snapshot)];
  return { is: 'log', form: 'row', group: 'account', rows, most: STRETCHES };
}

function head(seen: Watched) {
  if (hasModels(seen)) return { setting: 'has every change', said: NO_NUMBER };
  const one = accountSeen(seen);
  const said = one ? { value: balanceOf(one.sumCents), says: 'sum of the events' } : NO_NUMBER;
  return { setting: 'your account, oldest first', said };
}

export const inside = defineInside({ kind: EVENT_STORE, head, lasting: { events, account } });
