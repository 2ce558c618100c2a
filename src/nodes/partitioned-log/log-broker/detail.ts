/** The detail view of brokers: some records of the partition that is followed. */
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogRows } from '../../serving/details/log';
import { LOG_BROKER } from '../kinds';
import { entriesOf, logOf, partitionSeen } from '../partition-seen';

function records(seen: Watched): LogRows | null {
  const followed = partitionSeen(seen);
  if (!followed) return null;
  return logOf(followed, (one) => [
    {
      name: 'the log',
      entries: entriesOf(one, (at) => ({ state: 'settled', isFollowed: at === one.followed })),
    },
  ]);
}

function head(seen: Watched) {
  const one = partitionSeen(seen);
  return one ? { setting: `one of ${one.partitions} partitions, oldest record first`, said: NO_NUMBER } : {};
}

export const detail = defineDetail({ kind: LOG_BROKER, head, lasting: { records } });
