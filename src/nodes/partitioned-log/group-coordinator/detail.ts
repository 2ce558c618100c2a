/** The detail view of a coordinator: the records of one partition that count as done. */
import { defineDetail, type Watched } from '../../display/details/contract';
import { noteOver, type LogRow } from '../../display/details/log';
import { GROUP_COORDINATOR } from '../kinds';
import {
  entriesOf,
  isRepeating,
  logOf,
  momentOf,
  partitionSeen,
  type SeenPartition,
} from '../partition-seen';
import { lagOf } from './state';

/** The coordinator learns the ends of the logs with a delay. */
const LAG = 'last known lag';

function committedRow(one: SeenPartition): LogRow[] {
  const { reader, done, committed, isDown, next } = one;
  const early = isDown || next ? 'harm' : 'tentative';
  const entries = entriesOf(one, (at) =>
    at < committed
      ? { state: at < done ? 'fresh' : early }
      : at < done && isRepeating(one) && { state: 'due' },
  );
  const words = [`${reader} committed these before processing`, 'committed early'];
  const note =
    noteOver(entries, early, words, early === 'harm' ? 'hurts' : 'calm') ??
    noteOver(
      entries,
      'due',
      [...(next ? [`${reader} processed these, but no commit arrived`] : []), 'processed, uncommitted'],
      isDown || next ? 'warns' : 'calm',
    ) ??
    noteOver(entries, 'fresh', [
      ...(next ? [`${reader} committed only what was done`] : []),
      'done and committed',
    ]);
  return [{ name: 'committed', entries, note }];
}

export const detail = defineDetail({
  kind: GROUP_COORDINATOR,
  head: (seen) => {
    const moment = momentOf(partitionSeen(seen));
    const lag = lagOf(seen.state, seen.nowUs);
    return {
      setting: moment ? `the committed offset ${moment}` : 'group coordinator: stores the offsets',
      said: { value: Number.isNaN(lag) ? '–' : lag, says: LAG },
    };
  },
  saysWhenDown: LAG,
  lasting: { committed: (seen: Watched) => logOf(partitionSeen(seen), committedRow) },
});
