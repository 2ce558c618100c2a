/**
 * The detail view of consumers: the records of one partition that its reader has handled, and those of the next reader.
 */
import { defineDetail, type Watched } from '../../serving/details/contract';
import { noteOver, type LogRow } from '../../serving/details/log';
import { counted } from '../../serving/phrases';
import { LOG_CONSUMER } from '../kinds';
import { entriesOf, isRepeating, logOf, partitionSeen, type SeenPartition } from '../partition-seen';

function readerRow(one: SeenPartition): LogRow {
  const { reader, done, committed, isDown, next } = one;
  const isGone = isDown || next !== undefined;
  const left = isDown ? 'crashed' : 'stopped';
  const entries = entriesOf(one, (at) => {
    if (at < done) return { state: 'settled' };
    if (!isGone) return { state: 'due' };
    return at < committed
      ? { state: 'gap' }
      : at === done && { state: 'gap', text: `${reader} ${left}|${left}|down` };
  });
  const skipped = counted(committed - done, 'record');
  const words = [`${reader} ${left} before processing: ${skipped} skipped`, `${skipped} skipped`];
  const note = committed > done ? noteOver(entries, 'gap', words, 'hurts') : undefined;
  return { name: `done by ${reader}`, entries, note };
}

function nextRow(one: SeenPartition): LogRow {
  const { done, committed, next } = one;
  if (!next)
    return {
      name: 'new owner',
      entries: [],
      empty: 'after a crash, another consumer resumes after the commit|resumes after the commit',
    };
  const isSafe = committed <= done && !isRepeating(one);
  const entries = entriesOf(one, (at) => {
    if (at < committed || at >= next.done) return at >= committed && { state: 'due' };
    if (at < done) return isSafe ? { state: 'waits', text: 'again' } : { state: 'harm' };
    return { state: isSafe ? 'good' : 'settled' };
  });
  const began = `${next.reader} resumed after the commit`;
  const twice = counted(done - committed, 'record');
  const words = isSafe ? [`${began}: none is skipped`, 'none is skipped'] : [began];
  const note = noteOver(
    entries,
    'harm',
    [`${began}: ${twice} duplicated`, `${twice} duplicated`],
    'hurts',
  ) ?? {
    from: committed,
    to: next.done - 1,
    words,
  };
  return { name: `done by ${next.reader}`, entries, note };
}

export const detail = defineDetail({
  kind: LOG_CONSUMER,
  head: ({ params }: Watched<{ commits: string }>) => ({
    said: { value: params.commits === 'before' ? 'At-most-once' : 'At-least-once', says: '' },
  }),
  lasting: {
    handled: (seen: Watched) => logOf(partitionSeen(seen), (one) => [readerRow(one), nextRow(one)]),
  },
});
