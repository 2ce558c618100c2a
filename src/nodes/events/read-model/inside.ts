/** The inside of a read model: which of the last payments of the store it has applied. */
import { diskOf } from '../../../kernel/kinds';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { LogEntry, LogRow, LogRows } from '../../serving/insides/log';
import { lasting } from '../../serving/phrases';
import { READ_MODEL } from '../kinds';
import { followedChange, lastPayments, amountOf, type OwnChange } from '../own-change';

function noteOf({ at, isMissing, answer, askedUs, toldUs }: OwnChange): LogRow['note'] {
  const over = { from: at, to: at };
  if (isMissing)
    return { ...over, words: ['it answered before your change was here', 'came too late'], stress: 'hurts' };
  const waited = `it answered only with your change, after ${lasting(toldUs - askedUs)}`;
  return { ...over, words: [...(answer.atLeast > 0 ? [waited] : []), 'it had your change'] };
}

function events(seen: Watched): LogRows {
  const versions = diskOf(seen.node, READ_MODEL)?.model.entries;
  const followed = followedChange(seen);
  const own = followed?.model === seen.node.id ? followed : undefined;
  const entries = lastPayments(seen).map(({ at, event }): LogEntry => {
    const isFollowed = at === own?.at;
    const here = !isFollowed ? 'settled' : own.isMissing ? 'harm' : 'fresh';
    const has = event.version <= (versions?.get(event.stream)?.version ?? 0);
    return { at, text: amountOf(event), state: has ? here : 'due', isFollowed };
  });
  return {
    is: 'log',
    form: 'row',
    group: 'events',
    rows: [{ name: 'applied', entries, note: own && noteOf(own) }],
  };
}

function head(seen: Watched) {
  const { length } = events(seen).rows[0].entries.filter(({ state }) => state === 'due');
  const says = length === 1 ? 'payment behind' : 'payments behind';
  return { setting: 'the read side: a copy for queries', said: { value: length, says } };
}

export const inside = defineInside({ kind: READ_MODEL, head, lasting: { events } });
