/** The detail view of an event store: the last payments of all accounts, or one account with its snapshot. */
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../display/details/log';
import { hasFaultyLink, isWell } from '../../display/details/notes';
import { grouped } from '../../wording/phrases';
import {
  accountPeriod,
  accountSeen,
  balanceOf,
  ACCOUNT_COLUMNS,
  stretchesOf,
  type SeenAccount,
} from '../account-seen';
import { AGGREGATE_SERVICE, EVENT_STORE, READ_MODEL } from '../kinds';
import { amountOf, followedChange, paymentsSeen, PAYMENTS } from '../own-change';
import { appends } from './detail-appends';

const hasModels = ({ world }: Watched): boolean => world.nodes.some(({ kind }) => kind === READ_MODEL);

function events(seen: Watched): LogRows | null {
  if (!hasModels(seen)) return null;
  const own = followedChange(seen)?.at;
  const entries = paymentsSeen(seen).map(({ at, event }): LogEntry => {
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
  const sum = balanceOf(snapshot.cents);
  const entries = [
    {
      at: 1,
      text: `${sum}, ${snapshot.hasVersion ? `version ${grouped(snapshot.events)}` : 'without a version'}|${sum}|sum`,
      state: snapshot.hasVersion ? 'good' : 'harm',
    },
  ] as const;
  const note = snapshot.hasVersion
    ? { words: [`the stored sum of events 1 to ${grouped(snapshot.events)}`, 'their sum'] }
    : ({
        words: [
          `the sum of events 1 to ${grouped(snapshot.events)}, but it does not say so`,
          'it does not say which events it includes',
          'no version',
        ],
        stress: 'hurts',
      } as const);
  return { name, entries, note: { from: 1, to: 1, ...note } };
}

function account(seen: Watched): LogRows | null {
  if (hasModels(seen)) return null;
  const one = accountSeen(seen);
  const entries = (one ? stretchesOf(one) : []).map(({ at, text, isMany }): LogEntry => ({
    at,
    text,
    isMany,
    state: 'settled',
  }));
  // A fault takes the place of the header's words, which name the account.
  const isFaulty = !isWell(seen.node) || hasFaultyLink(seen.world, seen.node);
  const rows = [
    { name: one && isFaulty ? one.body.stream : 'events', entries, empty: 'no account is in use|none' },
    snapshotRow(seen, one?.snapshot),
  ];
  return { is: 'log', form: 'row', rows, ...ACCOUNT_COLUMNS };
}

function head(seen: Watched) {
  if (hasModels(seen)) return { setting: 'event store of all users', said: NO_NUMBER };
  const stream = accountSeen(seen)?.body.stream;
  return { setting: stream ? `the events of ${stream}, oldest first` : 'event store', said: NO_NUMBER };
}

export const detail = defineDetail({
  kind: EVENT_STORE,
  head,
  lasting: { events, account },
  period: (context) => (hasModels(context) ? undefined : accountPeriod(accountSeen(context))),
  lends: { appends },
});
