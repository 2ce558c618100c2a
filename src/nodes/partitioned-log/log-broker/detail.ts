/** The detail view of brokers: some records of the partition that is followed. */
import { diskOf } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogRows } from '../../serving/details/log';
import { LOG_BROKER } from '../kinds';
import { entriesOf, logOf, momentOf, partitionSeen } from '../partition-seen';

function records(seen: Watched): LogRows | null {
  const followed = partitionSeen(seen);
  if (!followed) return null;
  const end = Math.max(
    ...seen.members.map((node) => diskOf(node, LOG_BROKER)?.logs.at(followed.partition)?.end ?? 0),
  );
  return logOf(followed, (one) => [
    {
      name: 'the log',
      entries: entriesOf(one, (at) => at < end && { state: 'settled', isFollowed: at === one.followed }),
      empty: 'has none of these records|none of these',
    },
  ]);
}

function head(seen: Watched) {
  const one = partitionSeen(seen);
  const part = momentOf(seen, one) ?? 'oldest record first';
  return one ? { setting: `one of ${one.partitions} partitions, ${part}`, said: NO_NUMBER } : {};
}

export const detail = defineDetail({ kind: LOG_BROKER, head, lasting: { records } });
