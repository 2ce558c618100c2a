/** The inside of consumers: the records of one partition that its reader has handled, and those of the next reader. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, noteOver, type LogRow } from '../../serving/insides/log';
import { counted } from '../../serving/phrases';
import { LOG_CONSUMER } from '../kinds';
import { entriesOf, isRepeating, logOf, partitionSeen, type SeenPartition } from '../partition-seen';

function readerRow(one: SeenPartition): LogRow {
  const { reader, done, committed, isDown, next } = one;
  const isGone = isDown || next !== undefined;
  const entries = entriesOf(one, (at) =>
    at < done ? { state: 'settled' } : isGone ? at < committed && { state: 'gap' } : { state: 'due' },
  );
  const left = isDown ? 'crashed' : 'stopped';
  const skipped = counted(committed - done, 'record');
  const note =
    noteOver(
      entries,
      'gap',
      [`${reader} ${left} before the work: ${skipped} skipped`, `${skipped} skipped`],
      'hurts',
    ) ??
    (isGone
      ? { from: done - 1, to: done - 1, words: [`${reader} ${left} here`] }
      : noteOver(entries, 'due', ['still to do']));
  return { name: `${reader} did`, entries, note };
}

function nextRow(one: SeenPartition): LogRow {
  const { done, committed, next } = one;
  if (!next)
    return {
      name: 'next one',
      entries: [],
      empty: 'after a crash, another consumer begins after the commit|begins after the commit',
    };
  const isSafe = committed <= done && !isRepeating(one);
  const entries = entriesOf(one, (at) => {
    if (at < committed || at >= next.done) return at >= committed && { state: 'due' };
    if (at < done) return isSafe ? { state: 'late', text: 'again' } : { state: 'harm' };
    return { state: isSafe ? 'good' : 'settled' };
  });
  const began = `${next.reader} began after the commit`;
  const twice = counted(done - committed, 'record');
  const words = isSafe ? [`${began}: none is skipped`, 'none is skipped'] : [began];
  const note = noteOver(entries, 'harm', [`${began}: ${twice} done twice`, `${twice} twice`], 'hurts') ?? {
    from: committed,
    to: next.done - 1,
    words,
  };
  return { name: `${next.reader} did`, entries, note };
}

export const inside = defineInside({
  kind: LOG_CONSUMER,
  head: ({ params }: Watched<{ commits: string }>) => ({
    said: NO_NUMBER,
    setting: params.commits === 'before' ? 'commit first, then work' : 'work first, then commit',
  }),
  lasting: {
    handled: (seen: Watched) => logOf(partitionSeen(seen), (one) => [readerRow(one), nextRow(one)]),
  },
});
